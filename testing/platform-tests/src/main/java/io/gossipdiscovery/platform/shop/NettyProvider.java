package io.gossipdiscovery.platform.shop;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Offers the same work on Reactor Netty, the server of WebFlux, which keeps a connection after the
 * status 500.
 */
@RestController
class NettyProvider {

    private final ProviderController provider;
    private final ObjectProvider<GossipNode> node;

    NettyProvider(ProviderController provider, ObjectProvider<GossipNode> node) {
        this.provider = provider;
        this.node = node;
    }

    @GetMapping("/netty")
    void start(@RequestParam String service, @RequestParam int port) {
        HttpServer.create().port(port).handle(this::work).bindNow();
        GossipDiscovery discovery = node.getObject().discovery();
        discovery.register(Instance.of(
                service, provider.hostName, discovery.self().address().host(), port));
    }

    private Mono<Void> work(HttpServerRequest request, HttpServerResponse response) {
        response.status(provider.workStatus).keepAlive(request.uri().endsWith("close=false"));
        return request.receive()
                .then()
                .then(Mono.delay(ProviderController.WORK))
                .then(response.sendString(Mono.just(provider.hostName)).then());
    }
}
