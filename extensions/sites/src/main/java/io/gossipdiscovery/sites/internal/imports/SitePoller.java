package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.bridge.internal.runtime.DnsCache;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.LinkCipher;
import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkCounters.Count;
import io.gossipdiscovery.sites.internal.link.LinkKeys;
import io.gossipdiscovery.sites.internal.link.LinkNetwork;
import io.gossipdiscovery.sites.internal.link.LinkNetwork.Connection;
import io.gossipdiscovery.sites.internal.link.LinkNetwork.Target;
import io.gossipdiscovery.sites.internal.link.PollFailure;
import io.gossipdiscovery.sites.internal.link.PollRequest;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Long-polls one remote site for its instances. Used on the event loop.
 *
 * <p>If a poll fails or its response is overdue, another poll goes to the site's next address on a
 * new connection. The overdue poll stays open, and the first valid response cancels all other
 * polls. This way, the link does not have to wait for a dead connection to time out, or for TCP to
 * retry a connection attempt.
 *
 * <p>A response may say that the remote node cannot reach most instances of its own site. Such a
 * response is set aside while the next address is polled. It is used only if no better response
 * arrives soon.
 */
final class SitePoller {
    /**
     * How long to wait for a response before starting another poll. For a long poll, the wait is
     * extended by the time that the server may hold the request, plus two round trips.
     */
    private static final long LATE_MILLIS = 250;

    /** Minimum time between two connections to one address, while no poll succeeds. */
    private static final long RETRY_MILLIS = 500;

    /** Minimum time between two lookups of a name. */
    private static final Duration LOOK_UP_INTERVAL = Duration.ofSeconds(1);

    /** Maximum number of IP addresses that are used for one host name. */
    private static final int MAX_ADDRESSES = 16;

    /**
     * Minimum time between two connections to a remote link node that accepts connections but
     * responds slowly.
     */
    private static final long SLOW_RETRY_MILLIS = 2000;

    /**
     * The number of unanswered polls after which a remote link node counts as slow. It is then
     * polled less often, to avoid adding to its load.
     */
    private static final int SLOW_AFTER_POLLS = 3;

    /**
     * How long to ignore responses in which a remote link node says that it cannot reach most
     * instances of its own site. This leaves time to poll the site's other link nodes, which may
     * have a more complete list.
     */
    private static final long MINORITY_MILLIS = 400;

    /**
     * Minimum time between the starts of two polls. It is also the retry interval while a DNS
     * lookup is pending.
     */
    private static final long MIN_GAP_MILLIS = 20;

    /** Maximum number of open polls. At the limit, the oldest is closed. */
    private static final int MAX_OPEN = 16;

    /** Receives the results of polls. */
    interface Listener {
        /**
         * Called with a valid response and the site's complete, updated instances. Returns the time
         * to wait before the next poll.
         */
        Duration answered(PollResponse answer, InstanceBatches groups, Duration roundTrip);

        void failed(PollFailure failure);
    }

    private final LinkContext context;
    private final LinkKeys keys;
    private final List<String> services;

    private final Listener listener;
    private final DnsCache names;
    private final long session;
    private final List<Connection> open = new ArrayList<>();

    /**
     * The time of the latest connection attempt to each address. The map is cleared after each
     * valid response.
     */
    private final Map<Target, Long> triedMillis = new HashMap<>();

    private InstanceBatches groups = InstanceBatches.EMPTY;
    private long number;
    private long answeredNumber;
    private long roundTripMillis;

    /**
     * The time at which the remote link nodes began to report that they cannot reach most of their
     * site's instances ({@link PollResponse#isInMinority}). Null if the latest response contained
     * no such report.
     */
    private @Nullable Long minoritySinceMillis;

    private @Nullable Target last;
    private @Nullable Subscription timer;

    /** The connection that delivered the last valid response, which is kept for the next poll. */
    private @Nullable Connection kept;

    SitePoller(LinkContext context, LinkKeys keys, List<String> services, Listener listener) {

        this.context = context;
        this.keys = keys;
        this.services = services;
        session = context.random().nextLong();
        this.listener = listener;
        names = new DnsCache(context.network(), LOOK_UP_INTERVAL);
    }

    /** Starts polling if necessary, and times out the polls that make no progress. */
    void tick(long nowNanos) {
        List.copyOf(open).forEach(it -> it.checkTimeout(nowNanos));
        // Start polling if nothing is scheduled. That is the case on the first tick, and after an
        // OutOfMemoryError has interrupted the polling loop.
        if (timer == null) {
            pollNextAddress();
        }
    }

    void stop() {
        closeOpen();
        if (timer != null) {
            timer.close();
        }
        if (kept != null) {
            kept.close();
        }
    }

    private void closeOpen() {
        open.forEach(Connection::close);
        open.clear();
    }

    /** Schedules a task in place of the one that is currently scheduled. */
    private void after(long millis, Runnable task) {
        if (timer != null) {
            timer.close();
        }
        timer = context.scheduler().schedule(millis, () -> {
            timer = null;
            task.run();
        });
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(context.scheduler().nanoTime());
    }

    private void pollNextAddress() {
        List<Target> all = targets();
        triedMillis.keySet().retainAll(all);
        if (hasUnknownHost()) {
            listener.failed(PollFailure.UNKNOWN_HOST);
        }
        if (all.isEmpty()) {
            after(hasUnknownHost() ? RETRY_MILLIS : MIN_GAP_MILLIS, this::pollNextAddress);
            return;
        }
        Target target = all.get(last == null ? 0 : (all.indexOf(last) + 1) % all.size());
        long now = nowMillis();
        long gap = all.stream().allMatch(this::isSlow) ? SLOW_RETRY_MILLIS : RETRY_MILLIS;
        long wait = triedMillis.getOrDefault(target, now - gap) + gap - now;
        if (wait > 0) {
            after(Math.min(wait, RETRY_MILLIS), this::pollNextAddress);
        } else {
            triedMillis.put(target, now);
            poll(context.network().connection(keys.link().site(), target), false);
        }
    }

    /** Returns the known addresses of the other site, in an order that does not depend on DNS. */
    private List<Target> targets() {
        long now = context.scheduler().nanoTime();
        List<Target> all = new ArrayList<>();
        for (URI url : keys.link().urls()) {
            names.get(Target.hostOf(url), keys.link().site(), now).stream()
                    .sorted(Comparator.comparing(InetAddress::getAddress, Arrays::compare))
                    .limit(MAX_ADDRESSES)
                    .forEach(it -> all.add(Target.of(url, it)));
        }
        return all.stream().distinct().toList();
    }

    private boolean hasUnknownHost() {
        return keys.link().urls().stream().map(Target::hostOf).anyMatch(names::hasFailed);
    }

    private boolean isSlow(Target target) {
        return number - answeredNumber >= SLOW_AFTER_POLLS
                && open.stream().anyMatch(it -> it.target().equals(target) && it.isReady());
    }

    private void pollAgain(Connection connection, boolean mayWait) {
        kept = null;
        if (!targets().contains(connection.target())) {
            // The host name now resolves to other addresses, so stop using this one even if it
            // still answers.
            connection.close();
            pollNextAddress();
        } else if (connection.isReady()) {
            poll(connection, mayWait);
        } else {
            connection.close();
            poll(context.network().connection(keys.link().site(), connection.target()), mayWait);
        }
    }

    private void poll(Connection connection, boolean mayWait) {
        long wait = mayWait ? PollRequest.WAIT.toMillis() + 2 * roundTripMillis : 0;
        after(wait + LATE_MILLIS, this::pollNextAddress);
        if (open.size() == MAX_OPEN) {
            open.remove(0).close();
        }
        open.add(connection);
        last = connection.target();
        PollRequest poll = new PollRequest(
                context.config().name(),
                keys.link().site(),
                session,
                ++number,
                mayWait,
                services,
                groups.hash(),
                groups.shortHashes());

        connection.send(keys.ciphers().ownPolls().encrypt(poll.write()), new Attempt(connection, poll, groups));
    }

    /**
     * A poll in progress. It remembers the instances that were known when it was sent, because the
     * response contains only the differences from them.
     */
    private final class Attempt implements LinkNetwork.Listener {
        private final Connection connection;
        private final PollRequest poll;
        private final InstanceBatches base;
        private final long startMillis = nowMillis();

        Attempt(Connection connection, PollRequest poll, InstanceBatches base) {
            this.connection = connection;
            this.poll = poll;
            this.base = base;
        }

        @Override
        public void progressed() {
            // A large response is arriving on this connection, so cancel the other polls. They
            // would download the same data and compete for bandwidth.
            open.remove(connection);
            closeOpen();
            open.add(connection);
            after(SLOW_RETRY_MILLIS, SitePoller.this::pollNextAddress);
        }

        @Override
        public void failed(PollFailure failure) {
            boolean isNewest = poll.number() == number;
            open.remove(connection);
            connection.close();
            context.counters().add(Count.POLLS_FAILED);
            listener.failed(failure);
            if (isNewest) {
                after(0, SitePoller.this::pollNextAddress);
            }
        }

        @Override
        public void answered(int status, byte[] body, Duration time) {
            if (status != 200 || !LinkCipher.isMessage(body)) {
                failed(PollFailure.of(status, body));
                return;
            }
            try {
                PollResponse answer = read(body);
                if (isBestAvailable(answer)) {
                    take(answer);
                    accept(answer, time);
                } else {
                    failed(PollFailure.NOT_READY);
                }
            } catch (PollFailure.Found e) {
                context.counters().add(Count.ANSWERS_INVALID);
                failed(e.failure());
            }
        }

        private PollResponse read(byte[] body) throws PollFailure.Found {
            try {
                PollResponse answer =
                        PollResponse.read(keys.ciphers().theirAnswers().decrypt(body));
                if (answer.session() != session || answer.number() != poll.number()) {
                    throw new PollFailure.Found(PollFailure.REPLAYED);
                }
                return answer;
            } catch (IllegalArgumentException e) {
                throw new PollFailure.Found(PollFailure.DAMAGED);
            }
        }

        private boolean isBestAvailable(PollResponse answer) {
            if (!answer.isInMinority()) {
                minoritySinceMillis = null;
                return true;
            }
            if (minoritySinceMillis == null) {
                minoritySinceMillis = nowMillis();
            }
            return nowMillis() - minoritySinceMillis >= MINORITY_MILLIS;
        }

        /**
         * Applies the changes in a response to the local copy of the remote site's instances. Then
         * verifies that copy against the hash in the response.
         *
         * <p>The verification can fail in the rare case that the remote site has overlooked a
         * change because of a hash collision. The poll then fails, and the next response contains
         * all instances.
         */
        private void take(PollResponse answer) throws PollFailure.Found {
            try {
                groups = base.with(answer.groups());
            } catch (IllegalArgumentException e) {
                throw new PollFailure.Found(PollFailure.DAMAGED);
            }
            if (!groups.hash().equals(answer.hash())) {
                throw new PollFailure.Found(PollFailure.DISAGREES);
            }
        }

        private void accept(PollResponse answer, Duration time) {
            open.remove(connection);
            closeOpen();
            triedMillis.clear();
            answeredNumber = number;
            kept = connection;
            last = connection.target();
            long millis = Math.max(0, time.toMillis() - answer.waitedMillis());
            roundTripMillis = Math.min(millis, LATE_MILLIS);
            context.counters().add(Count.POLLS_ANSWERED);
            long pause =
                    listener.answered(answer, groups, Duration.ofMillis(millis)).toMillis();
            if (answer.isInMinority()) {
                connection.close();
                after(Math.max(pause, RETRY_MILLIS), SitePoller.this::pollNextAddress);
            } else {
                after(
                        Math.max(pause, startMillis + MIN_GAP_MILLIS - nowMillis()),
                        () -> pollAgain(connection, pause < LATE_MILLIS));
            }
        }
    }
}
