package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.internal.balancer.CallerEvent.Kind;
import io.gossipdiscovery.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Failover;
import io.gossipdiscovery.routing.Priority;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/**
 * A client-side load balancer for one service, which chooses the instance for each call based on
 * the outcomes of earlier calls.
 *
 * <p>A pick has three steps.
 *
 * <ol>
 *   <li>Instances to which the caller cannot connect are <em>ejected</em>, unless there is no
 *       other.
 *   <li>The first {@link Priority} gets the call. If most calls to its instances fail, the next one
 *       does, provided that it does better. One call in 200 tests whether the first has recovered,
 *       and then the calls return over 20 seconds. Calls leave a preferred zone in the same way,
 *       but only as far as the other zones have spare capacity.
 *   <li>Within the priority, the rule is round robin. A call is redirected only if the chosen
 *       instance performs measurably worse or has a backlog, and only to a sibling that has spare
 *       capacity and does not answer suspiciously fast.
 * </ol>
 *
 * <p>The cost of a pick does not depend on the number of instances while the first priority is
 * healthy. This class does no I/O, and has no clock or thread: each {@code nowNanos} is the current
 * time on one monotonic clock, such as {@link System#nanoTime}. Thread-safe.
 *
 * @param <T> the type in which the HTTP or RPC client describes an instance
 */
public final class Caller<T> {
    /**
     * The default for the maximum time that an instance stays ejected (excluded from load
     * balancing) after a connection failure.
     */
    public static final Duration DEFAULT_EJECTION_TIME = Duration.ofMinutes(5);

    /**
     * The amount by which {@link #levelFraction} advances with each call, modulo 1. Steps of the
     * golden ratio cover the range from 0 to 1 more evenly than random numbers, so even a few calls
     * are split in the intended proportions.
     */
    private static final double GOLDEN_STEP = (Math.sqrt(5) - 1) / 2;

    /**
     * A failover counts as finished once no call has gone to a {@link Priority#STANDBY} instance or
     * to another site for this long.
     */
    private static final long FAILOVER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long IN_USE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** After this time without a call, the statistics are too old to be shown. */
    private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /**
     * When an instance is found to be unreachable, the connections to this many other instances are
     * checked, because they may be unreachable too.
     */
    private static final int CHECKED_SIBLINGS = 2;

    /**
     * Maximum number of {@link InstanceRecord}s for instances that the application called although
     * they were not passed to {@link #update}. At the limit, all such records are discarded.
     */
    private static final int MAX_UNLISTED = 4096;

    /**
     * Maximum number of events that wait for {@link #takeEvents}. Events beyond the limit are
     * dropped.
     */
    private static final int MAX_EVENTS = 256;

    private final Function<T, Target> targetOf;
    private final DoubleSupplier random;
    private final boolean handsOver;
    private final EjectionTracker ejections;
    private final RecoveryTrials trials;
    private final Map<Target, InstanceRecord> records = new HashMap<>();
    private final Map<List<String>, SiblingBaseline> groups = new HashMap<>();
    private final Map<T, Member<T>> membersByInstance = new IdentityHashMap<>();
    private final Map<Offer, Offered<T>> offers = new EnumMap<>(Offer.class);
    private final List<CallerEvent> events = new ArrayList<>();
    private final DecayingCounter startedCalls = new DecayingCounter();
    private final RecentCalls recentCalls = new RecentCalls();

    private List<Candidate<T>> candidates = List.of();
    private List<Member<T>> members = List.of();
    private long offersVersion;

    /**
     * A number in [0, 1) that selects the priority level of a call when the traffic is split among
     * several levels.
     */
    private double levelFraction;

    /**
     * The list from which {@link #choose} should deliberately pick a failing instance, to test
     * whether that instance has recovered. Set by {@link #isEnough} when it accepts a list only for
     * such a test. Null if there is no such list.
     */
    private @Nullable List<T> acceptedForTrial;

    private volatile @Nullable Long lastCallNanos;
    private @Nullable Long lastStandbyCallNanos;
    private boolean hasLeftSite;

    /**
     * Whether the application's routing rules prevented the latest call from failing over to
     * another site.
     */
    private boolean isKeptInSite;

    /**
     * A cached result of {@link #offer}. It also holds the instances grouped by priority level, so
     * that they need not be grouped again if the application's routing rules leave the list
     * unchanged.
     */
    private record Offered<T>(List<T> instances, List<PriorityLevel<T>> levels) {}

    /**
     * Creates a caller that knows no instance yet.
     *
     * @param targetOf returns the address of an instance. It must be quick, and must not block
     * @param random returns numbers from 0 to below 1, such as {@code Math::random}
     * @param ejectionTime the maximum time for which an instance is ejected (taken out of load
     *     balancing) after a failed connection. Zero disables ejection
     * @param handsOver whether a call may be redirected from a slow or failing instance to a better
     *     one of the same priority; false for strict round robin
     * @throws IllegalArgumentException if the time is negative
     */
    public Caller(
            Function<T, Target> targetOf,
            DoubleSupplier random,
            Duration ejectionTime,
            boolean handsOver) {
        if (ejectionTime.isNegative()) {
            throw new IllegalArgumentException("ejection-time is negative: " + ejectionTime);
        }
        this.targetOf = targetOf;
        this.random = random;
        this.handsOver = handsOver;
        this.ejections = new EjectionTracker(TimeUnit.NANOSECONDS.convert(ejectionTime));
        this.trials = new RecoveryTrials(random);
    }

    /**
     * Creates a caller with the default settings.
     *
     * @param targetOf returns the address of an instance. It must be quick, and must not block
     * @param random returns numbers from 0 (inclusive) to 1 (exclusive), such as {@code
     *     Math::random}
     */
    public static <T> Caller<T> create(Function<T, Target> targetOf, DoubleSupplier random) {
        return new Caller<>(targetOf, random, DEFAULT_EJECTION_TIME, true);
    }

    /**
     * Replaces the instances of the service. This costs nothing if the list is the same object as
     * the last time, so call it before each pick.
     */
    public synchronized void update(List<Candidate<T>> latest, long nowNanos) {
        if (latest == candidates) {
            return;
        }
        Map<Target, InstanceRecord> before = new HashMap<>(records);
        List<Member<T>> next = new ArrayList<>();
        records.clear();
        membersByInstance.clear();
        for (Candidate<T> candidate : latest) {
            InstanceRecord record =
                    records.computeIfAbsent(
                            targetOf.apply(candidate.instance()),
                            target -> carryOver(before, target, candidate, nowNanos));
            Member<T> member = new Member<>(candidate, record);
            next.add(member);
            membersByInstance.put(candidate.instance(), member);
        }
        before.values().forEach(gone -> forget(gone, nowNanos));
        groups.values()
                .retainAll(new HashSet<>(records.values().stream().map(it -> it.group).toList()));
        this.candidates = latest;
        this.members = next;
        isKeptInSite = false;
        offers.clear();
    }

    /**
     * Returns the call statistics for an instance in the updated list. The existing record is taken
     * out of {@code before} and reused if the same process still runs at the address. Otherwise, a
     * new one is created.
     */
    private InstanceRecord carryOver(
            Map<Target, InstanceRecord> before, Target target, Candidate<T> latest, long nowNanos) {
        InstanceRecord known = before.get(target);
        boolean isKnown =
                known != null
                        && known.candidate.process().equals(latest.process())
                        && known.group == groupOf(latest);
        InstanceRecord record = known != null && isKnown ? known : newRecord(target, latest);
        before.remove(target, record);
        boolean returns = !isKnown || latest.priority().compareTo(record.candidate.priority()) < 0;
        if (returns && isRecent(lastStandbyCallNanos, FAILOVER_PAUSE_NANOS, nowNanos)) {
            // This instance is new or has gained a higher priority, so it may take over the calls
            // that are currently failing over to standby instances or other sites. Raise its
            // traffic gradually, so that it does not get all those calls at once.
            record.health.restart(nowNanos);
        }
        record.candidate = latest;
        return record;
    }

    private InstanceRecord newRecord(Target target, Candidate<?> candidate) {
        InstanceRecord record = new InstanceRecord(target, candidate, groupOf(candidate));
        // Start the round robin at a random position, so that applications that start together do
        // not all call the same instance first.
        record.roundRobinCounter = (int) (random.getAsDouble() * Short.MAX_VALUE);
        return record;
    }

    private SiblingBaseline groupOf(Candidate<?> candidate) {
        return groups.computeIfAbsent(
                List.of(candidate.site(), candidate.apiVersion()), key -> new SiblingBaseline());
    }

    private void forget(InstanceRecord record, long nowNanos) {
        record.isGone = true;
        record.detector.leaveGroup();
        ejections.end(record, nowNanos);
    }

    /**
     * Chooses an instance, and starts a call to it.
     *
     * <p>A retry avoids the instances that were already tried, if possible. If one of them is in a
     * remote site, it avoids that whole site. A retry does not start a failover: it moves from a
     * local instance to a standby, such as an instance in another site, only if other calls are
     * already failing over.
     *
     * @param tried the instances to which earlier attempts of the same request went
     * @return the call, or empty if no instance is available, which is recorded as a failed call
     */
    public synchronized Optional<Call<T>> pick(Collection<Target> tried, long nowNanos) {
        Optional<T> chosen = choose(offer(Offer.ALL, nowNanos), tried, nowNanos);
        if (chosen.isEmpty()) {
            foundNoInstance(nowNanos);
        }
        return chosen.map(it -> start(it, nowNanos));
    }

    /**
     * Records a call that failed because no instance was available. {@link #pick} does this
     * automatically. Users of {@link #choose} must call this method themselves, because choosing an
     * instance does not always lead to a call.
     */
    public void foundNoInstance(long nowNanos) {
        recentCalls.add(true, nowNanos);
    }

    /**
     * Returns the instances to consider for a call. The application can filter them with its own
     * routing rules, for example by API version, and then pass the result to {@link #isEnough} and
     * {@link #choose}. The same list object is returned until its contents change.
     *
     * @param offer which instances to include, for example only the preferred ones
     */
    public synchronized List<T> offer(Offer offer, long nowNanos) {
        long version = ejections.version(nowNanos);
        if (version != offersVersion) {
            offers.clear();
            offersVersion = version;
        }
        Offered<T> offered = offers.get(offer);
        if (offered == null) {
            List<Member<T>> all = offer == Offer.ALL ? members : membersOf(offer);
            offered = new Offered<>(instancesOf(all), levelsOf(all));
            offers.put(offer, offered);
        }
        return offered.instances;
    }

    private List<Member<T>> membersOf(Offer offer) {
        List<Member<T>> offered = new ArrayList<>(select(offer, withoutEjected(members)));
        // If all instances of an API version were excluded as unreachable, add them back.
        // Otherwise, the application's routing rules might send the call to a different version.
        Set<String> versions = new HashSet<>(Set.of(""));
        offered.forEach(it -> versions.add(it.candidate().apiVersion()));
        select(offer, members).stream()
                .filter(it -> !versions.contains(it.candidate().apiVersion()))
                .forEach(offered::add);
        return offered;
    }

    private List<Member<T>> select(Offer offer, List<Member<T>> all) {
        return offer == Offer.PREFERRED ? PriorityLevel.preferred(all, Member::candidate) : all;
    }

    private static <T> List<Member<T>> withoutEjected(List<Member<T>> all) {
        List<Member<T>> rest = all.stream().filter(it -> it.record().ejection == null).toList();
        return rest.isEmpty() ? all : rest;
    }

    private static <T> List<PriorityLevel<T>> levelsOf(List<Member<T>> all) {
        return PriorityLevel.of(withoutEjected(all));
    }

    private static <T> List<T> instancesOf(List<Member<T>> all) {
        return all.stream().map(it -> it.candidate().instance()).toList();
    }

    /**
     * Returns whether a healthy instance is left after the application's routing rules have
     * filtered the result of {@link #offer}.
     *
     * <p>If the result is true, pass the same list object to {@link #choose}. Otherwise, call
     * {@code offer} again and ask for more instances, for example with {@link Offer#CONNECTABLE}
     * instead of {@link Offer#PREFERRED}. A list of failing instances is occasionally accepted to
     * test whether they have recovered.
     */
    public synchronized boolean isEnough(List<T> left, Collection<Target> tried, long nowNanos) {
        boolean hasFailing = false;
        for (T instance : left) {
            Member<T> member = memberOf(instance, nowNanos);
            boolean isInFailedSite =
                    !member.candidate().site().isEmpty() && hasTriedSite(member, tried);
            if (member.record().ejection == null && !isInFailedSite) {
                double health = member.record().health.at(nowNanos);
                if (health == 1) {
                    return true;
                }
                hasFailing |= health == 0;
            }
        }
        // Failing instances need an occasional trial call to show whether they have recovered. If a
        // trial is overdue, accept this list although it has no healthy instance. Rejecting
        // it would make the application choose from a longer list, from which it might never pick a
        // failing instance.
        if (hasFailing && tried.isEmpty() && trials.isOverdue()) {
            acceptedForTrial = left;
            return true;
        }
        return false;
    }

    private boolean hasTriedSite(Member<T> member, Collection<Target> tried) {
        return tried.stream()
                .map(records::get)
                .anyMatch(
                        it -> it != null && it.candidate.site().equals(member.candidate().site()));
    }

    /**
     * Chooses one of the given instances without starting a call.
     *
     * @param left the instances from an {@link #offer} that have passed the application's routing
     *     rules. An instance that is listed twice gets twice as many calls. An instance that was
     *     not passed to {@link #update} is treated as healthy
     * @param tried as for {@link #pick}
     * @return an element of {@code left}, or empty if that list is empty
     */
    public synchronized Optional<T> choose(List<T> left, Collection<Target> tried, long nowNanos) {
        if (left.isEmpty()) {
            return Optional.empty();
        }
        trials.countCall(nowNanos);
        levelFraction = (levelFraction + GOLDEN_STEP) % 1;
        List<PriorityLevel<T>> levels = withoutTriedSites(levelsOf(left, nowNanos), tried);
        Member<T> chosen = null;
        if (left == acceptedForTrial) {
            acceptedForTrial = null;
            List<Member<T>> all = levels.stream().flatMap(it -> it.members.stream()).toList();
            chosen = trials.startAmong(all, nowNanos);
        }
        if (chosen == null) {
            chosen = chooseAmong(levels, levelFraction, tried, nowNanos);
            isKeptInSite =
                    chosen.record().health.at(nowNanos) == 0
                            && levels.stream().allMatch(it -> it.site().isEmpty());
        }
        chosen.record().isPinned = left.size() == 1;
        return Optional.of(chosen.candidate().instance());
    }

    /**
     * Chooses the instance for a call. Each priority level gets a share of the traffic that depends
     * on the health of its instances. This method picks a level according to those shares, and then
     * an instance of that level. Occasionally, it returns a failing instance instead, to test
     * whether it has recovered.
     *
     * @param fraction a number from 0 to 1 that decides which level is picked
     */
    private Member<T> chooseAmong(
            List<PriorityLevel<T>> levels,
            double fraction,
            Collection<Target> tried,
            long nowNanos) {
        if (levels.size() == 1
                || levels.get(0).health(nowNanos) == 1
                        && levels.get(0).siteWeight() == SiteLink.FULL_WEIGHT) {
            return chooseIn(levels.get(0), tried, nowNanos);
        }
        double[] shares = TrafficSplit.of(levels, nowNanos);
        Member<T> trial = tried.isEmpty() ? trials.start(levels, shares, nowNanos) : null;
        if (trial != null) {
            return trial;
        }
        PriorityLevel<T> drawn = levels.get(TrafficSplit.draw(shares, fraction));
        PriorityLevel<T> substitute = TrafficSplit.substitute(levels, drawn, nowNanos);
        // Divert the call from its usual group of instances, for example to another zone, only if
        // the chosen instance has spare capacity. That instance may already be busy with its own
        // callers.
        PriorityLevel<T> own = drawn.isZone ? levels.get(0) : drawn;
        if (substitute != own) {
            Member<T> other = chooseIn(substitute, tried, nowNanos);
            if (other.record().limiter.canStandIn(nowNanos)) {
                return other;
            }
        }
        return chooseIn(own, tried, nowNanos);
    }

    private Member<T> chooseIn(PriorityLevel<T> level, Collection<Target> tried, long nowNanos) {
        if (!level.zones.isEmpty() && !level.zones.get(0).hasOnly(tried)) {
            return chooseAmong(level.zones, random.getAsDouble(), tried, nowNanos);
        }
        int position = level.nextRoundRobin(tried, random);
        return handsOver
                ? level.handOver(position, tried, random, nowNanos)
                : level.members.get(position);
    }

    private List<PriorityLevel<T>> levelsOf(List<T> left, long nowNanos) {
        if (ejections.version(nowNanos) == offersVersion) {
            for (Offered<T> offered : offers.values()) {
                if (offered.instances == left) {
                    return offered.levels;
                }
            }
        }
        List<Member<T>> all = new ArrayList<>(left.size());
        left.forEach(instance -> all.add(memberOf(instance, nowNanos)));
        return levelsOf(all);
    }

    /**
     * Steers a retry away from the remote sites in which the call has already failed, and returns
     * the priority levels that remain.
     *
     * <p>Returns all levels if none would remain that is better than {@link Priority#LAST_RESORT}.
     */
    private List<PriorityLevel<T>> withoutTriedSites(
            List<PriorityLevel<T>> levels, Collection<Target> tried) {
        if (tried.isEmpty()) {
            return levels;
        }
        List<PriorityLevel<T>> rest =
                levels.stream()
                        .filter(
                                it ->
                                        it.site().isEmpty()
                                                || !hasTriedSite(it.members.get(0), tried))
                        .toList();
        return rest.isEmpty() || rest.get(0).priority() == Priority.LAST_RESORT ? levels : rest;
    }

    /**
     * Returns the priority and call statistics of an instance. The lookup falls back from object
     * identity to host and port, because the application's routing rules may have wrapped the
     * instance. An unknown instance is added as healthy.
     */
    private Member<T> memberOf(T instance, long nowNanos) {
        Member<T> member = membersByInstance.get(instance);
        if (member != null) {
            return member;
        }
        Target target = targetOf.apply(instance);
        InstanceRecord record = records.get(target);
        if (record == null) {
            if (records.size() >= members.size() + MAX_UNLISTED) {
                update(new ArrayList<>(candidates), nowNanos);
            }
            Candidate<T> unlisted = Candidate.of(instance, Priority.HEALTHY);
            record = newRecord(target, unlisted);
            records.put(target, record);
        }
        return new Member<>(record.candidate.withInstance(instance), record);
    }

    /**
     * Records the start of a call to an instance, which need not have been chosen by this caller.
     */
    public synchronized Call<T> start(T instance, long nowNanos) {
        Member<T> member = memberOf(instance, nowNanos);
        Call<T> call = new Call<>(this, instance, member.record(), nowNanos);
        member.record().limiter.start(call);
        member.record().startedCalls.increment(nowNanos);
        startedCalls.increment(nowNanos);
        lastCallNanos = nowNanos;
        noteFailover(member, nowNanos);
        return call;
    }

    private void noteFailover(Member<T> called, long nowNanos) {
        String site = called.candidate().site();
        if (called.candidate().priority() == Priority.STANDBY || !site.isEmpty()) {
            lastStandbyCallNanos = nowNanos;
        }
        if (!site.isEmpty() && !hasLeftSite) {
            hasLeftSite = true;
            String text = failover(nowNanos).map(Failover::text).orElse("a call goes to " + site);
            addEvent(Kind.FAILOVER_STARTED, called.record(), text);
        } else if (hasLeftSite && !isRecent(lastStandbyCallNanos, FAILOVER_PAUSE_NANOS, nowNanos)) {
            hasLeftSite = false;
            addEvent(Kind.FAILOVER_ENDED, called.record(), "");
        }
    }

    synchronized void end(
            Call<T> call, Outcome reported, @Nullable ConnectionFailure failure, long nowNanos) {
        InstanceRecord record = call.record;
        if (call.hasEnded) {
            return;
        }
        call.hasEnded = true;
        // Do not count a timeout against the instance if the call was cancelled well before a
        // typical response would have arrived. The application may simply no longer need the
        // result.
        boolean isEarly =
                reported == Outcome.TIMEOUT
                        && failure == null
                        && record.group.isEarly(nowNanos - call.startNanos);
        Outcome outcome = isEarly ? Outcome.ABANDONED : reported;
        if (outcome != Outcome.ABANDONED) {
            recentCalls.add(outcome.isFault(), nowNanos);
        } else if (record.group.isHanging(nowNanos - call.startNanos)) {
            // A cancelled call is normally not counted. This one had already waited far too long
            // for a response, so count it as a failure.
            recentCalls.add(true, nowNanos);
        }
        if (record.isGone) {
            return;
        }
        boolean wasOutlier = record.detector.isOutlier();
        record.end(call, outcome, nowNanos);
        if (failure != null) {
            ejections.callFailed(call, failure, nowNanos);
        } else if (!outcome.isUnanswered()) {
            ejections.callAnswered(call, nowNanos);
        }
        trials.callEnded(record, outcome);
        if (wasOutlier && !record.detector.isOutlier()) {
            addEvent(Kind.OUTLIER_CLEARED, record, record.whyNoOutlier());
        } else if (!wasOutlier && record.detector.isOutlier()) {
            record.outlier(records.values())
                    .ifPresent(it -> addEvent(Kind.OUTLIER_FOUND, record, it.why()));
        }
    }

    /** A request to try a connection to an instance, without sending anything. */
    public static final class Check {
        final InstanceRecord record;
        private final ConnectionFailure seen;
        private final boolean isUrgent;

        Check(InstanceRecord record, ConnectionFailure seen, boolean isUrgent) {
            this.record = record;
            this.seen = seen;
            this.isUrgent = isUrgent;
        }

        /**
         * Returns whether the instance was just ejected, and the check must confirm or lift that.
         */
        public boolean isUrgent() {
            return isUrgent;
        }

        /** Returns where to connect. */
        public Target target() {
            return record.target;
        }

        /**
         * Returns the kind of connection failure that prompted this check. If it is {@code TLS},
         * the check should include a TLS handshake.
         */
        public ConnectionFailure seen() {
            return seen;
        }
    }

    /**
     * Returns the instances whose connections should be checked. The node decides when, and reports
     * each result to {@link #checked}. Without checks, an instance stays ejected for the full
     * ejection time. The list is the same object until it changes. This method is not blocked by a
     * concurrent {@link #pick}.
     */
    public List<Check> wantedChecks() {
        return ejections.wantedChecks();
    }

    /**
     * Returns whether the service is in use: a call has begun or ended in the last 30 seconds. This
     * method is not blocked by a concurrent {@link #pick}.
     */
    public boolean isCalling(long nowNanos) {
        return recentCalls.isActive(nowNanos) || isRecent(lastCallNanos, IN_USE_NANOS, nowNanos);
    }

    /**
     * Asks for a connection check of an instance. This is for clients that cannot report connection
     * failures through {@link Call}.
     */
    public synchronized void requestCheck(T instance, long nowNanos) {
        lastCallNanos = nowNanos;
        ejections.want(memberOf(instance, nowNanos).record(), ConnectionFailure.BROKEN);
    }

    /**
     * Records the result of a connection check.
     *
     * @param failure empty if the connection has succeeded
     */
    public synchronized void checked(
            Check check, Optional<ConnectionFailure> failure, long startNanos, long nowNanos) {
        if (!ejections.checked(check, failure.orElse(null), startNanos, nowNanos)) {
            return;
        }
        addEvent(Kind.EJECTED, check.record, failure.orElseThrow().name());
        // Also check a few other instances of the same site, so that the outage of a whole site is
        // found by checks rather than by failing calls.
        members.stream()
                .map(Member::record)
                .filter(
                        it ->
                                it.group == check.record.group
                                        && it.ejection == null
                                        && !ejections.isWanted(it))
                .limit(CHECKED_SIBLINGS)
                .forEach(it -> ejections.want(it, check.seen));
    }

    private void addEvent(Kind kind, InstanceRecord record, String text) {
        if (events.size() < MAX_EVENTS) {
            events.add(new CallerEvent(kind, record.target, text));
        }
    }

    /** Removes and returns the events that have occurred since the previous call, oldest first. */
    public synchronized List<CallerEvent> takeEvents() {
        List<CallerEvent> taken = events.isEmpty() ? List.of() : List.copyOf(events);
        events.clear();
        return taken;
    }

    /**
     * Returns whether most calls have been failing for at least 25 seconds. A call has failed if it
     * got no instance, no connection, no answer in time, or an error such as HTTP status 500. A
     * status such as 404 or 429 is not a failure, and each retry counts as a call. At least three
     * calls must have failed.
     *
     * <p>The result becomes false again when most calls of the last 10 seconds have succeeded. It
     * also becomes false after a period without calls. That period is 30 seconds or twice the
     * longest recent gap between calls, whichever is longer.
     *
     * <p>This method is not blocked by a concurrent {@link #pick}.
     */
    public boolean isFailing(long nowNanos) {
        return recentCalls.areFailing(nowNanos);
    }

    /**
     * Returns whether a call has ended in the last 30 seconds. This method is not blocked by a
     * concurrent {@link #pick}.
     */
    public boolean isActive(long nowNanos) {
        return recentCalls.isActive(nowNanos);
    }

    /**
     * Returns why and since when an instance is excluded from load balancing. The result is empty
     * unless a connection check has confirmed that the instance is unreachable.
     */
    public synchronized Optional<Ejection> ejection(Target target, long nowNanos) {
        ejections.version(nowNanos);
        return Optional.ofNullable(records.get(target))
                .filter(it -> it.isEjectionConfirmed)
                .map(it -> it.ejection);
    }

    /**
     * Returns the recent call statistics of each instance, by address. Empty if there was no call
     * for five minutes.
     */
    public synchronized Map<Target, CallStatistics> statistics(long nowNanos) {
        Map<Target, CallStatistics> all = new LinkedHashMap<>();
        if (isRecent(lastCallNanos, STALE_NANOS, nowNanos)) {
            double calls = startedCalls.at(nowNanos);
            records.forEach(
                    (key, it) -> all.put(key, it.statistics(records.values(), calls, nowNanos)));
        }
        return all;
    }

    /**
     * Where the calls go now.
     *
     * @param ejected the instances to which a check has confirmed that the caller cannot connect
     * @param failover the share of the calls that goes to other sites, or empty if none do
     */
    public record Traffic(Set<Target> called, Set<Target> ejected, Optional<Failover> failover) {}

    public synchronized Traffic traffic(long nowNanos) {
        Set<Target> ejected = new HashSet<>(records.keySet());
        ejected.removeIf(it -> ejection(it, nowNanos).isEmpty());
        return new Traffic(shares(nowNanos).keySet(), ejected, failover(nowNanos));
    }

    /**
     * Maps each instance that currently gets calls to its expected fraction of all calls, assuming
     * plain round robin within each priority level.
     */
    private Map<Target, Double> shares(long nowNanos) {
        List<PriorityLevel<T>> levels = levelsOf(offer(Offer.ALL, nowNanos), nowNanos);
        Map<Target, Double> byTarget = new LinkedHashMap<>();
        double[] shares = levels.isEmpty() ? new double[0] : TrafficSplit.of(levels, nowNanos);
        for (int i = 0; i < shares.length; i++) {
            PriorityLevel<T> level = TrafficSplit.substitute(levels, levels.get(i), nowNanos);
            double each = shares[i] / level.members.size();
            if (each > 0) {
                level.members.forEach(it -> byTarget.merge(it.record().target, each, Double::sum));
            }
        }
        return byTarget;
    }

    private Optional<Failover> failover(long nowNanos) {
        Map<String, Double> sites = new LinkedHashMap<>();
        Map<Target, Double> shares = shares(nowNanos);
        int here = 0;
        for (Map.Entry<Target, Double> share : shares.entrySet()) {
            InstanceRecord record = records.get(share.getKey());
            if (record == null || record.candidate.site().isEmpty()) {
                here++;
            } else {
                sites.merge(record.candidate.site(), share.getValue(), Double::sum);
            }
        }
        return sites.isEmpty() || isKeptInSite
                ? Optional.empty()
                : Optional.of(new Failover(here, sites));
    }

    private static boolean isRecent(@Nullable Long nanos, long limitNanos, long nowNanos) {
        return nanos != null && nowNanos - nanos < limitNanos;
    }
}
