package io.gossipdiscovery.internal.report.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.internal.report.history.TerminatedInstance.Cause;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which instances Spring Boot Admin and Prometheus get. */
class MonitoredInstanceTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private final List<Member> members = new ArrayList<>();
    private final List<TerminatedInstance> ended = new ArrayList<>();

    @Test
    void onlyACrashLeavesAnInstanceInTheList() {
        for (Cause cause : Cause.values()) {
            ends(instance(cause.name(), 8080 + cause.ordinal()), cause, 1);
        }
        ends(instance("stopping", 9000).withStatus(InstanceStatus.DRAINING), Cause.DIED, 1);

        assertThat(listed()).containsExactly("DIED DEAD", "REPLACED DEAD");
    }

    @Test
    void anOldCrashIsListedOnlyWhileItIsTheLastTraceOfItsService() {
        ends(instance("first", 8081), Cause.DIED, 40);
        ends(instance("second", 8082), Cause.DIED, 16);
        assertThat(listed()).containsExactly("second DEAD");

        ends(instance("third", 8083), Cause.DIED, 14);
        runs(instance("fourth", 8084));
        assertThat(listed()).containsExactly("fourth UP", "third DEAD");
    }

    @Test
    void aLaterInstanceAtTheSameAddressEndsACrashAlsoAfterItStopped() {
        ends(instance("crashed", 8081), Cause.DIED, 3);
        ends(instance("stopped", 8081), Cause.LEFT, 2);
        ends(instance("crashed-too", 8082), Cause.DIED, 1);
        runs(instance("starting", 8082).withStatus(InstanceStatus.STARTING));

        assertThat(listed()).containsExactly("starting STARTING");
    }

    @Test
    void anInstanceThatStartsElsewhereDoesNotEndAnOldCrash() {
        ends(instance("crashed", 8081), Cause.DIED, 40);
        runs(instance("starting", 8082).withStatus(InstanceStatus.STARTING));

        assertThat(listed()).containsExactly("starting STARTING", "crashed DEAD");
    }

    @Test
    void anInstanceThatDoesNotReplyIsNotUp() {
        runs(instance("frozen", 8081), MemberStatus.SUSPECT);

        assertThat(listed()).containsExactly("frozen SUSPECT");
    }

    @Test
    void aTargetComesFromTheManagementMetadata() {
        runs(instance("stock-1", 8080)
                .withMetadata(Map.of(
                        "management.address", "fd00::7",
                        "management.port", "9090",
                        "management.scheme", "https",
                        "management.context-path", "/",
                        "grün/1", "x")));
        runs(instance("plain", 8081));
        runs(instance("without-actuator", 8082).withMetadata(Map.of("management.port", "-1")));

        List<Map<String, Object>> groups =
                PrometheusTargets.of(MonitoredInstance.list(new CatalogKeeper().update(members, 0), ended, NOW));

        assertThat(groups)
                .map(it -> it.get("targets"))
                .containsExactly(List.of("[fd00::7]:9090"), List.of("10.0.0.7:8081"));
        assertThat(groups.get(0).get("labels").toString())
                .contains("__scheme__=https", "__metrics_path__=/prometheus,")
                .contains("__meta_gossip_metadata_gr_n_1=x");
        assertThat(groups.get(1).get("labels").toString()).doesNotContain("__metrics_path__");
    }

    private static Instance instance(String id, int port) {
        return Instance.of("stock", id, "10.0.0.7", port);
    }

    private void runs(Instance instance) {
        runs(instance, MemberStatus.ALIVE);
    }

    private void runs(Instance instance, MemberStatus status) {
        NodeMetadata metadata = new NodeMetadata(1, new TreeMap<>(), List.of(instance));
        members.add(new Member(nextNode(), status, 0, Optional.of(metadata)));
    }

    private void ends(Instance instance, Cause cause, int minutesAgo) {
        Instant at = NOW.minusSeconds(60L * minutesAgo);
        ended.add(new TerminatedInstance(nextNode(), instance, cause, at, null));
    }

    private NodeId nextNode() {
        return new NodeId(Address.parse("10.0.0.7:" + (7946 + members.size() + ended.size())), 1);
    }

    private List<String> listed() {
        return MonitoredInstance.list(new CatalogKeeper().update(members, 0), ended, NOW).stream()
                .map(it -> it.instance().id() + " " + it.status())
                .toList();
    }
}
