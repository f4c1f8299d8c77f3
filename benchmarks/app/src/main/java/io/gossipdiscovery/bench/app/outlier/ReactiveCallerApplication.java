package io.gossipdiscovery.bench.app.outlier;

import io.gossipdiscovery.bench.app.outlier.Client.Answer;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** Like {@link CallerApplication}, but with {@code WebClient} and a connection pool of its own. */
@EnableAutoConfiguration
class ReactiveCallerApplication {
    /** A call fails if it has waited this long for a connection of the pool. */
    private static final Duration ACQUIRE_TIMEOUT = Duration.ofMillis(400);

    @Bean
    @LoadBalanced
    WebClient.Builder loadBalanced(@Value("${bench.connections:500}") int connectionsPerInstance) {
        ConnectionProvider pool = ConnectionProvider.builder("calls")
                .maxConnections(connectionsPerInstance)
                .pendingAcquireTimeout(ACQUIRE_TIMEOUT)
                .pendingAcquireMaxCount(-1)
                .build();
        return WebClient.builder().clientConnector(new ReactorClientHttpConnector(HttpClient.create(pool)));
    }

    /** Reactor's timeout cancels a call, so the load balancer sees no exception. */
    @Bean
    Client client(@LoadBalanced WebClient.Builder builder, @Value("${bench.cancel-after}") Duration timeout) {
        WebClient client = builder.build();
        return url -> client.get()
                .uri(url)
                .exchangeToMono(response -> response.bodyToMono(String.class)
                        .map(body -> new Answer(response.statusCode().value(), body)))
                .timeout(timeout)
                .onErrorComplete(e -> e instanceof TimeoutException || e instanceof WebClientRequestException)
                .blockOptional()
                .orElse(Answer.NONE);
    }
}
