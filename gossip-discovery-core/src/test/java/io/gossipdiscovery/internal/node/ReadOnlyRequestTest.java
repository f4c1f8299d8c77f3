package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.InstanceFault;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.report.answers.CatalogUpdate;
import io.gossipdiscovery.internal.report.answers.MemberDetails;
import io.gossipdiscovery.internal.report.answers.NodeReport;
import io.gossipdiscovery.internal.report.answers.NodeSelections;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.answers.ReportedCatalog;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The bytes of the requests of read-only clients and of their answers. */
class ReadOnlyRequestTest {
    private static final NodeId NODE = new NodeId(Address.parse("10.0.0.1:7946"), 0x0102030405060708L);
    private static final String NODE_BYTES = "040a0000011f0a0102030405060708";
    private static final String NEW_FIELD = "ff0203";

    @Test
    void requestsHaveAStableWireFormat() {
        Map<ReadOnlyRequest<?>, String> requests = Map.of(
                new ReadOnlyRequest.Traffic(),
                "0100",
                new ReadOnlyRequest.Details(NODE.address()),
                "0207040a0000011f0a",
                new ReadOnlyRequest.Terminated(),
                "0300",
                new ReadOnlyRequest.Report(),
                "0400",
                new ReadOnlyRequest.Selections(Optional.empty()),
                "050100",
                new ReadOnlyRequest.Selections(Optional.of("s")),
                "0503010173",
                new ReadOnlyRequest.Selections(Optional.of("s"), 7),
                "050b0101730000000000000007",
                new ReadOnlyRequest.Traffic(3, List.of(NODE.address())),
                "01090301040a0000011f0a",
                new ReadOnlyRequest.Calls(7),
                "060107",
                new ReadOnlyRequest.Diagnose(),
                "0700");

        requests.forEach((request, hex) -> {
            assertThat(request.encode()).isEqualTo(bytes(hex));
            assertThat(ReadOnlyRequest.decode(bytes(hex))).contains(request);
        });
    }

    @Test
    void aRequestOfALaterReleaseOrAMalformedOneIsUnknown() {
        assertThat(ReadOnlyRequest.decode(bytes("c8" + group(NEW_FIELD)))).isEmpty();
        assertThat(ReadOnlyRequest.decode(bytes("020104"))).isEmpty();
        assertThat(ReadOnlyRequest.decode(new byte[0])).isEmpty();
    }

    @Test
    void theChangesRequestAndResponseHaveAStableAndExtensibleWireFormat() {
        ReadOnlyRequest.Changes request = new ReadOnlyRequest.Changes(Collections.nCopies(CatalogUpdate.BUCKETS, 7L));
        assertThat(request.encode()).isEqualTo(bytes("08810440" + "0000000000000007".repeat(64)));
        assertThat(ReadOnlyRequest.decode(bytes("080100"))).isEmpty();

        assertFormat(
                request,
                new CatalogUpdate(
                        NODE,
                        true,
                        false,
                        Duration.ofMillis(9),
                        List.of(CatalogUpdate.Bucket.of(5, List.of())),
                        List.of(NODE)),
                more -> NODE_BYTES + "0100090105" + "00".repeat(9) + "01" + NODE_BYTES + more);
    }

    @Test
    void theTrafficResponseHasAStableAndExtensibleWireFormat() {
        MemberTraffic.Ages ages = new MemberTraffic.Ages(null, Duration.ofMillis(1));

        assertFormat(
                new ReadOnlyRequest.Traffic(),
                List.of(new MemberTraffic(NODE, ages, ages)),
                more -> "01" + group(NODE_BYTES + group("0002" + more).repeat(2) + more));
    }

    @Test
    void theDetailsResponseHasAStableAndExtensibleWireFormat() {
        MemberDetails.Step step = new MemberDetails.Step(Instant.ofEpochMilli(0x1122), true, "a");

        assertFormat(
                new ReadOnlyRequest.Details(NODE.address()),
                Optional.of(new MemberDetails(NODE, MemberStatus.LEFT, List.of(step))),
                more -> "01" + NODE_BYTES + "0301" + group("0000000000001122010161" + more) + more);
        assertFormat(new ReadOnlyRequest.Details(NODE.address()), Optional.empty(), more -> "00" + more);
    }

    @Test
    void theDiagnoseResponseHasAStableAndExtensibleWireFormat() {
        Instant time = Instant.ofEpochMilli(7);
        String timeBytes = "0000000000000007";
        Problem problem = new Problem(
                ProblemKind.FALLBACK,
                "s",
                Problem.Severity.CRITICAL,
                "a",
                "b",
                time,
                "0",
                List.of("s"),
                List.of("c"),
                "stock",
                true);
        var figures = new CallGraph.Metrics(9, 8, 7, 6, 5, 4, 3, 2, 1);
        var chart = new CallGraph.Chart(time, List.of(5L), List.of(4L), List.of(3L), List.of(2L));
        var fault = new CallGraph.FaultyInstance("i", InstanceFault.REFUSED);
        CallGraph graph = new CallGraph(
                time,
                3,
                2,
                List.of(new CallGraph.Missing("m", "a", CallGraph.Gap.INVALID)),
                time,
                List.of(new CallGraph.Edge("c", "s", 2, true, figures, time, List.of(fault))),
                List.of(new CallGraph.ServiceMetrics(
                        "s",
                        CallGraph.Source.INSTANCES,
                        true,
                        figures,
                        time,
                        chart,
                        List.of(new CallGraph.ServedMetrics("v", figures)),
                        List.of())),
                List.of(new CallGraph.UncountedEdge("c", "u", 2)));
        UnaryOperator<String> problemBytes = more -> group("0846414c4c4241434b" + "01730101610162" + "01" + timeBytes
                + "0130" + "010173" + "010163" + "0573746f636b" + "01" + more);
        UnaryOperator<String> edgeBytes =
                more -> group("016301730201090807060504030201" + timeBytes + "01" + group("016902" + more) + more);

        assertFormat(
                new ReadOnlyRequest.Diagnose(),
                Optional.of(new Diagnosis(List.of(problem), graph)),
                more -> "0101"
                        + problemBytes.apply(more)
                        + "01"
                        + group(timeBytes
                                + "030201"
                                + group("016d016101" + more)
                                + timeBytes
                                + "01"
                                + edgeBytes.apply(more)
                                + "01"
                                + group("01730101090807060504030201"
                                        + timeBytes
                                        + timeBytes
                                        + "0105010401030102"
                                        + "01"
                                        + group("0176090807060504030201" + more)
                                        + "00" + more)
                                + "01" + group("0163017502" + more)
                                + more)
                        + more);
        assertFormat(new ReadOnlyRequest.Diagnose(), Optional.empty(), more -> "00" + more);
    }

    @Test
    void aStatusOfALaterReleaseCountsAsSuspect() {
        assertThat(new ReadOnlyRequest.Details(NODE.address()).decodeResponse(bytes("01" + NODE_BYTES + "0900")))
                .contains(Optional.of(new MemberDetails(NODE, MemberStatus.SUSPECT, List.of())));
    }

    @Test
    void theTerminatedResponseHasAStableAndExtensibleWireFormat() {
        TerminatedInstance ended = new TerminatedInstance(
                NODE,
                Instance.of("s", "s", "s", 8080).withVersion("s"),
                TerminatedInstance.Cause.DIED,
                Instant.ofEpochMilli(0x1122),
                FailureEvidence.FROZEN);
        String instance = group("0173017301731f900000017300");

        assertFormat(
                new ReadOnlyRequest.Terminated(),
                List.of(ended),
                more -> "01" + group(NODE_BYTES + instance + "0200000000000011220101" + more));
    }

    @Test
    void theReportResponseHasAStableAndExtensibleWireFormat() {
        NodeReport report =
                new NodeReport(new TreeMap<>(Map.of("k", "v")), List.of(new Instance.Key("s", "i")), List.of("n"));

        assertFormat(
                new ReadOnlyRequest.Report(),
                report,
                more -> "01016b0176" + "01" + group("01730169" + more) + "01016e" + more);
    }

    @Test
    void theSelectionsResponseHasAStableAndExtensibleWireFormat() {
        Instance up = Instance.of("s", "a", "h", 80);
        Instance down = up.withId("b").withStatus(InstanceStatus.DOWN);
        Member member = new Member(
                NODE, MemberStatus.ALIVE, 1, Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(up, down))));
        Catalog catalog = new CatalogKeeper().update(List.of(member), 0);
        ReadOnlyRequest.Selections request = new ReadOnlyRequest.Selections(Optional.empty());
        UnaryOperator<String> hex = more -> String.join(
                "",
                "01040a0000011f0a", // the live members
                "02", // the entries
                group(NODE_BYTES + "0c017301610168005000000000" + "025550" + "010000" + more),
                group(NODE_BYTES + "0c017301620168005000040000" + "04444f574e" + "010000" + more),
                "%02x".formatted(catalog.version()),
                "010173", // the names
                "010173",
                group("020001" + "01" + group("000000" + more) + "0100" + "010104444f574e" + "00" + more),
                more);

        assertThat(request.encodeResponse(NodeSelections.of(List.of(member), catalog, Optional.empty())))
                .isEqualTo(bytes(hex.apply("")));
        Selection selection = request.decodeResponse(bytes(hex.apply(NEW_FIELD)))
                .orElseThrow()
                .catalog()
                .select("S");
        assertThat(selection.instances()).containsExactly(up);
        assertThat(selection.candidates()).isEqualTo(catalog.select("s").candidates());
        assertThat(selection.leftOut()).isEqualTo(catalog.select("s").leftOut());
        assertThat(request.decodeResponse(bytes(hex.apply("").replace("020001", "020002"))))
                .isEmpty();
    }

    @Test
    void removingInstancesFromAReportedCatalogRecomputesItsSelection() {
        Instance local = Instance.of("s", "a", "127.0.0.1", 80);
        Instance draining = Instance.of("s", "b", "h", 80).withStatus(InstanceStatus.DRAINING);
        Member member = new Member(
                NODE,
                MemberStatus.ALIVE,
                1,
                Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(local, draining))));
        ReportedCatalog reported = ReportedCatalog.of(new CatalogKeeper().update(List.of(member), 0), Optional.empty());

        Catalog usable = reported.without(it -> it.instance().equals(local));

        assertThat(reported.select("s").instances()).containsExactly(local);
        assertThat(usable.all("s")).map(CatalogEntry::instance).containsExactly(draining);
        assertThat(usable.select("s").instances()).containsExactly(draining);
    }

    /** Checks an answer's bytes, which a function returns with further fields in each group. */
    private static <A> void assertFormat(ReadOnlyRequest<A> request, A answer, UnaryOperator<String> hex) {
        byte[] today = bytes(hex.apply(""));
        assertThat(request.encodeResponse(answer)).isEqualTo(today);
        assertThat(request.decodeResponse(today)).contains(answer);
        assertThat(request.decodeResponse(bytes(hex.apply(NEW_FIELD)))).contains(answer);
        assertThat(request.decodeResponse(Arrays.copyOf(today, today.length - 1)))
                .isEmpty();
    }

    private static String group(String fields) {
        int length = fields.length() / 2;
        String varint =
                length < 128 ? "%02x".formatted(length) : "%02x%02x".formatted(128 + length % 128, length / 128);
        return varint + fields;
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }
}
