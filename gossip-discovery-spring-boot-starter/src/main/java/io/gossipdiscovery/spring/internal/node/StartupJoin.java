package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.internal.node.JoinGate.Reason;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.JoinProperties;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.core.Ordered;

/**
 * Delays the readiness of a starting application until callers can find it. If {@code join.timeout}
 * or {@code join.required} is set, it first waits until this node has found a peer and knows the
 * services of all its peers. Then it waits until the {@link JoinGate} allows the application to
 * become ready.
 *
 * <p>Timeouts are measured from the start of the node. If a service lookup has already waited for
 * the cluster during startup, that time counts towards them.
 *
 * <p>This {@link ApplicationRunner} runs first, so later runners can call services. The web server
 * already accepts requests, but Spring Boot reports readiness only after all runners.
 */
public final class StartupJoin implements ApplicationRunner, Ordered {
    private static final Logger log = LoggerFactory.getLogger(StartupJoin.class);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * The interval at which DNS and the seeds are checked again. A membership change triggers an
     * earlier check.
     */
    private static final Duration RECHECK = Duration.ofSeconds(1);

    /**
     * How long after the node's start the application may wait for the cluster before a warning is
     * logged. A normal join finishes within this time.
     */
    private static final Duration QUIET_TIME = Duration.ofSeconds(5);

    private final NodeLifecycle node;
    private final JoinProperties settings;
    private final List<String> readySeeds;
    private final boolean hasFallback;
    private volatile @Nullable String reasonToWait;
    private volatile boolean isWaiting;
    private volatile boolean isOver;

    public StartupJoin(NodeLifecycle node, JoinProperties settings, List<String> readySeeds, boolean hasFallback) {
        this.hasFallback = hasFallback;
        this.node = node;
        this.settings = settings;
        this.readySeeds = readySeeds;
    }

    /**
     * Returns a message that says why the application is not ready yet, and how to override that.
     */
    public Optional<String> reasonToWait() {
        return Optional.ofNullable(reasonToWait);
    }

    /**
     * Waits for peers. Returns early if the node stops or the thread is interrupted.
     *
     * @throws InvalidGossipPropertyException if another node is required and none was found
     */
    @Override
    public void run(ApplicationArguments arguments) {
        isWaiting = true;
        node.runningNode().ifPresent(this::awaitPeers);
        node.runningNode().ifPresent(this::awaitGate);
        isWaiting = false;
        isOver = true;
    }

    /** Returns whether the start of the application is waiting for other nodes now. */
    public boolean isWaiting() {
        return isWaiting;
    }

    /** Returns whether the startup wait for other nodes has finished. */
    public boolean isOver() {
        return isOver;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    private void awaitPeers(Node running) {
        Duration timeout = settings.waitingTime();

        CompletableFuture<Void> firstPeer = running.firstPeer();
        while (canWait(running)) {
            boolean hasFoundPeer = firstPeer.isDone();
            if (hasFoundPeer && peers(running).stream().allMatch(Member::isVisible)) {
                return;
            }
            if (node.timeSinceStart().compareTo(timeout) >= 0) {
                timedOut(running, hasFoundPeer);
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void awaitGate(Node running) {
        boolean isAutomatic =
                settings.timeout() == null && !running.self().address().isLoopback();
        JoinGate gate = new JoinGate(isAutomatic, node.timeSinceStart());
        JoinGateInputs facts = new JoinGateInputs(running, readySeeds, hasFallback);
        Set<Reason> logged = EnumSet.noneOf(Reason.class);
        while (canWait(running)) {
            List<?> seen = progress(running);
            Optional<Reason> reason = gate.reasonToWait(facts, node.timeSinceStart());
            reasonToWait = reason.map(it -> explain(it, running)).orElse(null);
            if (reason.isEmpty()) {
                if (!logged.isEmpty()) {
                    log.info(
                            "This application no longer waits for other nodes. It knows {} of them.",
                            peers(running).size());
                }
                return;
            }

            Duration recheck = node.timeSinceStart().plus(RECHECK);
            do {
                LockSupport.parkNanos(POLL_NANOS);
            } while (canWait(running)
                    && seen.equals(progress(running))
                    && node.timeSinceStart().compareTo(recheck) < 0);
            // Even a normal join has to wait briefly, so warn only if it has made no progress.
            boolean isStuck = node.timeSinceStart().compareTo(recheck) >= 0;
            if (isStuck && node.timeSinceStart().compareTo(QUIET_TIME) >= 0 && logged.add(reason.get())) {
                log.warn("{}", reasonToWait);
            }
        }
    }

    /**
     * Returns a snapshot of the join's progress, such as the number of known members. It is only
     * compared with an earlier snapshot to detect a change.
     */
    private static List<?> progress(Node running) {
        return List.of(
                running.members().size(),
                running.diagnostics().joinStatus(),
                running.diagnostics().reachedBy().size());
    }

    private static boolean canWait(Node running) {
        return running.isRunning() && !Thread.currentThread().isInterrupted();
    }

    private String explain(Reason reason, Node running) {
        String clear = "To become ready anyway, clear gossip.discovery.join.ready-seeds.";
        String cause = switch (reason) {
            case READY_NODES_NOT_JOINED ->
                "it has joined none of the ready nodes at %s, so they could not call it. Check that they run gossip, that it has their key and cluster name, and that no firewall or NetworkPolicy blocks port %d for UDP or TCP. %s"
                        .formatted(readySeeds, running.self().address().port(), clear);
            case NO_DNS ->
                "none of its seeds has an address, so it cannot tell whether other nodes are ready. Check gossip.discovery.seeds and DNS. "
                        + clear;
            case READY_NODES_UNCERTAIN ->
                "a seed is silent or rejects it, and the answer of DNS that no node is ready may be stale. It waits up to %d s. %s"
                        .formatted(JoinGate.STALE_DNS.toSeconds(), clear);
            case UNREACHABLE ->
                "the other nodes cannot reach it at %s. Behind NAT, set gossip.discovery.advertise.address and port. Otherwise, open that port for UDP and TCP. To become ready anyway, set gossip.discovery.join.timeout."
                        .formatted(running.self().address());
            case SEEDS_SILENT ->
                "it has found no other node, and a seed is unknown, silent or rejects it. It waits up to %d s. To change that, set gossip.discovery.join.timeout."
                        .formatted(JoinGate.SEED_WAIT.toSeconds());
        };
        List<String> seeds = running.diagnostics().explainSeeds();
        return "This application is not ready, because "
                + cause
                + (seeds.isEmpty() ? "" : " Tried: " + String.join(", ", seeds));
    }

    private static List<Member> peers(Node running) {
        return running.members().stream()
                .filter(member -> member.status().isLive())
                .filter(member -> !member.id().equals(running.self()))
                .toList();
    }

    private void timedOut(Node running, boolean hasFoundPeer) {
        long millis = settings.waitingTime().toMillis();
        if (settings.required() && !hasFoundPeer) {
            throw new InvalidGossipPropertyException(
                    "gossip.discovery.join.required",
                    "is true, but this node found no other node of cluster '"
                            + node.cluster()
                            + "' within "
                            + millis
                            + " ms. Seeds: "
                            + String.join(", ", running.diagnostics().explainSeeds()),
                    "Start one of these seeds, or correct gossip.discovery.seeds. All nodes need the"
                            + " same gossip.discovery.cluster, and their ports must be open for UDP"
                            + " and TCP. If other nodes start later, increase"
                            + " gossip.discovery.join.timeout.");
        }
        if (millis > 0) {
            log.info(
                    "{} within {} ms (gossip.discovery.join.timeout). The application continues.",
                    hasFoundPeer ? "Did not find the services of all nodes" : "Found no other node",
                    millis);
        }
    }
}
