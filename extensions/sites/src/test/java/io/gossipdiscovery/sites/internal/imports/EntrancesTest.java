package io.gossipdiscovery.sites.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every entrance gives the same answer for a generated host as a member does that receives it by
 * gossip. The node only advertises its address, and nothing connects to the generated hosts.
 */
@Tag("slow")
class EntrancesTest {
    private static final String GOOD_HOST = "192.0.2.99";

    @ParameterizedTest(name = "node at {0}, seed {1}")
    @CsvSource({"192.0.2.10,1", "192.0.2.10,2", "127.0.0.1,3"})
    void allEntrancesAgreeWithAMember(String advertised, long seed) {
        Random random = new Random(seed);
        Set<Boolean> answers = new HashSet<>();
        try (RunningNode node = start(advertised)) {
            for (int i = 0; i < 200; i++) {
                String host = host(random);
                boolean isAllowed = isKeptByAMember(Instance.of("orders", "1", host, 80), node);
                answers.add(isAllowed);

                checkAsHost(node, host, isAllowed);
            }
        }
        assertThat(answers).as("the generator makes hosts of both kinds").hasSize(2);
    }

    private static RunningNode start(String advertised) {
        return RunningNode.start(NodeConfig.local()
                .cluster("test-" + UUID.randomUUID())
                .bind("127.0.0.1", 0)
                .bind(it -> it.withAdvertisedAddress(advertised))
                .security(it -> it.withMode(SecurityMode.NONE)));
    }

    private static String host(Random random) {
        int[] firstBytes = {0, 10, 126, 127, 128, 169, 192, 224, 239};
        int second = random.nextBoolean() ? 254 : random.nextInt(256);
        String v4 = "%d.%d.%d.%d"
                .formatted(
                        firstBytes[random.nextInt(firstBytes.length)],
                        second,
                        random.nextInt(256),
                        random.nextInt(256));
        List<String> all = List.of(
                v4,
                v4,
                "::ffff:" + v4,
                "::" + v4,
                "%x::%x".formatted(0xfc00 + random.nextInt(0x400), random.nextInt(9)),
                "::" + random.nextInt(3),
                List.of("", "a.", "ip6-").get(random.nextInt(3))
                        + "LocalHost"
                        + List.of("", ".", "6", ".localdomain", ".example").get(random.nextInt(5)));
        return all.get(random.nextInt(all.size()));
    }

    private static boolean isKeptByAMember(Instance instance, RunningNode owner) {
        NodeId id = owner.self();
        List<MetadataRecord> records =
                new RecordEncoder(new TreeMap<>()).encode(List.of(instance), List.of(), List.of(), List.of());
        Rumor.Metadata sent = new MemberMetadata(1, WireVersions.CURRENT, records).toRumor(id);
        MemberDecoder member = new MemberDecoder(id.address().withPort(1), call -> {});
        member.snapshotChanged(
                null, new MemberSnapshot(id, MemberStatus.ALIVE, 1, MemberMetadata.read(sent), false, false, false));
        return !member.members().get(0).instances().isEmpty();
    }

    private static void checkAsHost(RunningNode node, String host, boolean isAllowed) {
        Instance instance = Instance.of("orders", "1", host, 80);
        Instance managed = instance.withHost(GOOD_HOST).withMetadata(Map.of(Instance.MANAGEMENT_ADDRESS, host));
        for (Instance it : List.of(instance, managed)) {
            assertThat(succeeds(() -> node.register(it.withService("own"))))
                    .as("register %s", it)
                    .isEqualTo(isAllowed);
            assertThat(succeeds(() -> node.externalInstances().register(it, ExternalState.ELSEWHERE)))
                    .as("register %s", it)
                    .isEqualTo(isAllowed);
        }
        var link = new LinkSettings("us", Path.of("key"), List.of(), List.of(), List.of("orders"), List.of());
        ImportValidator.Result imported = new ImportValidator(link, node.self().address())
                .check(InstanceBatches.of(List.of(new InstanceBatches.Entry(instance))), Set.of());
        assertThat(imported.services().get("orders")).as("link %s", host).hasSize(isAllowed ? 1 : 0);
    }

    private static boolean succeeds(Runnable entrance) {
        try {
            entrance.run();
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
