package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.internal.report.answers.NodeSelections;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Queries the nodes of a cluster on behalf of the commands. */
public final class ClusterClient {
    /** The environment variable that contains the cluster's encryption keys. */
    public static final String KEY_VARIABLE = "GOSSIP_DISCOVERY_SECURITY_KEY";

    /** Maximum number of nodes that are asked at the same time. */
    private static final int THREADS = 32;

    /** The number of nodes that get a question about the whole cluster. Asking all of them would be quadratic. */
    private static final int SAMPLE_SIZE = 16;

    /** The pause before a node is asked again whether the members have answered it. */
    private static final long POLL_MILLIS = 100;

    /** How long the client waits for a diagnosis. A node gives up on its members much sooner. */
    private static final Duration DIAGNOSIS_TIMEOUT = SharedResult.TIME_LIMIT.multipliedBy(3);

    /** The number of members that are tried for a diagnosis. If none answers, the node of the view is asked. */
    private static final int MAX_ATTEMPTS = 3;

    private final NodeConfig config;
    private final NodeClient reader;

    /**
     * The nodes to try before the seeds: the node that answered last, followed by the live members
     * that it listed.
     */
    private final Set<Address> known = new LinkedHashSet<>();

    /** The live members that the last answer has listed. */
    private Set<Address> members = Set.of();

    /** The nodes that {@link #askFirst} does not wait for a second time. */
    private final Set<Address> silent = new HashSet<>();

    /**
     * Creates a client without contacting any node.
     *
     * @throws IllegalArgumentException if a seed or a key is invalid
     */
    public ClusterClient(NodeConfig config) {
        this.config = config;
        reader = new NodeClient(config);
    }

    public NodeConfig config() {
        return config;
    }

    /** A request to one node. */
    public interface Query<T> {
        T ask(NodeClient reader, Address node) throws IOException;
    }

    /**
     * Fetches the members and the catalog from the first node that answers, starting with the node
     * that answered last time.
     */
    public ClusterView view() throws NoAnswerException {
        return view(Optional.empty());
    }

    /** Like {@link #view()}, but fetches the instances of only one service if one is given. */
    public ClusterView view(Optional<String> service) throws NoAnswerException {
        try {
            // Only a member is checked by its address, because a seed may be a load balancer or a forwarded port.
            ClusterView view = reader.askSeeds(known, node -> view(node, !members.contains(node), service));
            members = Set.copyOf(view.live());
            known.clear();
            known.add(view.node());
            known.addAll(view.live());
            return view;
        } catch (NodeClient.NoSeedException e) {
            throw e.getCause() instanceof IOException cause
                    ? noAnswer(e.seed().orElseThrow(), cause)
                    : new NoAnswerException(e.getMessage() + ". Is the name correct?", null);
        }
    }

    /** Fetches the members and the catalog from the node that advertises the given address. */
    public ClusterView view(Address node) throws NoAnswerException {
        try {
            return view(node, false, Optional.empty());
        } catch (IOException e) {
            throw noAnswer(node, e);
        }
    }

    private ClusterView view(Address node, boolean isSeed, Optional<String> service) throws IOException {
        ReadOnlyRequest.Selections request = new ReadOnlyRequest.Selections(service);
        return isSeed
                ? new ClusterView(
                        node,
                        reader.membersOfSeed(node),
                        reader.requestFromSeed(node, request).catalog())
                : new ClusterView(
                        node,
                        reader.members(node),
                        reader.request(node, request).catalog());
    }

    /**
     * Asks the node that has run longest, because a node knows only the instances that stopped
     * while it was running. Through a forwarded port, or if that node does not answer, it asks the
     * node of the view instead.
     */
    public <A> A askWitness(ClusterView view, ReadOnlyRequest<A> request) throws NoAnswerException {
        return askFirst(oldest(view, view.members(), 1), view, request);
    }

    /** Returns the addresses of those members that have run longest, or none if the view is from a forwarded port. */
    private static List<Address> oldest(ClusterView view, List<Member> among, int count) {
        boolean isForwarded = !view.members().get(0).id().address().equals(view.node());
        return among.stream()
                .filter(it -> !isForwarded && it.status() == MemberStatus.ALIVE)
                .sorted(Comparator.comparingLong(it -> it.id().generation()))
                .limit(count)
                .map(it -> it.id().address())
                .toList();
    }

    /** Returns the answer of the first of the nodes that answers, or else that of the node of the view. */
    private <A> A askFirst(List<Address> nodes, ClusterView view, ReadOnlyRequest<A> request) throws NoAnswerException {
        for (Address node : nodes) {
            try {
                if (!silent.contains(node)) {
                    return reader.request(node, request);
                }
            } catch (IOException e) {
                silent.add(node);
            }
        }
        try {
            return reader.requestFromSeed(view.node(), request);
        } catch (IOException e) {
            throw noAnswer(view.node(), e);
        }
    }

    /**
     * Asks the oldest of some members for its diagnosis, and waits while that member asks the others. If it does not
     * answer, the next oldest ones or the node of the view are asked.
     */
    public Diagnosis diagnose(ClusterView view, List<Member> among) throws NoAnswerException, InterruptedException {
        // Each unreachable member costs a timeout. So if the node of the view will do, try only one member before it.
        List<Address> nodes = oldest(view, among, among.contains(view.members().get(0)) ? 1 : MAX_ATTEMPTS);
        long deadline = System.nanoTime() + DIAGNOSIS_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            Optional<Diagnosis> answer = askFirst(nodes, view, new ReadOnlyRequest.Diagnose());
            if (answer.isPresent()) {
                return answer.get();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new NoAnswerException("No node has finished asking the others. To ask another node, use --seed.", null);
    }

    private static NoAnswerException noAnswer(Address node, IOException failure) {
        if (failure instanceof NodeClient.VersionConflictException
                || failure instanceof NodeClient.WrongNodeException) {
            return new NoAnswerException(failure.getMessage() + ".", failure);
        }
        return new NoAnswerException("No node answers at " + node + ": " + explain(failure), failure);
    }

    /**
     * Asks all live members of a view for their selection of a service, and keeps only a summary of each answer. The
     * first few also list their members. The others send the instances only if they differ from those of the view.
     */
    public <T> SortedMap<Address, T> askSelections(
            ClusterView view, String service, Function<NodeSelections, T> summary) throws InterruptedException {
        NodeSelections own = NodeSelections.of(List.of(), view.catalog(), Optional.of(service));
        T ofView = summary.apply(own);
        long hash = own.hash();
        List<Address> listing = sample(view.live());
        return ask(view.live(), (reader, node) -> {
            NodeSelections answer = reader.request(
                    node, new ReadOnlyRequest.Selections(Optional.of(service), listing.contains(node) ? 0 : hash));
            return answer.catalog().listings().isEmpty() ? ofView : summary.apply(answer);
        });
    }

    /** Returns the first few nodes. */
    public static List<Address> sample(Collection<Address> nodes) {
        return nodes.stream().limit(SAMPLE_SIZE).toList();
    }

    /** Asks several nodes at the same time. Leaves out those that do not answer. */
    public <T> SortedMap<Address, T> ask(Collection<Address> nodes, Query<T> query) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            Map<Address, Future<T>> pending = new TreeMap<>();
            for (Address node : nodes) {
                pending.put(node, threads.submit(() -> query.ask(reader, node)));
            }
            SortedMap<Address, T> answers = new TreeMap<>();
            for (Map.Entry<Address, Future<T>> entry : pending.entrySet()) {
                try {
                    answers.put(entry.getKey(), entry.getValue().get());
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof IOException)) {
                        throw new IllegalStateException(e.getCause());
                    }
                }
            }
            return answers;
        } finally {
            threads.shutdownNow();
        }
    }

    private static String explain(IOException failure) {
        if (failure instanceof NodeClient.WrongKeyException) {
            return "it has another key or cluster name. Set " + KEY_VARIABLE
                    + " or --key-file, and --cluster. If the cluster has no key, add --no-encryption.";
        }
        if (failure instanceof ConnectException) {
            return "connection refused. Does the application run, and is its port open? To ask"
                    + " another node, use --seed.";
        }
        return failure instanceof SocketTimeoutException
                ? "no reply. Does a firewall block the port?"
                : failure.getMessage() + ". Check the port and --cluster.";
    }

    /** No node answered. The message says why, and what to do. */
    public static final class NoAnswerException extends IOException {
        private static final long serialVersionUID = 1L;

        private NoAnswerException(String message, @Nullable IOException cause) {
            super(message, cause);
        }
    }
}
