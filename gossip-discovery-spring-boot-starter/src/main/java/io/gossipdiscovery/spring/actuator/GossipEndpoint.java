package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.ClusterSettings;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.actuator.ExplanationReport.CallReport;
import io.gossipdiscovery.spring.loadbalancer.OutlierEjection;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.registration.GossipServiceRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The {@code gossip} actuator endpoint: the cluster as this node sees it. An operation that returns
 * null responds with HTTP 404.
 */
@Endpoint(id = "gossip")
public final class GossipEndpoint {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

    private final GossipNode node;
    private final @Nullable GossipServiceRegistry registry;
    private final OutlierEjection ejection;

    /**
     * Creates the actuator endpoint that reports on the given node.
     *
     * @param registry supplies the instance statuses that an operator set manually; may be null
     * @param ejection tracks the instances that the load balancer temporarily skips after failed
     *     calls
     */
    public GossipEndpoint(
            GossipNode node, @Nullable GossipServiceRegistry registry, OutlierEjection ejection) {
        this.node = node;
        this.registry = registry;
        this.ejection = ejection;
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
     */
    @ReadOperation
    public @Nullable GossipReport report(@Nullable String version, @Nullable Boolean settings) {
        return node.running()
                .map(running -> report(running, version, Boolean.TRUE.equals(settings)))
                .orElse(null);
    }

    /**
     * Explains why this node considers a member alive, suspect or dead.
     *
     * @param member its address or name, or the id of one of its instances
     * @return null if the member is unknown
     */
    @ReadOperation
    public @Nullable ExplanationReport explain(@Selector String member) {
        return node.running()
                .flatMap(running -> address(running, member).map(running::explain))
                .filter(found -> found.member().isPresent() || !found.steps().isEmpty())
                .map(found -> ExplanationReport.of(found, calls(found.member())))
                .orElse(null);
    }

    /**
     * Fetches another node's member list and compares it with the local list. Takes up to 2 s.
     *
     * @param member address, name or instance id of the member to compare with
     * @param part must be {@code differences}
     */
    @ReadOperation
    public @Nullable DifferencesReport compare(@Selector String member, @Selector String part) {
        return node.running()
                .filter(running -> part.equals("differences"))
                .flatMap(
                        running ->
                                address(running, member)
                                        .flatMap(address -> running.explain(address).member())
                                        .map(found -> DifferencesReport.read(running, found)))
                .orElse(null);
    }

    private GossipReport report(
            GossipDiscovery running, @Nullable String lastVersion, boolean comparesSettings) {
        ClusterSettings settings =
                comparesSettings ? running.compareSettings(ANSWER_TIMEOUT).join() : null;
        // Read the version first, so that the reported data is never older than the version.
        String version =
                Long.toString(running.self().generation(), Character.MAX_RADIX)
                        + "-"
                        + running.changes()
                        + "-"
                        + ejection.version();
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        SelfReport self = SelfReport.of(running, node.seeds());
        String cluster = node.config().cluster();
        if (version.equals(lastVersion)) {
            return new GossipReport(now, version, cluster, self, null, null, null, null, settings);
        }
        ClusterReports reports = new ClusterReports(running, registry, ejection);
        return new GossipReport(
                now,
                version,
                cluster,
                self,
                reports.members(),
                reports.services(),
                reports.events(),
                running.counters(),
                settings);
    }

    private static Optional<Address> address(GossipDiscovery running, String text) {
        Optional<Address> owner =
                running.members().stream()
                        .filter(member -> isNamed(member, text))
                        .map(member -> member.id().address())
                        .findFirst();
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

    /**
     * Describes this application's failed calls to a member's service instances, or returns null if
     * none are recorded. If several instances had failures, only the first is described.
     */
    private @Nullable CallReport calls(Optional<Member> member) {
        return member.stream()
                .flatMap(it -> it.instances().stream())
                .flatMap(instance -> ejection.callFailures().of(instance).stream())
                .map(CallReport::of)
                .findFirst()
                .orElse(null);
    }
}
