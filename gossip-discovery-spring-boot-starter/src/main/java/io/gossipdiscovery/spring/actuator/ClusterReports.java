package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ClusterEvent;
import io.gossipdiscovery.model.Explanation;
import io.gossipdiscovery.model.Explanation.Agreement;
import io.gossipdiscovery.model.Explanation.Status;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.spring.actuator.GossipReport.EjectionReport;
import io.gossipdiscovery.spring.actuator.GossipReport.EventReport;
import io.gossipdiscovery.spring.actuator.GossipReport.InstanceReport;
import io.gossipdiscovery.spring.actuator.GossipReport.MemberReport;
import io.gossipdiscovery.spring.loadbalancer.OutlierEjection;
import io.gossipdiscovery.spring.registration.GossipServiceRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Describes the members, instances and events that a node knows at one moment. */
final class ClusterReports {
    private final GossipDiscovery running;
    private final @Nullable GossipServiceRegistry registry;
    private final OutlierEjection ejection;
    private final List<Member> members;
    private final Set<CatalogEntry> callable = new HashSet<>();

    ClusterReports(
            GossipDiscovery running,
            @Nullable GossipServiceRegistry registry,
            OutlierEjection ejection) {
        this.running = running;
        this.registry = registry;
        this.ejection = ejection;
        members = running.members();
        running.catalog().services().forEach(this::addCallable);
    }

    /**
     * Collects the instances of a service that the load balancer may choose. Instances ejected
     * after failed calls are left out, unless the service has no others.
     */
    private void addCallable(String service) {
        List<CatalogEntry> candidates =
                running.catalog().routable(service).stream()
                        .filter(entry -> entry.instance().port() != 0)
                        .toList();
        List<CatalogEntry> others =
                candidates.stream().filter(entry -> !ejection.isEjected(entry.instance())).toList();
        callable.addAll(others.isEmpty() ? candidates : others);
    }

    List<MemberReport> members() {
        return members.stream().map(this::report).toList();
    }

    /** Returns the instances by service. Their order is the same on all nodes. */
    Map<String, List<InstanceReport>> services() {
        Map<String, List<InstanceReport>> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        members.stream()
                .filter(member -> member.status() != MemberStatus.LEFT)
                .sorted(Comparator.comparing(Member::id))
                .forEach(
                        member -> {
                            Status status = running.explain(member.id().address()).status();
                            for (Instance instance : member.instances()) {
                                services.computeIfAbsent(
                                                instance.service(), name -> new ArrayList<>())
                                        .add(report(member, instance, status));
                            }
                        });
        return services;
    }

    /**
     * Returns the node's event log without SUSPECTED entries, which are redundant. A current
     * suspicion shows in the member's status, and a past one as an entry such as RECOVERED or DIED.
     */
    List<EventReport> events() {
        return running.events().stream()
                .filter(event -> event.kind() != ClusterEvent.Kind.SUSPECTED)
                .map(ClusterReports::report)
                .toList();
    }

    private MemberReport report(Member member) {
        Explanation explanation = running.explain(member.id().address());
        Status status = explanation.status();
        Agreement agreement = explanation.agreement();
        boolean disagrees = Boolean.FALSE.equals(agreement.isSame());
        return new MemberReport(
                member.name(),
                member.id().address().toString(),
                member.id().toString(),
                member.status(),
                member.isFlapping(),
                member.id().started(),
                status.since(),
                member.metadata().<Map<String, String>>map(NodeMetadata::labels).orElse(Map.of()),
                member.instances().stream().map(Instance::service).toList(),
                status.evidence(),
                status.evidence() == null ? null : status.reporters(),
                member.status() == MemberStatus.SUSPECT ? status.deadAt() : null,
                agreement.isSame(),
                disagrees ? agreement.differentSince() : null);
    }

    private InstanceReport report(Member member, Instance instance, Status status) {
        EjectionReport ejected = ejection(instance);
        InstanceState state =
                InstanceState.of(member, instance, status.evidence(), ejected != null);
        Instant since = status.instances().get(instance.key());
        if (state.isOfNode()) {
            since = status.since();
        } else if (state == InstanceState.EJECTED && ejected != null) {
            since = ejected.since();
        }
        return new InstanceReport(
                instance.id(),
                instance.host(),
                instance.port(),
                instance.secure(),
                instance.version(),
                instance.metadata(),
                member.id().address().toString(),
                state,
                since,
                callable.contains(new CatalogEntry(member.id(), member.callerStatus(), instance)),
                registry == null ? null : registry.override(instance.key()).orElse(null),
                ejected);
    }

    private @Nullable EjectionReport ejection(Instance instance) {
        if (!ejection.isEjected(instance)) {
            return null;
        }
        long untilMillis = System.currentTimeMillis() + ejection.remaining(instance).toMillis();
        Instant until = Instant.ofEpochMilli(untilMillis);
        return ejection.callFailures()
                .of(instance)
                .map(it -> new EjectionReport(it.first(), until, it.inRow(), it.reason()))
                .orElse(null);
    }

    private static EventReport report(ClusterEvent event) {
        Member member = event.member();
        Instance first = member == null ? null : member.firstInstance().orElse(null);
        return new EventReport(
                event.at(),
                event.kind(),
                member == null ? null : member.name(),
                member == null ? null : member.id().address().toString(),
                first == null ? null : first.service(),
                first == null ? null : first.version(),
                event.kind() == ClusterEvent.Kind.RESTARTED ? event.detail() : null,
                event.evidence(),
                event.duration() == null ? null : event.duration().toMillis(),
                event.kind() == ClusterEvent.Kind.STATUS && first != null ? first.status() : null,
                event.kind() == ClusterEvent.Kind.EJECTED ? event.detail() : null,
                event.kind() == ClusterEvent.Kind.PUBLISHED ? event.detail() : null);
    }
}
