package io.gossipdiscovery.sites.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other site has a valid key, and lies. */
@Tag("slow")
class ImportValidatorTest {
    private static final Instance ORDERS = Instance.of("orders", "1", "10.1.0.1", 80);
    private static final Instance.Remote LISTED = new Instance.Remote("us", true, false, 0);
    private static final Instance LOCAL =
            Instance.of("payments", "1", "10.0.0.1", 80).withMetadata(Map.of("management.port", "81"));

    private static ImportValidator.Result check(Instance sent) {
        LinkSettings link = new LinkSettings("us", Path.of("key"), List.of(), List.of(), List.of("orders"), List.of());
        return new ImportValidator(link, Address.parse("10.0.0.2:7946"))
                .check(
                        InstanceBatches.of(List.of(new InstanceBatches.Entry(sent))),
                        Set.copyOf(LocalAddresses.of(LOCAL)));
    }

    private static void assertLeftOut(Instance sent, String problem) {
        ImportValidator.Result result = check(sent);

        assertThat(result.services()).isEqualTo(Map.of("orders", List.of()));
        assertThat(result.problems()).singleElement().asString().contains(problem);
    }

    @Test
    void metadataThatActsOnOtherThingsIsRemoved() {
        Map<String, String> metadata = new HashMap<>(Map.of("team", "a"));
        for (String name : List.of(
                "gossip.site",
                "gossip.anything",
                "gossip-id",
                "management.address",
                "Management.Context-Path",
                "tag.0",
                "weight",
                "user.password")) {
            metadata.put(name, "x");
        }

        assertThat(check(ORDERS.withMetadata(metadata)).services().get("orders"))
                .containsExactly(ORDERS.withRemote(LISTED).withMetadata(Map.of("team", "a")));
    }

    @Test
    void theOtherSiteChoosesNeitherItsNameNorHowItsInstancesAreUsed() {
        Instance sent = ORDERS.withRemote(new Instance.Remote("ap", false, true, 9));

        assertThat(check(sent).services().get("orders"))
                .containsExactly(ORDERS.withRemote(new Instance.Remote("us", true, false, 9)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments", "orders--ap"})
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
                "224.0.0.1",
                "localhost6",
                "LocalHost.",
                "a.localhost"
            })
    void hostsThatMeanTheCallerAreLeftOut(String host) {
        assertLeftOut(ORDERS.withHost(host), "loopback, link-local or multicast");
    }

    @Test
    void addressesOfThisSiteAreLeftOut() {
        Instance neighbour = ORDERS.withHost("10.0.0.1").withPort(82);

        assertThat(check(neighbour).problems()).isEmpty();
        assertLeftOut(neighbour.withPort(80), "set --site-address");
        assertLeftOut(neighbour.withPort(81), "set --site-address");
        assertLeftOut(neighbour.withPort(80).withHost("::ffff:a00:1"), "set --site-address");
        assertLeftOut(neighbour.withMetadata(Map.of("gRPC_port", "080")), "set --site-address");
    }
}
