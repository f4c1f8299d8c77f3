package io.gossipdiscovery.calls;

import static io.gossipdiscovery.calls.Scenario.FOR_EVER;

import io.gossipdiscovery.calls.Scenario.Background;
import io.gossipdiscovery.calls.Scenario.Incident;
import io.gossipdiscovery.calls.Scenario.Service;
import io.gossipdiscovery.calls.Scenario.Traffic;
import io.gossipdiscovery.calls.Scenario.Work;
import java.util.List;

/**
 * A trait of ordinary traffic, which is the same on all instances, and must neither hide a fault nor look like one.
 *
 * <p>A service has two or three idle instances and one caller, which makes 5 to 60 calls a second of 10 to 50 ms. The
 * fault begins after two minutes, and the next three are measured.
 */
enum Trait {
    PLAIN,
    /** 5 % of the answers are a 404 or a 302. */
    NOT_FOUND,
    /** 0.4 % of the answers are a 404 or a 302, and a timeout cancels the call without a report. */
    RARELY_NOT_FOUND,
    /** 2 % of the answers are a 500. */
    ERRORS,
    /** 5 % of the requests take 40 times as long. */
    MIXED_ENDPOINTS,
    /** 70 % of the requests are 50 times as quick as the others. */
    MOSTLY_CACHED,
    HEAVY_TAIL,
    /** All instances are 20 times slower in their first minute. */
    WARM_UP,
    /** The fault begins two seconds after the caller. */
    YOUNG_CALLER,
    /** The caller makes 20 calls at once. */
    BURSTS,
    /** 5 % of the calls are cancelled, and never reported. */
    CANCELLATIONS,
    /** 1 % of the requests get no answer from any instance. */
    HANGING_REQUESTS,
    /** All instances become five times slower, 30 seconds after the fault. */
    SLOWER_LATER,
    /** Every second, third or sixth request takes 40 times as long, so round robin sends them all to one instance. */
    FIXED_ORDER,
    /** One to four threads wait for each answer. */
    WAITING_THREADS,
    /** The caller stands still for a second in every 20. */
    CALLER_PAUSES,
    /** The caller has too few connections for some of its calls. */
    SMALL_POOL,
    /** 2 % of the requests wait for about 20 seconds. */
    LONG_POLLS;

    private static final double MEASURED_SECONDS = 180;

    Scenario generate(long seed, Fault fault) {
        Dice dice = Dice.ofRun(seed, 77);
        Service service = Service.of(dice.whole(2, 3), 2000);
        double rate = dice.logUniform(5, 60);
        double seconds = dice.logUniform(0.01, 0.05);
        double from = this == YOUNG_CALLER ? 2 : 120;
        // Only a hanging call reaches the timeout.
        double timeout = fault instanceof Fault.Hang && this != LONG_POLLS ? 5 : 60;
        Traffic traffic = new Traffic(
                1,
                rate,
                work(seconds),
                background(),
                timeout,
                this == CANCELLATIONS ? 0.05 : 0,
                this != RARELY_NOT_FOUND);
        return new Scenario(
                seed, service, traffic, Incident.ofOne(fault, from), condition(traffic, dice), from + MEASURED_SECONDS);
    }

    private Work work(double seconds) {
        return switch (this) {
            case MIXED_ENDPOINTS -> new Work(seconds, 40 * seconds, 0.05, 0.3);
            case MOSTLY_CACHED -> new Work(seconds / 10, 5 * seconds, 0.3, 0.3);
            case HEAVY_TAIL -> new Work(seconds, seconds, 0, 1.2);
            default -> Work.of(seconds);
        };
    }

    private Background background() {
        return new Background(
                this == ERRORS ? 0.02 : 0, this == NOT_FOUND ? 0.05 : this == RARELY_NOT_FOUND ? 0.004 : 0, true);
    }

    private Condition condition(Traffic traffic, Dice dice) {
        double seconds = traffic.work().seconds();
        return switch (this) {
            case WARM_UP -> new Condition.SlowDatabase(20, 0, 60);
            case BURSTS -> new Condition.Bursts(20);
            case HANGING_REQUESTS -> new Condition.Timeouts(0.01, 0);
            case SLOWER_LATER -> new Condition.SlowDatabase(5, 150, FOR_EVER);
            case FIXED_ORDER -> new Condition.FixedOrder(dice.oneOf(List.of(2, 3, 6)), 40);
            case WAITING_THREADS -> new Condition.WaitingThreads(dice.whole(1, 4));
            case CALLER_PAUSES -> new Condition.CallerPauses(1, 20);
            case SMALL_POOL -> new Condition.ConnectionPool(2 + (int) (2 * traffic.rate() * seconds));
            case LONG_POLLS -> new Condition.LongRequests(0.02, 20 / seconds);
            default -> Condition.NONE;
        };
    }
}
