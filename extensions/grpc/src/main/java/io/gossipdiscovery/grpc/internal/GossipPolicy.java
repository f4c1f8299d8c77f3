package io.gossipdiscovery.grpc.internal;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Found;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.Candidate;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Status;
import io.grpc.util.ForwardingLoadBalancerHelper;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC load balancing policy that lets a {@link PriorityBalancer} choose the server for each call.
 *
 * <p>gRPC still manages the connections: each server has its own {@code round_robin} child policy,
 * which connects, reconnects and checks health as usual. Only servers that are ready are passed to
 * the {@link PriorityBalancer}. Everything except picking runs in the channel's synchronization context,
 * which guards the fields.
 */
final class GossipPolicy extends LoadBalancer {
    private final Helper helper;
    private final LongSupplier nanoClock;
    private final PriorityBalancer<Server> unaryCalls;

    /**
     * Balances streaming calls separately from unary calls, because the duration of a stream says
     * nothing about a server's speed.
     */
    private final PriorityBalancer<Server> streams;

    private Map<EquivalentAddressGroup, Server> servers = Map.of();
    private List<Candidate<Server>> candidates = List.of();
    private boolean isUpdating;

    /** The node whose diagnostics currently monitor this channel for failing calls, or null. */
    private @Nullable Node watchedBy;

    private List<Subscription> watches = List.of();

    GossipPolicy(Helper helper, LongSupplier nanoClock, DoubleSupplier random) {
        this.helper = helper;
        this.nanoClock = nanoClock;
        InstanceSource source = helper.getNameResolverArgs().getArg(InstanceSource.KEY);
        boolean avoidsUnresponsive = source == null
                || !(source.node().orElse(null) instanceof Node node)
                || node.callers().avoidsUnresponsive();
        // gRPC manages the connections, so no call fails to connect.
        Rules rules = new Rules(true, true, avoidsUnresponsive, Duration.ZERO);
        unaryCalls = new PriorityBalancer<>(service(), Server::instance, random, rules);
        streams = new PriorityBalancer<>(service(), Server::instance, random, rules);
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        ResolvedInstances found = resolved.getAttributes().get(ResolvedInstances.KEY);
        ResolvedInstances latest = found == null ? ResolvedInstances.ofOtherResolver(resolved.getAddresses()) : found;
        Map<EquivalentAddressGroup, Server> before = new HashMap<>(servers);
        servers = new HashMap<>();
        candidates = new ArrayList<>();
        for (Candidate<EquivalentAddressGroup> it : latest.candidates()) {
            Server server = servers.computeIfAbsent(
                    it.instance(),
                    group -> Objects.requireNonNullElseGet(before.remove(group), () -> new Server(group)));
            candidates.add(it.withInstance(server));
        }
        isUpdating = true;
        before.values().forEach(gone -> gone.policy.shutdown());
        servers.forEach((group, server) -> server.policy.acceptResolvedAddresses(resolved.toBuilder()
                .setAddresses(List.of(group))
                .setLoadBalancingPolicyConfig(null)
                .build()));
        isUpdating = false;
        update();
        if (watchedBy != null && !candidates.isEmpty()) {
            watchedBy.callers().missingServices().add(service(), Found.BY_GOSSIP, Instant.now());
        }
        return Status.OK;
    }

    /**
     * Registers this channel's call statistics with the node, which reports a problem if most calls
     * fail. Does nothing if the channel does not resolve its target through gossip.
     */
    private void reportToNode() {
        InstanceSource source = helper.getNameResolverArgs().getArg(InstanceSource.KEY);
        GossipDiscovery node = source == null ? null : source.node().orElse(null);
        if (node instanceof Node running && node != watchedBy) {
            watchedBy = running;
            watches.forEach(Subscription::close);
            watches = List.of(
                    NodeCalls.of(running).add(new NamedBalancer(unaryCalls)),
                    NodeCalls.of(running).add(new NamedBalancer(streams)));
        }
    }

    private String service() {
        String target = helper.getChannelTarget();
        return target.substring(target.lastIndexOf('/') + 1);
    }

    /**
     * Makes new calls fail with the given picker's error, and records each as a call that found no
     * instance.
     *
     * @param isUnresolved whether the name has no instance, as opposed to instances that accept no connection
     */
    private void failCalls(SubchannelPicker failing, boolean isUnresolved) {
        Node node = isUnresolved ? watchedBy : null;
        helper.updateBalancingState(ConnectivityState.TRANSIENT_FAILURE, new SubchannelPicker() {
            @Override
            public PickResult pickSubchannel(PickSubchannelArgs args) {
                unaryCalls.engine().foundNoInstance(nanoClock.getAsLong());
                unaryCalls.countNoInstance(nanoClock.getAsLong());
                if (node != null) {
                    node.callers().missingServices().add(service(), Found.NOWHERE, Instant.now());
                }
                return failing.pickSubchannel(args);
            }
        });
    }

    private void update() {
        reportToNode();
        List<Candidate<Server>> ready = candidates.stream()
                .filter(it -> it.instance().state == ConnectivityState.READY)
                .toList();
        unaryCalls.update(ready, nanoClock.getAsLong());
        streams.update(ready, nanoClock.getAsLong());
        // Find the highest-priority server whose connection has not failed. If no server of that
        // priority is ready yet, calls wait instead of going to a lower priority.
        Candidate<Server> best = candidates.stream()
                .filter(it -> it.instance().state != ConnectivityState.TRANSIENT_FAILURE)
                .min(Comparator.comparing(Candidate::priority))
                .orElse(null);
        if (best == null && !candidates.isEmpty()) {
            failCalls(candidates.get(0).instance().picker, false);
        } else if (best != null && ready.stream().anyMatch(it -> it.priority() == best.priority())) {
            helper.updateBalancingState(
                    ConnectivityState.READY, new GossipSubchannelPicker(unaryCalls, streams, service(), nanoClock));
        } else {
            helper.updateBalancingState(ConnectivityState.CONNECTING, new FixedResultPicker(PickResult.withNoResult()));
        }
    }

    /**
     * Handles a failed name resolution. As with gRPC's own policies, the channel keeps using the
     * servers that still work.
     */
    @Override
    public void handleNameResolutionError(Status error) {
        if (servers.values().stream().noneMatch(it -> it.state == ConnectivityState.READY)) {
            reportToNode();
            failCalls(new FixedResultPicker(PickResult.withError(error)), true);
        }
    }

    @Override
    public void shutdown() {
        watches.forEach(Subscription::close);
        List<Server> all = List.copyOf(servers.values());
        servers = Map.of();
        all.forEach(it -> it.policy.shutdown());
    }

    /**
     * One gRPC server, with the connectivity state last reported by the child policy that manages
     * the connection to it.
     */
    final class Server extends ForwardingLoadBalancerHelper {
        private final EquivalentAddressGroup group;
        private final Target target;
        private final LoadBalancer policy;
        private ConnectivityState state = ConnectivityState.CONNECTING;
        private volatile SubchannelPicker picker = new FixedResultPicker(PickResult.withNoResult());

        private Server(EquivalentAddressGroup group) {
            this.group = group;
            this.target = group.getAddresses().get(0) instanceof InetSocketAddress address
                    ? new Target(address.getHostString(), address.getPort())
                    : new Target(group.toString(), 0);
            this.policy = Objects.requireNonNull(
                            LoadBalancerRegistry.getDefaultRegistry().getProvider("round_robin"))
                    .newLoadBalancer(this);
        }

        /** Returns the address by which the node knows this server. */
        Target instance() {
            return Objects.requireNonNullElse(group.getAttributes().get(ResolvedInstances.INSTANCE), target);
        }

        PickResult pick(PickSubchannelArgs args) {
            return picker.pickSubchannel(args);
        }

        @Override
        protected Helper delegate() {
            return helper;
        }

        @Override
        public void updateBalancingState(ConnectivityState latest, SubchannelPicker latestPicker) {
            state = latest;
            picker = latestPicker;
            if (!isUpdating && servers.get(group) == this) {
                update();
            }
        }
    }
}
