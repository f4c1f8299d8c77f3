package io.gossipdiscovery.calls;

import static io.gossipdiscovery.calls.Scenario.FOR_EVER;
import static io.gossipdiscovery.calls.Scenario.Service.UNLIMITED;

import io.gossipdiscovery.calls.Fault.ColdStart;
import io.gossipdiscovery.calls.Scenario.Background;
import io.gossipdiscovery.calls.Scenario.Cache;
import io.gossipdiscovery.calls.Scenario.Incident;
import io.gossipdiscovery.calls.Scenario.Service;
import io.gossipdiscovery.calls.Scenario.Traffic;
import io.gossipdiscovery.calls.Scenario.Work;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Draws a {@link Scenario} from a seed: 2 to 50 instances at 10 to 95 % load, 1 to 40 callers, and
 * calls of 5 ms to 2 s. Without the incident, the service works well under round robin.
 */
final class ScenarioGenerator {
    /** The calls per second of all callers stay below this, so that a run is quick. */
    private static final double MAX_RATE = 400;

    private static final double MIN_RATE_PER_CALLER = 0.2;
    private static final double MAX_RATE_PER_CALLER = 200;
    private static final int MAX_WORKERS = 200;

    /** The longest timeout, as a multiple of the average work. */
    private static final double MAX_TIMEOUT_FACTOR = 100;

    /** A healthy service may fail this percentage of its calls beyond its background errors. */
    private static final double TOLERATED_PERCENT = 2;

    /** The kinds of incidents, each with its weight in the draw. */
    private enum Kind {
        NONE(3),
        ERRORS(2),
        SOME_ERRORS(2),
        HANG(2),
        SLOW(2),
        PAUSES(1),
        DECLINES(1),
        REDIRECTS(1),
        EMPTY_ANSWERS(1),
        LOST_CACHE(1),
        ROLLOUT(1),
        RESTART(1),
        SCALE_UP(1),
        SPIKE(1);

        static final List<Kind> WEIGHTED = Arrays.stream(values())
                .flatMap(it -> Collections.nCopies(it.weight, it).stream())
                .toList();

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }

        boolean changesInstances() {
            return this == ROLLOUT || this == RESTART || this == SCALE_UP;
        }

        boolean canEnd() {
            return this != NONE && this != LOST_CACHE && !changesInstances();
        }
    }

    private final long seed;
    private final Dice dice;
    private final int instances;
    private final Kind kind;

    private ScenarioGenerator(long seed) {
        this.seed = seed;
        dice = new Dice(seed);
        instances = dice.chance(0.8) ? dice.whole(2, 6) : (int) dice.logUniform(7, 51);
        kind = dice.oneOf(Kind.WEIGHTED);
    }

    static Scenario generate(long seed) {
        ScenarioGenerator generator = new ScenarioGenerator(seed);
        Scenario healthy = generator.drawHealthy();
        return generator.withIncident(healthy.service(), healthy.traffic());
    }

    /**
     * Draws one broken instance together with a {@link Condition}. The other instances may or may
     * not have the capacity for its calls.
     */
    static Scenario combination(long seed) {
        return new ScenarioGenerator(seed).drawCombination();
    }

    /** Draws a combination in which the healthy instances could take all calls with ease. */
    static Scenario combinationWithAmpleRoom(long seed) {
        return withAmpleRoom(combination(seed));
    }

    /**
     * Draws one broken instance together with a {@link Condition.History}. The instance breaks
     * before, at or after the last change of the conditions. The first minute in which both have
     * happened is measured.
     */
    static Scenario history(long seed) {
        return new ScenarioGenerator(seed).drawHistory(true);
    }

    /**
     * Draws a history whose conditions have all ended, and in which the healthy instances could
     * take all calls with ease.
     */
    static Scenario recoveryWithAmpleRoom(long seed) {
        return withAmpleRoom(new ScenarioGenerator(seed).drawHistory(false));
    }

    /**
     * Draws a service with weights, at 5 to 5,000 calls a second. Its heaviest instance is at 10 to
     * 80 % load.
     */
    static Scenario weighted(long seed) {
        return new ScenarioGenerator(seed).drawWeighted();
    }

    private Scenario drawWeighted() {
        boolean hasLightInstance = dice.chance(0.5);
        List<Integer> weights = new ArrayList<>();
        while (weights.size() < instances) {
            weights.add(hasLightInstance ? 95 : dice.whole(1, 100));
        }
        if (hasLightInstance) {
            weights.set(dice.whole(0, instances - 1), dice.whole(1, 20));
        }
        double rate = dice.logUniform(5, 5000);
        double meanWork = dice.logUniform(0.005, Math.min(2, 500 / rate));
        double heaviest = rate
                * Collections.max(weights)
                / weights.stream().mapToInt(it -> it).sum();
        int workers = (int) Math.ceil(heaviest * meanWork / dice.uniform(0.1, 0.8));
        Traffic traffic = new Traffic(
                (int) dice.logUniform(1, 11),
                rate,
                drawWork(meanWork),
                drawBackground(),
                meanWork * dice.logUniform(20, MAX_TIMEOUT_FACTOR),
                0);
        double seconds = Math.max(12, Math.min(900, 20_000 / rate));
        Fault fault = kind == Kind.LOST_CACHE ? Fault.NONE : drawFault(rate, seconds);
        return new Scenario(
                seed,
                Service.of(instances, workers).withWeights(weights),
                traffic,
                new Incident(fault, drawSick(), seconds / 4, FOR_EVER, drawSpike()),
                seconds);
    }

    private static Scenario withAmpleRoom(Scenario drawn) {
        double slowness = drawn.condition().maxSlowness();
        Service service = drawn.service();
        int workers =
                (int) (4 * slowness * service.workers()) + drawn.condition().burstSize();
        return new Scenario(
                drawn.seed(),
                new Service(
                        service.instances(),
                        workers,
                        UNLIMITED,
                        UNLIMITED,
                        service.dropsAbandonedWork(),
                        service.cache()),
                drawn.traffic().withTimeout(slowness * drawn.traffic().timeout()),
                drawn.incident(),
                drawn.condition(),
                drawn.measuredFrom(),
                drawn.seconds());
    }

    private Scenario drawCombination() {
        Scenario healthy = drawHealthy();
        double from = Math.rint(dice.uniform(40, 80));
        double seconds =
                from + Math.max(120, Math.min(600, 10_000 / healthy.traffic().rate()));
        return new Scenario(
                seed,
                healthy.service(),
                healthy.traffic(),
                Incident.ofOne(drawBreakdown(), from),
                drawCondition(from),
                seconds);
    }

    private Scenario drawHistory(boolean mayLast) {
        Scenario healthy = drawHealthy();
        // In one history of five, the callers start while the service is already affected.
        double change = dice.chance(0.2) ? 0 : Math.rint(dice.logUniform(40, 600));
        List<Condition.Phase> phases = new ArrayList<>();
        phases.add(new Condition.Phase(Condition.NONE, change));
        for (int left = dice.whole(1, 3); left > 0; left--) {
            change += Math.rint(dice.logUniform(30, 600));
            phases.add(new Condition.Phase(drawPhase(), change));
        }
        if (dice.chance(0.3) && mayLast) {
            phases.add(new Condition.Phase(drawPhase(), FOR_EVER));
        }
        double from = change + (dice.chance(0.4) ? 0 : Math.rint(dice.uniform(-30, 60)));
        double measuredFrom = Math.max(change, from);
        return new Scenario(
                seed,
                healthy.service(),
                healthy.traffic(),
                Incident.ofOne(drawBreakdown(), from),
                new Condition.History(phases),
                measuredFrom,
                measuredFrom + 60);
    }

    /** Slow phases are the most frequent, because the balancer remembers durations the longest. */
    private Condition drawPhase() {
        return switch (dice.whole(1, 6)) {
            case 1 -> Condition.NONE;
            case 2, 3 -> drawCondition(0, FOR_EVER);
            default -> new Condition.SlowDatabase(dice.logUniform(2, 30), 0, FOR_EVER);
        };
    }

    private Fault drawBreakdown() {
        return dice.chance(0.25) ? new Fault.Hang() : new Fault.WrongStatus(dice.oneOf(List.of(500, 500, 503, 404)), 1);
    }

    /** A condition begins together with the fault, or up to 40 seconds before or after it. */
    private Condition drawCondition(double faultFrom) {
        double from = faultFrom + (dice.chance(0.5) ? 0 : dice.uniform(-40, 40));
        double to = dice.chance(0.7) ? FOR_EVER : from + dice.uniform(10, 90);
        return drawCondition(from, to);
    }

    private Condition drawCondition(double from, double to) {
        return switch (dice.whole(1, 7)) {
            case 1, 2 -> new Condition.SlowDatabase(dice.logUniform(1.5, 6), from, to);
            case 3 -> new Condition.Rejections(429, dice.logUniform(0.01, 0.2), from);
            case 4 -> new Condition.Rejections(dice.oneOf(List.of(500, 503)), dice.logUniform(0.01, 0.2), from);
            case 5 -> new Condition.Timeouts(dice.logUniform(0.005, 0.05), from);
            case 6 -> new Condition.LongRequests(dice.logUniform(0.003, 0.03), dice.logUniform(100, 1000));
            default -> new Condition.Bursts((int) dice.logUniform(5, 60));
        };
    }

    private Scenario drawHealthy() {
        double load = dice.uniform(0.1, 0.95);
        for (int attempt = 1; ; attempt++) {
            if (attempt % 200 == 0) {
                load *= 0.95; // hardly any service of this size works at so high a load
            }
            Optional<Scenario> healthy = drawHealthy(load);
            if (healthy.isPresent()) {
                return healthy.get();
            }
        }
    }

    /** Returns empty if the values that were drawn do not fit together. */
    private Optional<Scenario> drawHealthy(double load) {
        int callers = (int) dice.logUniform(1, 41);
        double wantedRate = callers * dice.logUniform(MIN_RATE_PER_CALLER, MAX_RATE_PER_CALLER);
        double meanWork = dice.logUniform(0.005, 2);
        Background background = drawBackground();
        boolean hasCache = kind == Kind.LOST_CACHE || dice.chance(0.08);
        double hitShare = hasCache ? dice.uniform(0.5, 0.95) : 0;
        double admittedShare = background.isAfterWork() ? 1 : 1 - background.errorShare() - background.declinedShare();
        double workPerCall = admittedShare * (1 - hitShare) * meanWork;

        // The number of workers is whole, so the rate is adjusted to give exactly the load.
        long workers = Math.round(wantedRate * workPerCall / (instances * load));
        double rate = load * instances * workers / workPerCall;
        if (workers > MAX_WORKERS
                || rate > MAX_RATE
                || rate / callers < MIN_RATE_PER_CALLER
                || rate / callers > MAX_RATE_PER_CALLER) {
            return Optional.empty();
        }
        Work work = drawWork(meanWork);
        Service service = drawService((int) workers, rate * admittedShare / instances, hitShare, meanWork);
        double unreportedShare = dice.chance(0.3) ? dice.logUniform(0.0005, 0.01) : 0;
        Traffic traffic = new Traffic(callers, rate, work, background, FOR_EVER, unreportedShare);
        return withSufficientTimeout(service, traffic, meanWork);
    }

    private Background drawBackground() {
        return new Background(
                dice.chance(0.5) ? 0 : dice.logUniform(0.001, 0.05),
                dice.chance(0.5) ? 0 : dice.uniform(0, 0.3),
                dice.chance(0.3));
    }

    private Work drawWork(double mean) {
        double sigma = dice.uniform(0.2, 1);
        if (!dice.chance(0.35)) {
            return new Work(mean, mean, 0, sigma);
        }
        double heavyShare = dice.uniform(0.02, 0.25);
        double ratio = dice.logUniform(5, 75);
        double light = mean / (1 - heavyShare + heavyShare * ratio);
        return new Work(light, light * ratio, heavyShare, sigma);
    }

    private Service drawService(int workers, double rateOfOne, double hitShare, double meanWork) {
        Optional<Cache> cache = Optional.empty();
        if (hitShare > 0) {
            double timeToLive = dice.logUniform(30, 300);
            int keys = 1 + (int) (rateOfOne * timeToLive * (1 - hitShare) / hitShare);
            cache = Optional.of(new Cache(keys, timeToLive, Math.min(0.002, meanWork / 10)));
        }
        boolean dropsWork = dice.chance(0.3);
        int queueLimit = dice.chance(0.2) ? (int) (workers * dice.logUniform(1, 20)) : UNLIMITED;
        int rateLimit = dice.chance(0.1) ? (int) Math.ceil(rateOfOne * dice.uniform(1.2, 3)) : UNLIMITED;
        return new Service(instances, workers, queueLimit, rateLimit, dropsWork, cache);
    }

    /** Draws a timeout, and raises it until the healthy service works under round robin. */
    private Optional<Scenario> withSufficientTimeout(Service service, Traffic traffic, double meanWork) {
        double seconds = Math.min(1400, Math.max(100, 6000 / traffic.rate()));
        double allowedPercent = 100 * traffic.background().errorShare() + TOLERATED_PERCENT;
        for (double factor = dice.logUniform(3, MAX_TIMEOUT_FACTOR); factor <= MAX_TIMEOUT_FACTOR; factor *= 1.5) {
            Traffic limited = traffic.withTimeout(factor * meanWork);
            Scenario healthy = new Scenario(seed, service, limited, Incident.ofOne(Fault.NONE, 0), seconds);
            Tally tally = new Tally();
            new ScenarioRun(healthy, 0, Policy.RoundRobin::new, tally).run();
            if (tally.failedPercent() <= allowedPercent) {
                return Optional.of(healthy);
            }
        }
        return Optional.empty();
    }

    private Scenario withIncident(Service service, Traffic traffic) {
        // In one scenario of ten, the callers have never seen the healthy service.
        double from = !kind.changesInstances() && dice.chance(0.1) ? 0 : Math.rint(dice.uniform(40, 80));
        double longest = Math.max(120, Math.min(600, 30_000 / traffic.rate()));
        boolean ends = kind.canEnd() && dice.chance(0.5);
        double to = ends ? from + Math.rint(dice.logUniform(3, 120)) : FOR_EVER;
        Fault fault = drawFault(traffic.rate(), longest);
        int sick = kind == Kind.LOST_CACHE ? 1 : drawSick();
        Incident incident = new Incident(fault, sick, from, to, drawSpike());
        return new Scenario(seed, service, traffic, incident, ends ? to + 45 : from + longest);
    }

    private Fault drawFault(double rate, double seconds) {
        ColdStart cold = new ColdStart(dice.logUniform(2, 10), Math.max(20, rate / instances * dice.logUniform(5, 60)));
        double gap = Math.max(1, Math.min(dice.logUniform(5, 60), 0.8 * seconds / instances));
        return switch (kind) {
            case NONE, SPIKE -> Fault.NONE;
            case ERRORS -> new Fault.WrongStatus(dice.oneOf(List.of(500, 500, 503)), 1);
            case SOME_ERRORS -> new Fault.WrongStatus(500, dice.logUniform(0.05, 0.7));
            case DECLINES -> new Fault.WrongStatus(dice.oneOf(List.of(403, 404)), 1);
            case REDIRECTS -> new Fault.WrongStatus(302, 1);
            case EMPTY_ANSWERS -> new Fault.WrongStatus(200, 1);
            case HANG -> new Fault.Hang();
            case SLOW -> new Fault.Slow(dice.logUniform(3, 20));
            case PAUSES -> new Fault.Pauses(dice.logUniform(0.3, 4), dice.uniform(8, 30));
            case LOST_CACHE -> new Fault.LostCache();
            case ROLLOUT -> new Fault.Rollout(instances, gap, cold);
            case RESTART -> new Fault.Rollout(1, gap, cold);
            case SCALE_UP -> new Fault.ScaleUp(dice.whole(1, instances), dice.chance(0.7) ? cold : ColdStart.NONE);
        };
    }

    /** Mostly one instance is sick, sometimes up to two thirds of them, and sometimes all. */
    private int drawSick() {
        double drawn = dice.fraction();
        if (drawn >= 0.88) {
            return instances;
        }
        return drawn < 0.65 || instances == 2 ? 1 : dice.whole(2, Math.max(2, 2 * instances / 3));
    }

    private double drawSpike() {
        return switch (kind) {
            case NONE, ROLLOUT, RESTART -> 1;
            case SPIKE -> dice.logUniform(1.2, 3);
            case SCALE_UP -> dice.chance(0.5) ? dice.uniform(1.1, 2) : 1;
            default -> dice.chance(0.1) ? dice.uniform(1.1, 1.6) : 1;
        };
    }
}
