package io.gossipdiscovery.calls;

import static io.gossipdiscovery.calls.Scenario.FOR_EVER;
import static io.gossipdiscovery.calls.Scenario.Service.UNLIMITED;

import io.gossipdiscovery.calls.Fault.ColdStart;
import io.gossipdiscovery.calls.Scenario.Incident;
import io.gossipdiscovery.calls.Scenario.Service;
import io.gossipdiscovery.calls.Scenario.Traffic;
import io.gossipdiscovery.calls.Scenario.Work;
import java.util.List;
import java.util.Optional;

/**
 * The kinds of trouble for which balancers are compared separately, so that a gain in one cannot
 * hide a loss in another.
 *
 * <p>A service has 2 to 5 instances with 1 to 64 workers at 5 to 90 % load, 1 to 10 callers, and
 * calls of 5 ms to a minute. The trouble begins after a quarter of the run, and the whole run is
 * measured. So round robin loses 37.5 % of the calls if one of two instances fails.
 */
enum Kind {
    NO_FAULT,
    DEADLOCK,
    /** A timeout cancels the call, so that no balancer hears of it. */
    DEADLOCK_WITH_UNREPORTED_TIMEOUTS,
    REFUSED_CONNECTIONS,
    SEVERAL_DEADLOCKS,
    /** During the deadlock, another instance pauses once for a little longer than the timeout. */
    DEADLOCK_THEN_PAUSE,
    ONE_SLOW,
    /** The callers have never seen the slow instance at its normal speed. */
    ONE_SLOW_FROM_THE_START,
    QUICK_ERRORS,
    /** One instance answers 200 at once, without doing the work. */
    EMPTY_ANSWERS,
    /** The traffic grows with the instances, or neglecting a new one would cost nothing. */
    INSTANCES_JOIN,
    COLD_ROLLOUT,
    DEADLOCK_WITH_MIXED_ENDPOINTS,
    /** All instances reject a fifth of the calls all the time. */
    DEADLOCK_WITH_REJECTIONS,
    /** A steady share of the calls is cancelled, and never reported. */
    DEADLOCK_WITH_CANCELLATIONS,
    ALL_SLOWER,
    /** The load rises to between 85 and 130 %. */
    OVERLOAD,
    DEADLOCK_WITH_OVERLOAD;

    /** With fewer calls, chance alone would make a balancer several points better or worse. */
    private static final double MIN_CALLS = 2000;

    /** Keeps a run quick. As a result, a service with quick calls has few workers. */
    private static final double MAX_CALLS = 10_000;

    /** A run must outlast both the fixed waits of a balancer and a number of timeouts. */
    private static final double MIN_SECONDS = 40;

    private static final double MIN_TIMEOUTS = 12;

    private static final double SHORTEST_CALL = 0.005;
    private static final double LONGEST_CALL = 60;
    private static final double SHORTEST_TIMEOUT = 0.1;

    /** The longest timeout, as a multiple of the work for the costliest endpoint. */
    private static final double MAX_TIMEOUT_FACTOR = 60;

    /** Without the trouble, round robin may fail this percentage of the calls. */
    private static final double TOLERATED_PERCENT = 2;

    Scenario generate(long seed) {
        // Each kind has services of its own, which do not change when another kind is added.
        Dice dice = Dice.ofRun(seed, name().hashCode());
        int instances = dice.whole(this == SEVERAL_DEADLOCKS ? 3 : 2, 5);
        boolean isOverloaded = this == OVERLOAD || this == DEADLOCK_WITH_OVERLOAD;
        double load = isOverloaded ? dice.uniform(0.4, 0.8) : dice.uniform(0.05, 0.9);
        double spike = isOverloaded ? dice.uniform(0.85, 1.3) / load : 1;
        if (this == INSTANCES_JOIN) {
            spike = 1 + (double) dice.whole(1, 2) / instances;
        }
        // The values above and this one are drawn only once, or the search would favor easy services.
        boolean limitsQueue = dice.chance(0.2);
        Optional<Scenario> healthy = Optional.empty();
        while (healthy.isEmpty()) {
            healthy = drawHealthy(seed, dice, instances, load, spike, limitsQueue);
        }
        return withTrouble(healthy.get(), spike, dice);
    }

    /** Returns empty if the service needs too many calls, or does not work with any timeout. */
    private Optional<Scenario> drawHealthy(
            long seed, Dice dice, int instances, double load, double spike, boolean limitsQueue) {
        int workers = (int) dice.logUniform(1, 65);
        int queueLimit = limitsQueue ? (int) (workers * dice.logUniform(1, 20)) : UNLIMITED;
        Service service = new Service(instances, workers, queueLimit, UNLIMITED, dice.chance(0.3), Optional.empty());
        Work work = drawWork(dice);
        double rate = load * instances * workers / work.mean();
        double meanRate = rate * (1 + 3 * spike) / 4;
        int callers = dice.whole(1, 10);
        for (double factor = dice.logUniform(3, 20); factor <= MAX_TIMEOUT_FACTOR; factor *= 1.5) {
            double timeout = Math.max(SHORTEST_TIMEOUT, factor * work.heavySeconds());
            double seconds = Math.max(Math.max(MIN_SECONDS, MIN_TIMEOUTS * timeout), MIN_CALLS / meanRate);
            if (meanRate * seconds > MAX_CALLS) {
                break;
            }
            Traffic traffic = Traffic.of(callers, rate, work, timeout);
            Scenario healthy = new Scenario(seed, service, traffic, Incident.ofOne(Fault.NONE, 0), seconds);
            Tally tally = new Tally();
            new ScenarioRun(healthy, 0, Policy.RoundRobin::new, tally).run();
            if (tally.failedPercent() <= TOLERATED_PERCENT) {
                return Optional.of(healthy);
            }
        }
        return Optional.empty();
    }

    private Work drawWork(Dice dice) {
        double sigma = dice.uniform(0, 1);
        boolean isMixed = this == DEADLOCK_WITH_MIXED_ENDPOINTS;
        double ratio = isMixed ? dice.logUniform(5, 100) : 1;
        double light = dice.logUniform(SHORTEST_CALL, LONGEST_CALL / ratio);
        return new Work(light, light * ratio, isMixed ? dice.uniform(0.05, 0.8) : 0, sigma);
    }

    private Scenario withTrouble(Scenario healthy, double spike, Dice dice) {
        int sick = switch (this) {
            case SEVERAL_DEADLOCKS -> dice.whole(2, healthy.service().instances() - 1);
            case DEADLOCK_THEN_PAUSE -> 2;
            default -> 1;
        };
        double from = this == ONE_SLOW_FROM_THE_START ? 0 : healthy.seconds() / 4;
        Scenario it = healthy.with(new Incident(drawFault(healthy, spike, dice), sick, from, FOR_EVER, spike));
        return switch (this) {
            case DEADLOCK_WITH_UNREPORTED_TIMEOUTS -> it.with(it.traffic().withUnreportedTimeouts());
            case DEADLOCK_WITH_CANCELLATIONS -> it.with(it.traffic().withUnreportedShare(dice.uniform(0.02, 0.3)));
            case DEADLOCK_WITH_REJECTIONS ->
                it.with(new Condition.Rejections(dice.oneOf(List.of(404, 429, 503)), 0.2, 0));
            case ALL_SLOWER -> it.with(new Condition.SlowDatabase(dice.logUniform(1.5, 4), from, FOR_EVER));
            default -> it;
        };
    }

    private Fault drawFault(Scenario healthy, double spike, Dice dice) {
        int instances = healthy.service().instances();
        double seconds = healthy.seconds();
        return switch (this) {
            case NO_FAULT, ALL_SLOWER, OVERLOAD -> Fault.NONE;
            case DEADLOCK,
                    DEADLOCK_WITH_UNREPORTED_TIMEOUTS,
                    SEVERAL_DEADLOCKS,
                    DEADLOCK_WITH_MIXED_ENDPOINTS,
                    DEADLOCK_WITH_REJECTIONS,
                    DEADLOCK_WITH_CANCELLATIONS,
                    DEADLOCK_WITH_OVERLOAD -> new Fault.Hang();
            case REFUSED_CONNECTIONS -> new Fault.Refusal();
            case DEADLOCK_THEN_PAUSE ->
                new Fault.HangAndPause(
                        seconds * dice.uniform(0.15, 0.35), healthy.traffic().timeout() * dice.uniform(1.1, 1.6));
            case ONE_SLOW, ONE_SLOW_FROM_THE_START -> new Fault.Slow(10);
            case QUICK_ERRORS -> new Fault.WrongStatus(500, 1);
            case EMPTY_ANSWERS -> new Fault.WrongStatus(200, 1);
            case INSTANCES_JOIN -> new Fault.ScaleUp((int) Math.round((spike - 1) * instances), ColdStart.NONE);
            case COLD_ROLLOUT -> {
                double gap = seconds / 2 / instances;
                double coldCalls = healthy.traffic().rate() / instances * gap * dice.uniform(0.2, 1);
                yield new Fault.Rollout(instances, gap, new ColdStart(dice.logUniform(2, 10), coldCalls));
            }
        };
    }
}
