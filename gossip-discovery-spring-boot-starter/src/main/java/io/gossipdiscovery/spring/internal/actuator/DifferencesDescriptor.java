package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.shared.client.NodeClient;
import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Response of {@code /actuator/gossip/{member}/differences}, which compares another node's member
 * list with this node's list.
 *
 * @param time when the other node's list was fetched
 * @param failure why that list could not be fetched, or null
 * @param total number of differences
 * @param differences sorted by member name and truncated to {@code MAX_DIFFERENCES}
 */
public record DifferencesDescriptor(
        String name,
        String address,
        Instant time,
        @Nullable Failure failure,
        int total,
        List<Difference> differences)
        implements OperationResponseBody {
    /** Maximum number of differences listed. Further differences are only counted. */
    private static final int MAX_DIFFERENCES = 100;

    /** Why another node's member list could not be read. */
    public enum Failure {
        CONNECTION_REFUSED,
        NO_REPLY,
        INVALID;

        static Failure of(IOException e) {
            if (e instanceof SocketTimeoutException || e instanceof NoRouteToHostException) {
                return NO_REPLY;
            }
            return e instanceof ConnectException ? CONNECTION_REFUSED : INVALID;
        }
    }

    /**
     * A member that this node and the compared node see differently.
     *
     * @param here the member's state according to this node, or null if the member is unknown, dead
     *     or has left
     * @param there the member's state according to the compared node, or null if that node does not
     *     list it as live
     * @param since when this node last saw the status of the member change
     */
    public record Difference(
            String name,
            String address,
            @Nullable StateDescriptor here,
            @Nullable StateDescriptor there,
            @Nullable Instant since) {}

    /**
     * What a node knows about a member.
     *
     * @param state state of the member's first service instance
     * @param version version of its application
     * @param revision counter that grows with each change of its metadata, or null if unknown
     */
    public record StateDescriptor(
            InstanceDisplayState state, @Nullable String version, @Nullable Long revision) {
        static StateDescriptor of(Member member) {
            return new StateDescriptor(
                    member.firstInstance()
                            .map(first -> InstanceDisplayState.of(member, first, null))
                            .orElse(InstanceDisplayState.UP),
                    member.firstInstance().map(it -> it.version()).orElse(null),
                    member.metadata().map(NodeMetadata::version).orElse(null));
        }
    }

    static DifferencesDescriptor read(GossipDiscovery running, Member other) {
        Address address = other.id().address();
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        try {
            List<Member> theirs =
                    new NodeClient(NodeAccess.inspect(running).config()).members(address);
            List<Difference> all = compare(running, theirs);
            List<Difference> first = all.stream().limit(MAX_DIFFERENCES).toList();
            return new DifferencesDescriptor(
                    other.name(), address.toString(), now, null, all.size(), first);
        } catch (IOException e) {
            return new DifferencesDescriptor(
                    other.name(), address.toString(), now, Failure.of(e), 0, List.of());
        }
    }

    private static List<Difference> compare(GossipDiscovery running, List<Member> theirs) {
        Map<Address, Member> here = live(running.members());
        Map<Address, Member> there = live(theirs);
        Set<Address> all = new HashSet<>(here.keySet());
        all.addAll(there.keySet());
        return all.stream()
                .filter(address -> !isSame(here.get(address), there.get(address)))
                .map(address -> difference(running, here.get(address), there.get(address)))
                .sorted(Comparator.comparing(Difference::name))
                .toList();
    }

    private static Map<Address, Member> live(List<Member> members) {
        return members.stream()
                .filter(member -> member.status().isLive())
                .collect(Collectors.toMap(member -> member.id().address(), Function.identity()));
    }

    private static boolean isSame(@Nullable Member here, @Nullable Member there) {
        return here != null
                && there != null
                && here.id().equals(there.id())
                && here.status() == there.status()
                && Objects.equals(
                        StateDescriptor.of(here).revision, StateDescriptor.of(there).revision);
    }

    private static Difference difference(
            GossipDiscovery running, @Nullable Member here, @Nullable Member there) {
        Member known = Objects.requireNonNull(here == null ? there : here);
        return new Difference(
                known.name(),
                known.id().address().toString(),
                here == null ? null : StateDescriptor.of(here),
                there == null ? null : StateDescriptor.of(there),
                NodeAccess.inspect(running).explain(known.id().address()).status().since());
    }
}
