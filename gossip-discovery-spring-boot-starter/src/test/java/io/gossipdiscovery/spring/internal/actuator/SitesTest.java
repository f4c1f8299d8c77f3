package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.model.SiteLink.State;
import io.gossipdiscovery.spring.Applications;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.discovery.SiteChangedEvent;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Found;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** What an application that is no link node shows about another site. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
class SitesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final ConfigurableApplicationContext shop = applications.start(
            "shop",
            "management.endpoints.web.exposure.include=gossip,health,prometheus",
            "management.endpoint.health.show-details=always",
            // The link node must not become suspect if it replies late.
            "gossip.discovery.probe.timeout=10s",
            "gossip.discovery.probe.interval=30s");
    private final GossipNode node = shop.getBean(GossipNode.class);
    private final GossipDiscovery link = startNode();
    private final List<DisposableServer> servers = new ArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        link.close();
        applications.close();
        servers.forEach(DisposableServer::disposeNow);
    }

    /** One test, because the start of an application takes long. */
    @Test
    void aSiteAppearsTakesCallsAndDisconnects(CapturedOutput log) {
        shop.addApplicationListener(ApplicationListener.forPayload((Object event) -> {
            if (event instanceof SiteChangedEvent it) {
                events.add(it.name()
                        + " "
                        + (it.after() == null ? "gone" : it.after().state()));
            }
        }));
        assertThatThrownBy(() -> Applications.call(shop, "ledger--us"));
        assertThat(get("gossip") + get("health")).doesNotContain("\"site");
        assertThat(MetersTest.get(shop, "prometheus")).doesNotContain("gossip_site");

        importsAreNoInstancesOfThisSite();
        awaitEvents("us LINKED");
        noneFailover();
        await().atMost(LIMIT).until(log::getOut, it -> it.contains("Calls to orders leave this site: none here"));
        anotherRegistryComesFirst();
        theSiteDisconnects();
        awaitEvents("us LINKED", "us DISCONNECTED");
        theMetersGoWithTheSite();
    }

    private void importsAreNoInstancesOfThisSite() {
        announce(State.CONNECTING, "");
        for (int i = 1; i <= 6; i++) {
            link.externalInstances()
                    .register(
                            instance("orders", i, "team", "b").withRemote(new Instance.Remote("us", false, true, 0)),
                            ExternalState.ELSEWHERE);
        }
        Map<String, String> ingress = Map.of("management.port", "81");
        link.externalInstances()
                .register(
                        Instance.of("ledger", "ingress", "127.0.0.1", startServer())
                                .withMetadata(ingress)
                                .withRemote(new Instance.Remote("us", true, false, 9)),
                        ExternalState.ELSEWHERE);
        link.register(instance("orders", 1, "team", "a"));
        announce(State.LINKED, "");

        awaitField("gossip", "$.sites.others[0].imports[1].leftOut", Map.of("STANDBY", 6));
        awaitField("gossip", "$.sites.others[0].imports[*].instances", List.of(9, 6));
        awaitField("gossip", "$.sites.others[0].roundTripMillis", 80);
        assertThat(JsonPath.<Map<String, Object>>read(get("gossip"), "$.services"))
                .containsOnlyKeys("orders", "shop");
        awaitField("gossip/services/orders", "$.remote[0].reason", "STANDBY");
        awaitField("gossip/services/orders--us", "$.instances.length()", 6);
        awaitField("gossip/services/ledger--us", "$.state", "CALLABLE");
        assertThat(get("gossip/targets")).contains("shop").doesNotContain("ledger");
        awaitMeter("gossip_instances", "up", 2);
        awaitMeter("gossip_site_imports", "us", 15);
        awaitMeter("gossip_site_links", "us", 1);
    }

    private void noneFailover() {
        link.registered().forEach(link::deregister);

        awaitField("gossip", "$.absent[*].state", List.of("FAILED_OVER"));
        awaitField("gossip", "$.sites.failovers.orders.text", "none here, all calls go to us");
        Applications.call(shop, "orders");
        awaitMeter("gossip_failover_share", "orders", 1);
        awaitMeter("gossip_callable_instances", "orders", 0);
    }

    private void anotherRegistryComesFirst() {
        MissingServiceTracker called = shop.getBean(MissingServiceTracker.class);
        called.add("orders", Found.IN_OTHER_REGISTRY, Instant.now());

        awaitField("gossip/services/orders", "$.state", "OTHER_REGISTRY");
        awaitField("gossip", "$.sites.failovers", Map.of());
        awaitField("gossip", "$.sites.others[0].imports[1].leftOut", Map.of("STANDBY", 6));
        called.add("orders", Found.BY_GOSSIP, Instant.now());
    }

    private void theSiteDisconnects() {
        String version = JsonPath.read(get("gossip"), "$.version");

        announce(State.DISCONNECTED, "us uses another key");

        awaitField("gossip?version=" + version, "$.sites.others[0].state", "DISCONNECTED");
        awaitField("gossip/services/orders", "$.state", "NO_REPLY");
        awaitField("health", "$.components.gossip.details.sites.us", "disconnected");
        awaitField(
                "health",
                "$.components.gossip.details.problems[?(@ =~ /Site.*/)]",
                List.of("Site us is disconnected. Reason: us uses another key."));
        awaitField("health", "$.components.gossip.status", "UP");
        awaitMeter("gossip_site_state", "disconnected", 1);
        awaitMeter("gossip_site_state", "linked", 0);
    }

    /** The record of a link outlives its node by two minutes. A new node knows it no longer. */
    private void theMetersGoWithTheSite() {
        link.close();
        shop.stop();
        shop.start();

        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(MetersTest.get(shop, "prometheus"))
                        .contains("gossip_members")
                        .doesNotContain("gossip_site"));
        awaitEvents("us gone");
    }

    private GossipDiscovery startNode() {
        return RunningNode.start(Settings.config(
                "bind.port=0", "seeds=" + node.discovery().self().address(), "cluster=" + node.cluster()));
    }

    private Instance instance(String service, int number, String key, String value) {
        return Instance.of(service, "orders-" + number, "127.0.0.1", startServer())
                .withMetadata(key, value);
    }

    /** Starts a web server that answers each call with its port, and returns that port. */
    private int startServer() {
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> response.sendString(Mono.just("" + request.hostPort())))
                .bindNow();
        servers.add(server);
        return server.port();
    }

    private void announce(State state, String problem) {
        link.externalInstances()
                .announce(new SiteLink("eu", "us", 0, state, Instant.now(), Duration.ofMillis(80), problem));
    }

    private void awaitEvents(String... last) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(events).endsWith(last));
    }

    private void awaitField(String path, String field, Object expected) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions() // until the field exists
                .untilAsserted(() ->
                        assertThat(JsonPath.<Object>read(get(path), field)).isEqualTo(expected));
    }

    private void awaitMeter(String metric, String label, double expected) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions() // until the meter exists
                .untilAsserted(
                        () -> assertThat(MetersTest.read(shop, metric, label)).isCloseTo(expected, within(1e-9)));
    }

    private String get(String path) {
        return RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + Applications.port(shop) + "/actuator/" + path)
                .accept(MediaType.APPLICATION_JSON)
                .retrieve()
                .body(String.class);
    }
}
