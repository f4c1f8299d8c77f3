package io.gossipdiscovery.bridge.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.link.Groups;
import io.gossipdiscovery.bridge.sites.LinkConfig;
import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The other site has a valid key, and lies. */
class ImportCheckTest {
    private static final Instance ORDERS = Instance.of("orders", "1", "10.1.0.1", 80);
    private static final Instance LOCAL =
            Instance.of("payments", "1", "10.0.0.1", 80)
                    .withMetadata(Map.of("management.port", "81"));

    private static ImportCheck.Result check(Instance sent) {
        LinkConfig link = LinkConfig.of("us", Path.of("key")).withImport(List.of("orders"));
        return new ImportCheck(link, false)
                .check(
                        Groups.of(List.of(new Groups.Entry(sent))),
                        Set.copyOf(LocalAddresses.of(LOCAL)));
    }

    private static void assertLeftOut(Instance sent, String problem) {
        ImportCheck.Result result = check(sent);

        assertThat(result.services()).isEqualTo(Map.of("orders", List.of()));
        assertThat(result.problems()).singleElement().asString().contains(problem);
    }

    @Test
    void metadataThatActsOnOtherThingsIsRemoved() {
        Map<String, String> metadata = new HashMap<>(Map.of("team", "a", "gossip.instances", "-1"));
        for (String name :
                List.of(
                        "gossip.fail-over",
                        "gossip.min-instances",
                        "gossip-id",
                        "management.address",
                        "Management.Context-Path",
                        "_eureka",
                        "tag.0",
                        "weight",
                        "user.password")) {
            metadata.put(name, "x");
        }

        assertThat(check(ORDERS.withMetadata(metadata)).services().get("orders"))
                .containsExactly(
                        ORDERS.withService("orders--us").withMetadata(Map.of("team", "a")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments", "orders--ap", "links.invalid"})
    void otherServicesAreLeftOut(String service) {
        assertLeftOut(ORDERS.withService(service), "not wanted");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.2",
                "::1",
                "::ffff:127.0.0.1",
                "::ffff:7f00:1",
                "0.0.0.0",
                "::",
                "169.254.169.254",
                "fe80::1",
                "LocalHost.",
                "a.localhost"
            })
    void hostsThatMeanTheCallerAreLeftOut(String host) {
        assertLeftOut(ORDERS.withHost(host), "loopback or link-local");
    }

    @Test
    void addressesOfThisSiteAreLeftOut() {
        Instance neighbour = ORDERS.withHost("10.0.0.1").withPort(82);

        assertThat(check(neighbour).problems()).isEmpty();
        assertLeftOut(neighbour.withPort(80), "set address");
        assertLeftOut(neighbour.withPort(81), "set address");
        assertLeftOut(neighbour.withPort(80).withHost("::ffff:a00:1"), "set address");
        assertLeftOut(neighbour.withMetadata(Map.of("gRPC_port", "080")), "set address");
    }
}
