package io.gossipdiscovery.sites.internal.exports;

import io.gossipdiscovery.bridge.internal.access.TlsFiles;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.LinkCipher;
import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkCounters.Count;
import io.gossipdiscovery.sites.internal.link.LinkKeys;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import io.gossipdiscovery.sites.internal.link.PollRequest;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Handles the HTTP requests (polls) with which other sites fetch this site's instances. The request
 * path is ignored. Used on the event loop.
 */
public final class Exporter implements RequestHandler {
    /**
     * Maximum number of polling sessions remembered for one remote site. At the limit, the least
     * recently used one is dropped.
     */
    private static final int MAX_SESSIONS = 256;

    /**
     * Maximum number of pending long polls from one remote site. At the limit, the oldest is
     * answered immediately.
     */
    private static final int MAX_WAITING = 32;

    private final LinkContext context;
    private final List<Peer> peers;
    private ExportedServices exports;
    private final ExportReadiness readiness;

    private static final class Peer {
        final LinkKeys keys;
        final Map<Long, Session> sessions = new LruMap<>(MAX_SESSIONS);
        final Set<Open> waiting = new LinkedHashSet<>();

        Peer(LinkKeys keys) {
            this.keys = keys;
        }
    }

    /** The state that this exporter keeps for one remote node that polls it. */
    private static final class Session {
        long number = Long.MIN_VALUE;

        /**
         * Records that the remote node's instance list was found to be empty or equal to this
         * node's. A node that has only just become ready checks this before it answers, because its
         * own list may be incomplete. The value is the time at which this node became ready ({@link
         * ExportReadiness#period}), so that the check is repeated if it becomes ready anew, for
         * example after a partition.
         */
        OptionalLong agreedIn = OptionalLong.empty();
    }

    /** A poll that has no answer yet. */
    private record Open(Peer peer, PollRequest poll, long sinceNanos, CompletableFuture<Response> answer) {
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return answer.hashCode();
        }
    }

    public Exporter(LinkContext context, List<LinkKeys> keys) {
        this.context = context;
        peers = keys.stream().map(Peer::new).toList();
        exports = new ExportedServices(context.config(), context.weight().percent());
        readiness = new ExportReadiness(
                context.node(),
                context.config().links().stream()
                        .flatMap(it -> it.exports().stream())
                        .toList());
    }

    /**
     * Runs the periodic checks. The first determines whether this node knows enough of its cluster
     * to export instances. The second publishes any change to this site's weight, which scales the
     * failover traffic that other sites send here.
     */
    public void tick(long nowNanos) {
        readiness.isReady(nowNanos);
        int weight = context.weight().percent();
        if (weight != exports.weight()) {
            exports = new ExportedServices(context.config(), weight);
            catalogChanged();
        }
    }

    /** Answers the pending long polls whose requested services have changed. */
    public void catalogChanged() {
        for (Peer peer : peers) {
            List.copyOf(peer.waiting).forEach(open -> answer(open, false));
        }
    }

    @Override
    public CompletableFuture<Response> handle(Request request) {
        if (request.method().equals("GET")) { // Load balancers use GET as a health check.
            checkReady(context.scheduler().nanoTime());
            return CompletableFuture.completedFuture(Response.text(200, "Ready."));
        }
        if (!request.method().equals("POST")) {
            throw new HttpStatusException(405, "This port serves only GET and POST.");
        }
        Open open = open(request.body());
        String site = open.peer.keys.link().site();
        if (context.config().tls().isPresent() && !TlsFiles.peerHasName(request.connection(), site)) {
            context.counters().add(Count.REQUESTS_DENIED);
            throw PollFailure.OTHER_CERTIFICATE.refusal();
        }
        CompletableFuture<Response> answer = poll(open);
        request.identifyTenant("link-" + site);
        return answer;
    }

    /**
     * Answers an encrypted poll, either immediately or when a requested service changes or the wait
     * time elapses.
     *
     * @throws HttpStatusException if the poll is rejected
     */
    public CompletableFuture<Response> poll(byte[] message) {
        return poll(open(message));
    }

    private CompletableFuture<Response> poll(Open open) {
        admit(open);
        answer(open, !open.poll.mayWait());
        if (!open.answer.isDone()) {
            keep(open);
        }
        return open.answer;
    }

    private Open open(byte[] message) {
        PollFailure failure = PollFailure.OTHER_KEY;
        try {
            LinkCipher.checkHead(message);
            for (Peer peer : peers) {
                LinkCipher cipher = peer.keys.ciphers().theirPolls();
                if (cipher.knowsSecretOf(message)) {
                    try {
                        PollRequest poll = PollRequest.read(cipher.decrypt(message));
                        return new Open(peer, poll, context.scheduler().nanoTime(), new CompletableFuture<>());
                    } catch (PollFailure.Found e) {
                        // This link could not decrypt or read the request, but another link may be
                        // able to. Two links can have the same key while key files are being
                        // changed.
                        failure = e.failure();
                    }
                }
            }
        } catch (PollFailure.Found e) {
            failure = e.failure();
        } catch (IllegalArgumentException e) {
            failure = PollFailure.DAMAGED;
        }
        context.counters().add(Count.REQUESTS_DENIED);
        throw failure.refusal();
    }

    /**
     * Rejects a poll if it is a replay, or if this node's list of instances may be incomplete, for
     * example just after it has joined. An incomplete response would make the importing site remove
     * instances that are still running.
     */
    private void admit(Open open) {
        Map<Long, Session> sessions = open.peer.sessions;
        Session session = sessions.computeIfAbsent(open.poll.session(), any -> new Session());
        if (open.poll.number() <= session.number) {
            context.counters().add(Count.REQUESTS_REPLAYED);
            throw PollFailure.REPLAYED.refusal();
        }
        session.number = open.poll.number();
        checkReady(open.sinceNanos);
        OptionalLong period = OptionalLong.of(readiness.period());
        if (readiness.isNew(open.sinceNanos) && !session.agreedIn.equals(period)) {
            InstanceBatches.Hash hash = open.poll.hash();
            if (!hash.equals(InstanceBatches.EMPTY.hash())
                    && !hash.equals(export(open).groups().hash())) {
                throw PollFailure.NOT_READY.refusal();
            }
            session.agreedIn = period;
        }
    }

    private void checkReady(long nowNanos) {
        if (!readiness.isReady(nowNanos)) {
            throw PollFailure.NOT_READY.refusal();
        }
    }

    private void keep(Open open) {
        Set<Open> waiting = open.peer.waiting;
        if (waiting.size() == MAX_WAITING) {
            answer(waiting.iterator().next(), true);
        }
        waiting.add(open);
        Subscription timer = context.scheduler().schedule(PollRequest.WAIT.toMillis(), () -> answer(open, true));
        open.answer.whenComplete((response, error) -> {
            waiting.remove(open);
            timer.close();
        });
    }

    private ExportedServices.Export export(Open open) {
        return exports.of(context.node().catalog(), open.peer.keys.link(), open.poll.services());
    }

    /** Answers a waiting poll if its wait time is over or the importer's data is out of date. */
    private void answer(Open open, boolean isDue) {
        try {
            long now = context.scheduler().nanoTime();
            // Collect the instances before checking readiness. In the opposite order, the node
            // could lose its peers right after the check, and export an incomplete list.
            ExportedServices.Export export = export(open);
            checkReady(now);
            if (readiness.period() - open.sinceNanos > 0) {
                // The node has rejoined its cluster while the poll was waiting, and may not know
                // all instances yet. Refuse the poll, so that the other site sends a new one.
                throw PollFailure.NOT_READY.refusal();
            }
            if (isDue || !export.groups().hash().equals(open.poll.hash())) {
                PollResponse answer = new PollResponse(
                        open.poll.session(),
                        open.poll.number(),
                        (int) TimeUnit.NANOSECONDS.toMillis(now - open.sinceNanos),
                        readiness.isNew(now),
                        readiness.isInMinority(export),
                        export.notExported(),
                        export.tooLarge(),
                        export.groups().hash(),
                        export.groups().missingIn(open.poll));
                byte[] body = open.peer.keys.ciphers().ownAnswers().encrypt(answer.write());
                context.counters().add(Count.REQUESTS_ANSWERED);
                open.answer.complete(Response.ok("application/octet-stream", body));
            }
        } catch (RuntimeException e) {
            open.answer.completeExceptionally(e);
        }
    }
}
