package io.gossipdiscovery.internal.catalog.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The problems of a node in its metadata. */
class ProblemRecordTest {

    private static final NodeProblem OPEN = new NodeProblem(ProblemKind.BRIDGE_OPEN, "No token.");
    private static final NodeProblem BLOCKED = new NodeProblem(ProblemKind.UDP_BLOCKED, "No UDP.");

    private final List<String> dropped = new ArrayList<>();

    /** Only an agent has a bridge, and only an application has checks. */
    @ParameterizedTest
    @EnumSource(names = {"BRIDGE_OPEN", "CHECK_FAILS"})
    void theLongestProblemsOfAllKindsFitAndAreReadAgain(ProblemKind impossible) {
        List<NodeProblem> all = Arrays.stream(ProblemKind.values())
                .filter(ProblemKind::isAnnounced)
                .filter(kind -> kind != impossible)
                .flatMap(kind -> kind == ProblemKind.MISSING_SERVICE
                        ? Stream.of(".", "..", "?").map(it -> new NodeProblem(kind, it + "?".repeat(100 - it.length())))
                        : Stream.of(new NodeProblem(kind, "\u20ac\n".repeat(500))))
                .toList();

        assertThat(encode(all).length - encode(List.of()).length).isLessThanOrEqualTo(Limits.PROBLEM_BYTES);
        assertThat(decode(encode(all)))
                .isEqualTo(all)
                .allMatch(it -> it.detail().matches("[?.]+"));
    }

    @Test
    void aReceiverKeepsOnlyAFewProblemsOfAMember() {
        List<NodeProblem> all = IntStream.range(0, 20)
                .mapToObj(it -> new NodeProblem(ProblemKind.MISSING_SERVICE, "name-" + it))
                .toList();

        assertThat(decode(encode(all))).hasSize(Limits.PROBLEMS);
    }

    @Test
    void aDeltaAddsAndRemovesProblems() {
        Rumor.Metadata before = new Rumor.Metadata(TestNode.SELF, 1, encode(List.of(OPEN, BLOCKED)));
        Rumor.Metadata after = new Rumor.Metadata(TestNode.SELF, 2, encode(List.of(OPEN)));

        MemberMetadata result = MemberMetadata.read(before).apply(TestRecords.delta(before, after));

        assertThat(result.toRumor(TestNode.SELF).content()).isEqualTo(after.content());
    }

    @Test
    void aKindOfALaterReleaseIsSkipped() {
        assertThat(decode(rename(encode(List.of(OPEN, BLOCKED)), "BRIDGE_OPEN", "BRIDGE_SLOW")))
                .containsExactly(BLOCKED);
        assertThat(dropped).isEmpty();
    }

    @Test
    void aMemberCannotClaimThatTheCallsOfOthersFail() {
        assertThat(decode(rename(encode(List.of(OPEN, BLOCKED)), "BRIDGE_OPEN", "LAST_RESORT")))
                .containsExactly(BLOCKED);
        assertThat(dropped).hasSize(1);
    }

    private static byte[] rename(byte[] content, String kind, String other) {
        return new String(content, StandardCharsets.ISO_8859_1)
                .replace(kind, other)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] encode(List<NodeProblem> problems) {
        return TestRecords.encode(new NodeMetadata(1, new TreeMap<>(), List.of(), problems));
    }

    private List<NodeProblem> decode(byte[] content) {
        return TestRecords.decode(1, content, dropped::add).problems();
    }
}
