package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what runs at the address of a seed that is no member, by a read-only request. Unlike gossip, such a request
 * is answered on its own connection, so the answer also arrives through a TCP load balancer, and if the seed cannot
 * reach this node. Thread-safe.
 */
final class SeedChecker {

    /** How long an answer counts as current. A node that has not joined gets a new one every few seconds. */
    static final Duration CURRENT = Duration.ofSeconds(30);

    /** The number of addresses whose answer is remembered. At the limit, the least recent one is forgotten. */
    private static final int MAX_ADDRESSES = 256;

    enum Kind {
        /** This node has answered, for example through a load balancer. */
        THIS_NODE,
        /** Another node of the cluster has answered, and this node can reach the address that it advertises. */
        OTHER_NODE,
        /** A node with the same cluster name has another key, or no wire version in common with this one. */
        REJECTED,
        OTHER_CLUSTER,
        SILENT,
        /** Something else keeps this node from joining there. */
        UNUSABLE
    }

    /**
     * What a check has found.
     *
     * @param reason why a node that has not joined could not join there
     * @param node the advertised address of the node of this cluster that has answered
     */
    record Answer(Kind kind, String reason, @Nullable Address node, long nanos) {
        Answer(Kind kind, String reason, @Nullable Address node) {
            this(kind, reason, node, System.nanoTime());
        }

        boolean isCurrent(long nowNanos) {
            return nowNanos - nanos < CURRENT.toNanos();
        }
    }

    private final Supplier<NodeClient> clients;
    private final Supplier<Address> self;
    private final Executor executor;
    private final Map<Address, Answer> answers = Collections.synchronizedMap(new LruMap<>(MAX_ADDRESSES));
    private final Set<List<List<Address>>> running = ConcurrentHashMap.newKeySet();

    /** Created for the first check, which most nodes never need. */
    private @Nullable NodeClient client;

    SeedChecker(Supplier<NodeClient> clients, Supplier<Address> self, Executor executor) {
        this.clients = clients;
        this.self = self;
        this.executor = executor;
    }

    Optional<Answer> answer(Address seed) {
        return Optional.ofNullable(answers.get(seed));
    }

    void connectionRefused(Address seed) {
        record(seed, new Answer(Kind.UNUSABLE, "connection refused", null));
    }

    /**
     * Checks addresses one after the other in the background, unless the same check is still running.
     *
     * @param hosts the ports of each host. Those after a silent one are skipped
     */
    void check(List<List<Address>> hosts) {
        if (running.add(hosts)) {
            executor.execute(() -> {
                try {
                    hosts.forEach(this::checkPorts);
                } finally {
                    running.remove(hosts);
                }
            });
        }
    }

    private void checkPorts(List<Address> ports) {
        for (Address port : ports) {
            if (Thread.currentThread().isInterrupted() || record(port, ask(port)).kind == Kind.SILENT) {
                return;
            }
        }
    }

    /** A rejection outlasts other failures, so that neither a restart of the seed nor a load balancer hides it. */
    private Answer record(Address seed, Answer answer) {
        return answers.merge(
                seed,
                answer,
                (before, now) -> before.kind == Kind.REJECTED
                                && before.isCurrent(now.nanos)
                                && now.kind != Kind.REJECTED
                                && now.kind != Kind.OTHER_NODE
                        ? before
                        : now);
    }

    private Answer ask(Address seed) {
        try {
            return answerOf(seed, client().identify(seed));
        } catch (NodeClient.WrongKeyException e) {
            return new Answer(
                    e.isSameCluster() ? Kind.REJECTED : Kind.OTHER_CLUSTER, String.valueOf(e.getMessage()), null);
        } catch (NodeClient.VersionConflictException e) {
            return new Answer(Kind.REJECTED, e.explain("this node"), null);
        } catch (ConnectException e) {
            return new Answer(Kind.UNUSABLE, "connection refused", null);
        } catch (SocketTimeoutException e) {
            return new Answer(Kind.SILENT, "no reply", null);
        } catch (IOException e) {
            return new Answer(Kind.UNUSABLE, "no node answers there", null);
        }
    }

    private Answer answerOf(Address seed, Address node) {
        if (node.equals(self.get())) {
            return new Answer(Kind.THIS_NODE, "it leads to this node", node);
        }
        if (node.equals(seed) || TcpProbe.once(node.host(), node.port()) == TcpProbe.Result.ACCEPTED) {
            return new Answer(
                    Kind.OTHER_NODE,
                    "it answers, but is no known member, and may be unable to reach this node at " + self.get(),
                    node);
        }
        String reason = "it advertises %s, which this node cannot reach. Correct the advertised address and port there";
        return new Answer(Kind.UNUSABLE, reason.formatted(node), node);
    }

    private synchronized NodeClient client() {
        if (client == null) {
            client = clients.get();
        }
        return client;
    }
}
