package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.answers.SettingsComparison;
import io.gossipdiscovery.internal.report.calls.CallGraph;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.EventDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.FiguresDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.InstanceDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.MemberDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ServiceDescriptor.TerminationDescriptor;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.Balancers;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistry;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers the requests to the {@code gossip} endpoint. The answers are null while the node is stopped. */
public final class ClusterReporter {

    private final NodeLifecycle node;
    private final @Nullable GossipServiceRegistry registry;
    private final Function<Node, RoutingDecisions> decisions;
    private final PageSchedule pages = new PageSchedule(System.nanoTime());

    /**
     * Creates a reporter for the given node.
     *
     * @param registry supplies the instance statuses that an operator set manually; may be null
     * @param balancers empty unless the load balancer of the module for calls is on
     */
    public ClusterReporter(
            NodeLifecycle node,
            @Nullable GossipServiceRegistry registry,
            ApplicationRouting routing,
            Optional<Balancers> balancers) {
        this.node = node;
        this.registry = registry;
        decisions = running -> new RoutingDecisions(running.catalog(), routing.router(), balancers, running.callers());
    }

    /** Describes the cluster. The parameters are those of the endpoint's operation. */
    public @Nullable ClusterDescriptor report(@Nullable String version, boolean settings, boolean diagnose) {
        return node.runningNode()
                .map(running -> report(running, version, settings, diagnose))
                .orElse(null);
    }

    /** Returns the targets, or null while the node does not know its cluster. */
    public @Nullable List<Map<String, Object>> prometheusTargets() {
        return node.runningNode()
                .flatMap(it -> it.diagnostics().prometheusTargets())
                .orElse(null);
    }

    /** Describes a service, or returns null if it is unknown. */
    public @Nullable ServiceDescriptor service(String name) {
        return node.runningNode()
                .map(this::describer)
                .flatMap(it -> new ServiceDescriber(it).service(name))
                .orElse(null);
    }

    /** Explains the state of a member, or returns null if it is unknown. */
    public @Nullable ExplanationDescriptor member(String name) {
        return node.runningNode()
                .flatMap(it -> explainMember(it, name).or(() -> explainTerminated(it, name)))
                .orElse(null);
    }

    private ClusterDescriptor report(
            Node running, @Nullable String lastVersion, boolean comparesSettings, boolean diagnoses) {
        Diagnosis diagnosis = diagnoses ? running.diagnostics().diagnose() : null;

        SettingsComparison settings =
                comparesSettings ? running.diagnostics().compareSettings().orElse(null) : null;
        // Read the change counter before the data. In the opposite order, a client could get old
        // data with a new version, and would then be told that nothing has changed.
        String changes = Long.toString(running.self().generation(), Character.MAX_RADIX)
                + "-"
                + running.diagnostics().changes();
        ClusterDescriber describer = describer(running);
        String version = changes + "-" + describer.version();
        boolean hasChanged = !version.equals(lastVersion);
        Map<String, List<InstanceDescriptor>> services = hasChanged ? describer.services() : null;
        List<MemberDescriptor> members = hasChanged ? describer.members() : null;
        List<FiguresDescriptor> figures = describer.figures();
        CallGraph graph = diagnosis != null ? diagnosis.callGraph() : null;
        int described = figures.size()
                + (graph == null ? 0 : graph.edges().size() + graph.services().size())
                + (members == null ? 0 : members.size())
                + (services == null
                        ? 0
                        : services.values().stream().mapToInt(List::size).sum());
        boolean isPage = diagnoses && lastVersion != null;
        return new ClusterDescriptor(
                Instant.ofEpochMilli(System.currentTimeMillis()),
                version,
                node.cluster(),
                SelfDescriptor.of(running),
                running.diagnostics().problems(),
                members,
                services,
                services != null ? new ServiceDescriber(describer).absent(services) : null,
                hasChanged
                        ? running.history().terminatedInstances().stream()
                                .map(TerminationDescriptor::of)
                                .toList()
                        : null,
                hasChanged ? EventDescriptor.listOf(running.history().entries()) : null,
                hasChanged ? running.diagnostics().counters() : null,
                figures,
                settings,
                diagnosis != null ? diagnosis.problems() : null,
                graph,
                isPage
                        ? pages.pause(running.members().size(), described, System.nanoTime())
                                .toMillis()
                        : null);
    }

    private static Optional<Address> address(Node running, String text) {
        Optional<Address> parsed = parse(text);
        return parsed.filter(it -> running.diagnostics().member(it).isPresent())
                .or(() -> running.members().stream()
                        .filter(member -> isNamed(member, text))
                        .max(Comparator.comparing(member -> member.status().isLive()))
                        .map(member -> member.id().address()))
                .or(() -> parsed);
    }

    private static Optional<Address> parse(String text) {
        try {
            return Optional.of(Address.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean isNamed(Member member, String text) {
        return member.name().equals(text)
                || member.instances().stream()
                        .anyMatch(instance -> instance.id().equals(text));
    }

    private Optional<ExplanationDescriptor> explainMember(Node running, String name) {
        return address(running, name)
                .map(running.history()::explain)
                .filter(found -> found.member().isPresent() || !found.steps().isEmpty())
                .map(found -> ExplanationDescriptor.of(
                        found, found.member().map(describer(running)::calls).orElse(null)));
    }

    private static Optional<ExplanationDescriptor> explainTerminated(Node running, String name) {
        return running.history().terminatedInstances().stream()
                .filter(it ->
                        it.instance().id().equals(name) || it.instance().name().equals(name))
                .reduce((earlier, later) -> later)
                .map(it -> ExplanationDescriptor.of(
                        it, running.history().explain(it.node().address())));
    }

    private ClusterDescriber describer(Node running) {
        return new ClusterDescriber(running, registry, decisions);
    }
}
