package io.gossipdiscovery.platform.shop;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** The side of the application that calls. It runs one {@link Load} at a time. */
@RestController
class CallerController {
    private final RestClient.Builder loadBalanced;
    private final RestClientBuilderConfigurer configurer;
    private volatile @Nullable Load load;

    CallerController(RestClient.Builder loadBalanced, RestClientBuilderConfigurer configurer) {
        this.loadBalanced = loadBalanced;
        this.configurer = configurer;
    }

    /** Starts to call a service by gossip, and at the platform's {@code host:port} for it. */
    @GetMapping("/load/start")
    void start(@RequestParam String service, @RequestParam String control, @RequestParam int pause)
            throws InterruptedException {
        if (load != null) {
            stop();
        }
        load = new Load(
                Map.of(
                        Route.GOSSIP, loadBalanced.baseUrl("http://" + service).build(),
                        Route.KEPT_CONNECTIONS, plainClient(control),
                        Route.NEW_CONNECTIONS, plainClient(control)),
                pause);
    }

    /** Returns the number of the next round. */
    @GetMapping("/load/round")
    int round() {
        return load().nextRound();
    }

    /** Returns the calls that have ended, of this and all later rounds. */
    @GetMapping("/load/calls")
    List<Call> calls(@RequestParam int from) {
        return load().calls().stream().filter(call -> call.round() >= from).toList();
    }

    /** Returns when all calls have ended. */
    @GetMapping("/load/stop")
    void stop() throws InterruptedException {
        load().stop();
    }

    /** Returns the addresses that the platform's DNS has for a name. */
    @GetMapping("/resolve")
    List<String> resolve(@RequestParam String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** Returns the answer of a URL that only pods can reach. */
    @GetMapping("/fetch")
    String fetch(@RequestParam URI url) {
        return RestClient.create().get().uri(url).retrieve().requiredBody(String.class);
    }

    private RestClient plainClient(String authority) {
        return configurer
                .configure(RestClient.builder())
                .baseUrl("http://" + authority)
                .build();
    }

    private Load load() {
        Load current = load;
        if (current == null) {
            throw new IllegalStateException("No load has been started");
        }
        return current;
    }
}
