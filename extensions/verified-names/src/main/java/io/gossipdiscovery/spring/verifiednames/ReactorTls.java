package io.gossipdiscovery.spring.verifiednames;

import io.netty.handler.ssl.SslContextBuilder;

import org.springframework.boot.ssl.SslOptions;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;

import reactor.netty.http.Http11SslContextSpec;
import reactor.netty.http.Http2SslContextSpec;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.tcp.SslProvider.GenericSslContextSpec;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Sets TLS in the client of Reactor Netty, which may be missing from the class path. */
final class ReactorTls {
    private ReactorTls() {}

    /**
     * Returns a copy of the client with the TLS settings of one service. It shares no connections
     * with other services, because Reactor Netty pools them by TLS context. Redirects are disabled,
     * because they could lead to plain HTTP.
     */
    static HttpClient apply(ServiceTls tls, HttpClient client) {
        Consumer<SslContextBuilder> settings =
                context -> {
                    SslOptions options = tls.bundle().getOptions();
                    String[] ciphers = options.getCiphers();
                    context.keyManager(tls.bundle().getManagers().getKeyManagerFactory())
                            .trustManager(tls)
                            .protocols(options.getEnabledProtocols());
                    if (ciphers != null) {
                        context.ciphers(List.of(ciphers));
                    }
                };
        GenericSslContextSpec<?> context =
                List.of(client.configuration().protocols()).contains(HttpProtocol.H2)
                        ? Http2SslContextSpec.forClient().configure(settings)
                        : Http11SslContextSpec.forClient().configure(settings);
        return client.secure(spec -> spec.sslContext(context)).followRedirect(false);
    }

    static UnaryOperator<HttpClient> customizer(ServiceTls tls) {
        return client -> apply(tls, client);
    }

    static ClientHttpConnector newConnector(ServiceTls tls) {
        return new ReactorClientHttpConnector(apply(tls, HttpClient.create().compress(true)));
    }
}
