package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.report.CallGraph;
import io.gossipdiscovery.internal.report.PrometheusTargets;
import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.EventDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.FiguresDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.InstanceDescriptor;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.registration.GossipServiceRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code gossip} actuator endpoint: the cluster as this node sees it. An operation that returns
 * null responds with HTTP 404.
 */
@Endpoint(id = "gossip")
@RegisterReflectionForBinding({ExplanationDescriptor.class, ServiceDescriptor.class})
public final class GossipEndpoint {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

    private final NodeLifecycle node;
    private final @Nullable GossipServiceRegistry registry;
    private final ApplicationRouting routing;
    private final MissingServiceTracker called;

    /**
     * Creates the actuator endpoint that reports on the given node.
     *
     * @param registry supplies the instance statuses that an operator set manually; may be null
     * @param routing says which instances this application calls
     */
    public GossipEndpoint(
            NodeLifecycle node,
            @Nullable GossipServiceRegistry registry,
            ApplicationRouting routing,
            MissingServiceTracker called) {
        this.node = node;
        this.registry = registry;
        this.routing = routing;
        this.called = called;
    }

    /** Returns the HTML page that shows the services, members and recent events of the cluster. */
    @ReadOperation(produces = "text/html;charset=UTF-8")
    public String page() {
        return ClusterPage.html();
    }

    /**
     * Returns the cluster as this node sees it, or null while the node is stopped.
     *
     * @param version the field {@code version} of the caller's previous response. If nothing has
     *     changed since, the response omits members, services, events and counters
     * @param settings whether to compare the settings of all members. Takes up to 2 s if some do
     *     not answer
     * @param calls whether to ask the members who calls which service. Takes up to 2 s if some do
     *     not answer, unless somebody has asked in the last seconds
     */
    @ReadOperation
    public @Nullable ClusterDescriptor report(
            @Nullable String version, @Nullable Boolean settings, @Nullable Boolean calls) {
        return node.runningNode()
                .map(
                        running ->
                                report(
                                        running,
                                        version,
                                        Boolean.TRUE.equals(settings),
                                        Boolean.TRUE.equals(calls)))
                .orElse(null);
    }

    /**
     * Explains a member, an instance or a service, or lists the scrape targets for Prometheus.
     *
     * @param name the word {@code targets}, the address of a member, the name or id of an instance,
     *     or the name of a service. These meanings are tried in that order
     * @return a list of targets, an {@link ExplanationDescriptor} or a {@link ServiceDescriptor}.
     *     Null if the name is unknown
     */
    @ReadOperation
    public @Nullable Object explain(@Selector String name) {
        RunningNode running = node.runningNode().orElse(null);
        if (running == null) {
            return null;
        }
        if (name.equals("targets")) {
            return PrometheusTargets.of(running.diagnostics().monitoredInstances(Instant.now()));
        }
        return Optional.<Object>empty()
                .or(() -> explainMember(running, name))
                .or(() -> explainTerminated(running, name))
                .or(() -> explainService(describer(running), name))
                .orElse(null);
    }

    private ClusterDescriptor report(
            RunningNode running,
            @Nullable String lastVersion,
            boolean comparesSettings,
            boolean asksForCalls) {
        CallGraph graph = asksForCalls ? running.diagnostics().callGraph().join() : null;
        SettingsComparison settings =
                comparesSettings
                        ? running.diagnostics().compareSettings(ANSWER_TIMEOUT).join()
                        : null;
        // Read the change counter before the data. In the opposite order, a client could get old
        // data with a new version, and would then be told that nothing has changed.
        String changes =
                Long.toString(running.self().generation(), Character.MAX_RADIX)
                        + "-"
                        + running.diagnostics().changes();
        ClusterDescriber describer = describer(running);
        String version = changes + "-" + describer.version();
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        SelfDescriptor self = SelfDescriptor.of(running);
        String cluster = node.cluster();
        List<Problem> problems = running.diagnostics().problems();
        List<FiguresDescriptor> calls = describer.figures();
        if (version.equals(lastVersion)) {
            return new ClusterDescriptor(
                    now, version, cluster, self, problems, null, null, null, null, null, null, null,
                    calls, settings, graph);
        }

        Map<String, List<InstanceDescriptor>> services = describer.services();
        return new ClusterDescriptor(
                now,
                version,
                cluster,
                self,
                problems,
                describer.members(),
                services,
                new ServiceDescriber(describer, services).absent(),
                describer.lanes(),
                describer.sites(),
                EventDescriptor.listOf(running.diagnostics().history()),
                running.diagnostics().counters(),
                calls,
                settings,
                graph);
    }

    private static Optional<Address> address(RunningNode running, String text) {
        Optional<Address> owner =
                running.members().stream()
                        .filter(member -> isNamed(member, text))
                        .max(Comparator.comparing(member -> member.status().isLive()))
                        .map(member -> member.id().address());
        return owner.or(
                () -> {
                    try {
                        return Optional.of(Address.parse(text));
                    } catch (IllegalArgumentException e) {
                        return Optional.empty();
                    }
                });
    }

    private static boolean isNamed(Member member, String text) {
        return member.name().equals(text)
                || member.instances().stream().anyMatch(instance -> instance.id().equals(text));
    }

    private Optional<ExplanationDescriptor> explainMember(RunningNode running, String name) {
        return address(running, name)
                .map(running.diagnostics()::explain)
                .filter(found -> found.member().isPresent() || !found.steps().isEmpty())
                .map(
                        found ->
                                ExplanationDescriptor.of(
                                        found,
                                        found.member()
                                                .map(describer(running)::calls)
                                                .orElse(null)));
    }

    private static Optional<ExplanationDescriptor> explainTerminated(
            RunningNode running, String name) {
        return running.diagnostics().terminatedInstances().stream()
                .filter(it -> it.instance().id().equals(name) || it.instance().name().equals(name))
                .reduce((earlier, later) -> later)
                .map(
                        it ->
                                ExplanationDescriptor.of(
                                        it, running.diagnostics().explain(it.node().address())));
    }

    private static Optional<ServiceDescriptor> explainService(
            ClusterDescriber cluster, String name) {
        return new ServiceDescriber(cluster, cluster.servicesWith(name)).service(name);
    }

    private ClusterDescriber describer(RunningNode running) {
        return new ClusterDescriber(running, registry, routing, called);
    }
}
