package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Apache's client has five connections to an instance, so a call may wait long after it has got its instance. */
@Tag("integration")
class DrainTest {
    /** With five connections and answers of half a second, the last call is sent after 2.5 seconds. */
    private static final int CALLS = 30;

    @Test
    void callsThatWaitForAConnectionSucceedDuringTheWholeDrain() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        var apache = new HttpComponentsClientHttpRequestFactory();
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext store =
                    applications.start("store", SlowStore.class, "gossip.discovery.shutdown.drain=6s");
            ConfigurableApplicationContext caller =
                    applications.start(WebApplicationType.NONE, "caller", ComparedCallers.Application.class);
            await().atMost(LIMIT)
                    .until(() -> caller.getBean(DiscoveryClient.class)
                                    .getInstances("store")
                                    .size()
                            == 1);
            RestClient client = caller.getBean(RestClient.Builder.class)
                    .requestFactory(apache)
                    .build();

            List<CompletableFuture<String>> calls = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> client.get()
                                    .uri("http://store/slow")
                                    .retrieve()
                                    .body(String.class),
                            threads))
                    .limit(CALLS)
                    .toList();
            await().atMost(LIMIT).until(() -> calls.stream().anyMatch(CompletableFuture::isDone));
            store.close();

            assertThat(calls).map(CompletableFuture::join).containsOnly("done");
        } finally {
            threads.shutdownNow();
            apache.destroy();
        }
    }

    @RestController
    @Configuration(proxyBeanMethods = false)
    @Import(ShopApplication.class)
    static class SlowStore {
        @GetMapping("/slow")
        CompletableFuture<String> slow() {
            return new CompletableFuture<String>().completeOnTimeout("done", 500, TimeUnit.MILLISECONDS);
        }
    }
}
