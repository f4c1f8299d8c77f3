package io.gossipdiscovery.grpc.internal;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.routing.Route;
import io.grpc.EquivalentAddressGroup;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where the calls to a service go.
 *
 * @param groups one for each instance
 * @param problem why there are no groups; otherwise empty
 * @param isComplete false if a later look-up may find more, although the catalog stays the same
 */
record Addresses(List<EquivalentAddressGroup> groups, String problem, boolean isComplete) {
    /** Maximum number of instances that a problem names. The others are left out. */
    private static final int MAX_NAMED = 5;

    /** Blocks while it looks up host names. */
    static Addresses of(Route route) {
        List<EquivalentAddressGroup> groups = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (Instance instance : route.instances()) {
            try {
                groups.add(lookUp(instance));
            } catch (UnknownHostException e) {
                reasons.add(instance.name() + ": its host " + instance.host() + " is unknown");
            }
        }
        boolean isComplete = reasons.isEmpty();
        if (!groups.isEmpty()) {
            return new Addresses(groups.stream().distinct().toList(), "", isComplete);
        }
        for (var leftOut : List.of(route.leftOut(), route.remoteLeftOut())) {
            leftOut.forEach((entry, reason) -> reasons.add(explain(entry.instance(), reason)));
        }
        String problem =
                reasons.isEmpty()
                        ? "This node knows no instance with that name"
                        : reasons.stream().limit(MAX_NAMED).collect(Collectors.joining("; "));
        return new Addresses(List.of(), problem, isComplete);
    }

    private static EquivalentAddressGroup lookUp(Instance instance) throws UnknownHostException {
        List<SocketAddress> addresses = new ArrayList<>();
        for (InetAddress address : InetAddress.getAllByName(instance.host())) {
            addresses.add(new InetSocketAddress(address, GrpcPort.of(instance)));
        }
        return new EquivalentAddressGroup(addresses);
    }

    private static String explain(Instance instance, Route.Reason reason) {
        return instance.name()
                + ": "
                + (GrpcPort.of(instance) > 0
                        ? reason.text()
                        : "it announces no gRPC port (metadata "
                                + GrpcPort.KEY
                                + ", or scheme grpc)");
    }
}
