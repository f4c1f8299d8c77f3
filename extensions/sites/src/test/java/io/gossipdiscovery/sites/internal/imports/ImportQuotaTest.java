package io.gossipdiscovery.sites.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ImportQuotaTest {
    private final ImportQuota quota = new ImportQuota();

    /** Divides the room for the services s0, s1 and so on, which have these sizes. */
    private ImportQuota.Share divide(String site, Set<Instance.Key> before, int... sizes) {
        Map<String, List<Instance>> services = new LinkedHashMap<>();
        for (int size : sizes) {
            String name = "s" + services.size();
            services.put(
                    name,
                    IntStream.range(0, size)
                            .mapToObj(i -> Instance.of(name, "i" + i, "host", 80)
                                    .withRemote(new Instance.Remote(site, true, false, 0)))
                            .toList());
        }
        return quota.divide(site, services, before, List.of());
    }

    @Test
    void aServiceThatGrowsTooLargePushesNoOtherOut() {
        ImportQuota.Share before = divide("us", Set.of(), 1000, 500, 500);
        ImportQuota.Share after = divide("us", before.imports().keySet(), 1100, 500, 500);

        assertThat(before.leftOut()).isEmpty();
        assertThat(after.leftOut()).containsExactly("s0");
        assertThat(after.imports()).hasSize(1000);
    }

    @Test
    void aSiteThatTakesAllItCanLeavesRoomForTheOthers() {
        Set<Instance.Key> before = divide("ap", Set.of(), 30, 30).imports().keySet();
        assertThat(divide("us", Set.of(), 2001).leftOut()).containsExactly("s0");
        Set<Instance.Key> ofUs = divide("us", Set.of(), 2000).imports().keySet();
        assertThat(ofUs).hasSize(2000);

        assertThat(divide("ap", before, 100, 100, 200).leftOut()).isEmpty();

        ImportQuota.Share grown = divide("us", ofUs, 2001);
        assertThat(grown.imports().keySet()).as("it keeps what it has").isEqualTo(ofUs);
        assertThat(grown.leftOut()).containsExactly("s0");
    }

    @Test
    void aNodeCanRegisterAShareAndThenTheLongestRecords() {
        List<String> sites =
                IntStream.range(0, 64).mapToObj(i -> "s".repeat(30) + i).toList();
        Map<String, List<Instance>> services = new LinkedHashMap<>();
        for (int i = 0; i < 2000; i++) {
            Instance it = Instance.of("s" + i, "id", "host", 65535)
                    .withRemote(new Instance.Remote(sites.get(0), true, false, 0));
            services.put("s" + i, List.of(it.withMetadata(Map.of("a", "ä".repeat(450)))));
        }
        ImportQuota.Share share = new ImportQuota().divide(sites.get(0), services, Set.of(), List.of());

        assertThat(share.imports()).hasSizeBetween(1500, 1999);
        try (GossipDiscovery node = RunningNode.start(NodeConfig.local())) {
            share.imports().values().forEach(it -> node.externalInstances().register(it, ExternalState.ELSEWHERE));
            for (String site : sites) {
                node.externalInstances()
                        .announce(new SiteLink(
                                "h".repeat(32),
                                site,
                                63,
                                SiteLink.State.CONNECTING,
                                Instant.now(),
                                Duration.ofSeconds(1),
                                "p".repeat(300)));
            }
            assertThat(node.externalInstances().all())
                    .hasSameSizeAs(share.imports().values());
        }
    }
}
