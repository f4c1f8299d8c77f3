package io.gossipdiscovery.bridge.internal.readiness;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.registry.ClusterRegistrations;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.Subscription;

import org.slf4j.Logger;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

/**
 * Tracks whether a starting bridge knows enough of the cluster to serve its list of services, by
 * the rules in {@link Readiness}. Once the bridge is ready, it stays ready. Thread-safe.
 */
public final class ReadinessTracker {
    /**
     * The name of the cluster query with which a starting bridge checks that it knows all Eureka
     * registrations. The query carries a hash of those registrations, and another bridge answers
     * YES if it is ready and has the same hash.
     */
    private static final String QUERY = "gossip.bridge.ready";

    private static final byte[] YES = {1};
    private static final byte[] NO = {0};

    /**
     * The initial delay before this bridge sends the readiness {@link #QUERY} to the other bridges.
     * The delay doubles with each attempt, up to {@link #MAX_WAIT_MILLIS}.
     */
    private static final long MIN_WAIT_MILLIS = 50;

    private static final long MAX_WAIT_MILLIS = 2000;

    /**
     * How long to wait for the remaining members after finding the first peer. That peer may be a
     * seed that has just restarted, and knows no services until the other nodes reconnect to it.
     */
    public static final long REUNION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger log = BackgroundLog.getLogger(ReadinessTracker.class);

    private final BridgeContext context;
    private final RunningNode node;
    private final long startNanos = System.nanoTime();
    private volatile boolean knowsClients;
    private volatile boolean isReady;
    private volatile long aloneNanos = startNanos - REUNION_NANOS;

    public ReadinessTracker(BridgeContext context) {
        this.context = context;
        node = context.node();
        context.loop().execute(this::look);
    }

    /** Updates the readiness periodically, even while no client sends a request. */
    private void look() {
        if (!isReady()) {
            context.loop().schedule(this::look, MIN_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    public boolean isReady() {
        if (!isReady && facts().isReady(age())) {
            isReady = true;
        }
        return isReady;
    }

    /**
     * Throws a {@link HttpStatusException} that says how long to wait, unless the bridge is ready.
     */
    public void checkReady() {
        if (!isReady()) {
            throw new HttpStatusException(503, facts().explain(age()));
        }
    }

    /**
     * Records that the registrations copied from an existing Eureka server have reached the
     * catalog.
     */
    public void copied() {
        knowsClients = true;
    }

    /**
     * Starts asking other bridges whether they have the same Eureka registrations as this bridge.
     * The query is repeated until this bridge is ready. Also registers the handler that answers
     * this query when other bridges ask it.
     */
    public Subscription compareWithOtherBridges() {
        askLater(MIN_WAIT_MILLIS);
        return node.messaging()
                .respond(QUERY, hash -> isReady() && Arrays.equals(hash, hash()) ? YES : NO);
    }

    private void askLater(long millis) {
        context.loop().schedule(() -> query(millis), millis, TimeUnit.MILLISECONDS);
    }

    private void query(long waitedMillis) {
        if (isReady()) {
            log.info("The bridge is ready, and lists the services");
        } else if (node.diagnostics().joinStatus().isJoining()) {
            askLater(MIN_WAIT_MILLIS);
        } else {
            askLater(Math.min(MAX_WAIT_MILLIS, 2 * waitedMillis));
            try {
                node.messaging()
                        .query(
                                QUERY,
                                hash(),
                                member -> !member.id().equals(node.self()),
                                (from, answer) -> answered(answer),
                                Duration.ofMillis(MAX_WAIT_MILLIS));
            } catch (IllegalStateException e) {
                // The node is closed or has too many pending queries. The next attempt is already
                // scheduled.
            }
        }
    }

    private void answered(byte[] answer) {
        if (Arrays.equals(answer, YES)) {
            knowsClients = true;
        }
    }

    /**
     * Returns a hash of the Eureka registrations in the catalog. A new bridge compares this hash
     * with those of ready bridges to find out whether it knows all registrations. The hash also
     * covers registrations whose bridge has stopped, because the new bridge must learn of those
     * too.
     */
    private byte[] hash() {
        long sum = 0;
        for (CatalogEntry entry : ClusterRegistrations.clients(node.catalog())) {
            Instance.Key key = entry.instance().key();
            CRC32 crc = new CRC32();
            crc.update(key.toString().getBytes(StandardCharsets.UTF_8));
            sum += crc.getValue();
        }
        return ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private Readiness facts() {
        // Read the status before the members. In the opposite order, the join could finish in
        // between, and an incomplete member list would be taken as complete.
        JoinStatus join = node.diagnostics().joinStatus();
        List<Member> live = node.members().stream().filter(it -> it.status().isLive()).toList();
        if (live.size() == 1 && !join.isJoining() && !join.isWholeCluster()) {
            aloneNanos = System.nanoTime();
        }
        boolean lacksPeers = System.nanoTime() - aloneNanos < REUNION_NANOS;
        boolean servesEureka = context.config().ports().containsKey(Api.EUREKA);
        return new Readiness(
                join.isJoining(),
                lacksPeers,
                !live.stream().allMatch(Member::isVisible),
                servesEureka,
                knowsClients,
                node.catalog().services().isEmpty());
    }
}
