package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.Dice;
import java.util.ArrayList;
import java.util.List;

/**
 * A generated service whose instances have a limited capacity, with its traffic and one fault. All times are in
 * seconds from the first call.
 *
 * @param workers the number of requests that an instance handles at a time. Further ones wait in its queue
 * @param work the average time for which a request occupies a worker
 * @param utilization the share of the capacity that the traffic needs while all instances get calls
 * @param timeout how long a caller waits. The instance finishes the work even if the caller has given up
 * @param bystanders the number of members that neither call nor serve
 * @param affected the number of instances that have the fault, one after the other
 * @param loss the share of the packets that {@link Fault#PACKET_LOSS} drops
 * @param outages when the first affected instance has the fault
 */
record BusyService(
        long seed,
        int instances,
        int workers,
        double work,
        double utilization,
        double timeout,
        int callers,
        int bystanders,
        Fault fault,
        int affected,
        double loss,
        List<Outage> outages) {

    /** The latest time at which an outage begins. */
    private static final double LAST_START = 90;

    enum Fault {
        SINGLE_PAUSE,
        RECURRING_PAUSES,
        PACKET_LOSS,
        SHORT_PARTITIONS,
        CRASH_LOOP,
        BLOCKED_GOSSIP,
        DEADLOCK,
        EXPIRED_CERTIFICATE,
        WRONG_PORT,
        /** Calls do not reach the instance, whereas gossip does, through other members. */
        CUT_LINK,
        NONE
    }

    record Outage(double from, double until) {}

    static BusyService generate(long seed, List<Fault> faults) {
        Dice dice = new Dice(seed);
        Fault fault = dice.oneOf(faults);
        int instances = (int) dice.logUniform(2, 11);
        int workers = dice.whole(1, 4);
        return new BusyService(
                seed,
                instances,
                workers,
                workers / dice.logUniform(15, 60),
                dice.uniform(0.3, 0.8),
                dice.logUniform(1, 10),
                dice.whole(1, 3),
                dice.oneOf(List.of(0, 0, 2, 8)),
                fault,
                dice.chance(0.7) ? 1 : dice.whole(1, instances),
                dice.logUniform(0.01, 0.3),
                outages(fault, dice));
    }

    private static List<Outage> outages(Fault fault, Dice dice) {
        return switch (fault) {
            case SINGLE_PAUSE -> once(dice.logUniform(0.3, 4));
            case RECURRING_PAUSES -> recurring(dice.logUniform(0.3, 4), dice.logUniform(3, 30));
            case PACKET_LOSS, BLOCKED_GOSSIP, DEADLOCK, EXPIRED_CERTIFICATE, WRONG_PORT, CUT_LINK, NONE ->
                once(dice.uniform(10, 60));
            case SHORT_PARTITIONS -> recurring(dice.logUniform(0.3, 8), dice.logUniform(8, 120));
            case CRASH_LOOP -> recurring(dice.logUniform(1, 15), dice.logUniform(5, 40));
        };
    }

    static List<Outage> once(double length) {
        return recurring(length, LAST_START);
    }

    static List<Outage> recurring(double length, double gap) {
        List<Outage> all = new ArrayList<>();
        for (double from = 5; from < LAST_START; from += length + gap) {
            all.add(new Outage(from, from + length));
        }
        return all;
    }

    BusyService withUtilization(double other) {
        return new BusyService(
                seed, instances, workers, work, other, timeout, callers, bystanders, fault, affected, loss, outages);
    }

    /** Returns whether every instance keeps pausing, and each pause leaves less capacity than the calls need. */
    boolean hasNoCapacityLeft() {
        return fault == Fault.RECURRING_PAUSES && affected == instances && utilization * instances > instances - 1;
    }

    /** Returns the calls per second of all callers together. */
    double rate() {
        return utilization * instances * workers / work;
    }

    /** Returns the outages of an instance. Those of different instances are shifted, so they overlap only partly. */
    List<Outage> outagesOf(int instance) {
        double shift = 1.3 * instance;
        return instance >= affected
                ? List.of()
                : outages.stream()
                        .map(it -> new Outage(it.from + shift, it.until + shift))
                        .toList();
    }

    /** Returns when the last outage of any instance ends. */
    double end() {
        return outagesOf(affected - 1).get(outages.size() - 1).until;
    }

    @Override
    public String toString() {
        Outage first = outages.get(0);
        return "seed %d: %s of %d in %d instances, %d times %.1f s, %.0f %% busy, work %.0f ms, timeout %.1f s%s"
                .formatted(
                        seed,
                        fault,
                        affected,
                        instances,
                        outages.size(),
                        first.until - first.from,
                        100 * utilization,
                        1000 * work,
                        timeout,
                        fault == Fault.PACKET_LOSS ? ", loss %.0f %%".formatted(100 * loss) : "");
    }
}
