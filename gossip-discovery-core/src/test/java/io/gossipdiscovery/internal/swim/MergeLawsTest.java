package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Order, grouping and repetition of rumors do not change the result. Whether a member is SUSPECT or
 * already DEAD can depend on time and on the reporters, so these tests treat both as equal.
 */
class MergeLawsTest {
    private static final NodeId SENDER = nodeId(7, 1);
    private static final int SETS = 200;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theOrderOfRumorsDoesNotMatter(long seed) {
        Random random = new Random(seed);
        for (int set = 0; set < SETS; set++) {
            List<Rumor> rumors = rumors(random, 6);
            List<Member> expected = viewAfter(rumors);
            for (int order = 0; order < 10; order++) {
                List<Rumor> shuffled = new ArrayList<>(rumors);
                Collections.shuffle(shuffled, random);
                assertThat(viewAfter(shuffled)).as("%s", shuffled).isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void repeatedRumorsChangeNothing(long seed) {
        Random random = new Random(seed);
        for (int set = 0; set < SETS; set++) {
            List<Rumor> rumors = rumors(random, 6);
            List<Rumor> twice = new ArrayList<>(rumors);
            twice.addAll(rumors);
            assertThat(viewAfter(twice)).as("%s", rumors).isEqualTo(viewAfter(rumors));
            List<Rumor> some = new ArrayList<>(rumors);
            some.addAll(rumors.subList(random.nextInt(6), 6));
            Collections.shuffle(some, random);
            assertThat(viewAfter(some)).as("%s", some).isEqualTo(viewAfter(rumors));
        }
    }

    /** A sync passes on the merged result instead of the rumors. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aMergedViewHasTheEffectOfItsRumors(long seed) {
        Random random = new Random(seed);
        for (int set = 0; set < SETS; set++) {
            List<Rumor> ours = rumors(random, 4);
            List<Rumor> theirs = rumors(random, 4);
            List<Rumor> all = new ArrayList<>(ours);
            all.addAll(theirs);
            List<Rumor> received = new ArrayList<>(ours);
            viewAfter(theirs).forEach(member -> received.addAll(rumors(member)));
            assertThat(viewAfter(received)).as("%s and %s", ours, theirs).isEqualTo(viewAfter(all));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void statusRumorsHaveATotalOrder(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            Rumor.StatusRumor a = statusRumor(random);
            Rumor.StatusRumor b = statusRumor(random);
            Rumor.StatusRumor c = statusRumor(random);
            assertThat(Integer.signum(compare(a, b))).isEqualTo(-Integer.signum(compare(b, a)));
            if (compare(a, b) >= 0 && compare(b, c) >= 0) {
                assertThat(compare(a, c)).as("%s, %s, %s", a, b, c).isNotNegative();
            }
            if (compare(a, b) == 0) {
                assertThat(a.about()).isEqualTo(b.about());
                assertThat(a.status()).isEqualTo(b.status());
                assertThat(a.incarnation()).isEqualTo(b.incarnation());
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void viewHashesAreEqualExactlyIfLiveMembersAre(long seed) {
        Random random = new Random(seed);
        Map<List<String>, Long> hashes = new HashMap<>();
        Map<Long, List<String>> views = new HashMap<>();
        int repeated = 0;
        for (int i = 0; i < 2_000; i++) {
            TestNode node = new TestNode(NodeConfig.lan());
            rumors(random, 1 + random.nextInt(4)).forEach(rumor -> node.receive(SENDER, rumor));
            List<String> view = liveView(node);
            long hash = node.swim.viewHash();
            repeated += hashes.containsKey(view) ? 1 : 0;
            assertThat(hashes.computeIfAbsent(view, v -> hash)).as("%s", view).isEqualTo(hash);
            assertThat(views.computeIfAbsent(hash, h -> view)).isEqualTo(view);
        }
        assertThat(hashes).as("different views").hasSizeGreaterThan(50);
        assertThat(repeated).as("equal views from different rumors").isGreaterThan(500);
    }

    /**
     * Returns what the view hash covers: live members, their incarnations and metadata versions.
     */
    private static List<String> liveView(TestNode node) {
        return node.members().stream()
                .filter(member -> member.status().isLive())
                .map(m -> m.id() + " i" + m.incarnation() + " v" + version(m))
                .sorted()
                .toList();
    }

    private static long version(Member member) {
        return member.metadata().map(NodeMetadata::version).orElse(0L);
    }

    /** Returns what a new node knows about others after these rumors, sorted by id. */
    private static List<Member> viewAfter(List<Rumor> rumors) {
        TestNode node = new TestNode(NodeConfig.lan());
        rumors.forEach(rumor -> node.receive(SENDER, rumor));
        return node.members().stream()
                .filter(member -> !member.id().equals(SELF))
                .filter(member -> !member.id().equals(SENDER))
                .map(MergeLawsTest::deadAsSuspect)
                .sorted(Comparator.comparing(member -> member.id().toString()))
                .toList();
    }

    private static Member deadAsSuspect(Member member) {
        MemberStatus status = member.status() == MemberStatus.DEAD ? MemberStatus.SUSPECT : member.status();
        return new Member(member.id(), status, member.incarnation(), member.metadata());
    }

    /** Returns the rumors that a sync sends about a member. */
    private static List<Rumor> rumors(Member member) {
        List<Rumor> rumors = new ArrayList<>();
        rumors.add(
                switch (member.status()) {
                    case ALIVE -> new Rumor.Alive(member.id(), member.incarnation());
                    case LEFT -> new Rumor.Left(member.id(), member.incarnation(), 0);
                    default -> new Rumor.Suspect(member.id(), member.incarnation(), SENDER, NO_REPLY);
                });
        member.metadata()
                .ifPresent(metadata ->
                        rumors.add(new Rumor.Metadata(member.id(), metadata.version(), TestRecords.encode(metadata))));
        return rumors;
    }

    private static List<Rumor> rumors(Random random, int count) {
        List<Rumor> rumors = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            rumors.add(random.nextInt(4) == 0 ? metadata(random) : statusRumor(random));
        }
        return rumors;
    }

    private static Rumor.StatusRumor statusRumor(Random random) {
        NodeId about = about(random);
        long incarnation = 1 + random.nextInt(3);
        NodeId reporter = nodeId(4 + random.nextInt(2), 1);
        int age = random.nextInt(100);
        FailureEvidence[] evidences = FailureEvidence.values();
        FailureEvidence evidence = evidences[random.nextInt(evidences.length)];
        return switch (random.nextInt(5)) {
            case 0 -> new Rumor.Alive(about, incarnation);
            case 1 -> new Rumor.Suspect(about, incarnation, reporter, evidence);
            case 2 -> new Rumor.Dead(about, incarnation, reporter, age, NO_REPLY, null);
            case 3 ->
                new Rumor.Dead(about, incarnation, reporter, age, FailureEvidence.CONNECTION_REFUSED, nodeId(6, 1));
            default -> new Rumor.Left(about, incarnation, age);
        };
    }

    private static Rumor.Metadata metadata(Random random) {
        NodeId about = about(random);
        long version = 1 + random.nextInt(3);
        String owner = about + " wrote " + version;
        NodeMetadata metadata =
                new NodeMetadata(version, NodeMetadata.first(Map.of("v", owner)).labels(), List.of());
        return new Rumor.Metadata(about, version, TestRecords.encode(metadata));
    }

    private static NodeId about(Random random) {
        return nodeId(2 + random.nextInt(2), 1 + random.nextInt(3));
    }

    private static int compare(Rumor.StatusRumor a, Rumor.StatusRumor b) {
        if (!a.about().address().equals(b.about().address())) {
            return a.about().address().toString().compareTo(b.about().address().toString());
        }
        return a.compareTo(b.about().generation(), b.incarnation(), b.status());
    }
}
