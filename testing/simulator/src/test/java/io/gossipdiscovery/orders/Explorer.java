package io.gossipdiscovery.orders;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tries every order of events in a scenario with three nodes. At each point, any packet may arrive
 * next or be lost, or time may pass. The protocol cannot be copied, so an order is a list of
 * choices, and the next order starts again from the beginning.
 *
 * <p>If two orders lead to the same state, only the first one is continued.
 */
final class Explorer {
    /** What happens apart from the network. */
    interface Scenario {
        /** Prepares the nodes. */
        void start(ThreeNodes nodes);

        /** Acts after a step of time. The first step is 1. */
        default void afterStep(int step, ThreeNodes nodes) {}

        /** Number of steps after which {@link #afterStep} does something. */
        default int steps() {
            return 0;
        }
    }

    /** After the last choice, all must agree within this time on a network without faults. */
    private static final long CONVERGENCE_NANOS = 20_000_000_000L;

    private static final long CHECK_NANOS = 500_000_000L;

    private final Scenario scenario;
    private final int depth;
    private final int maxLost;

    /** The states that were seen, and the number of choices that were tried from there. */
    private final Map<Long, Integer> seen = new HashMap<>();

    private final Set<Long> ends = new HashSet<>();
    private final ArrayDeque<int[]> untried = new ArrayDeque<>();
    private long orderCount;

    /**
     * Creates an explorer.
     *
     * @param depth number of choices. After that, the network has no faults
     * @param maxLost number of packets that may be lost
     */
    Explorer(Scenario scenario, int depth, int maxLost) {
        this.scenario = scenario;
        this.depth = depth;
        this.maxLost = maxLost;
    }

    /** Tries all orders. Throws an error that names the first one that fails. */
    Explorer explore() {
        untried.push(new int[0]);
        while (!untried.isEmpty()) {
            int[] choices = untried.pop();
            try {
                tryOrder(choices);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(Arrays.toString(choices) + " " + e.getMessage(), e);
            }
        }
        return this;
    }

    /** Number of different orders. */
    long orderCount() {
        return orderCount;
    }

    /** Number of different states. */
    int stateCount() {
        return seen.size();
    }

    private void tryOrder(int[] start) {
        Run run = new Run();
        List<Integer> choices = new ArrayList<>();
        for (int choice : start) {
            run.choose(choice);
            choices.add(choice);
        }
        while (choices.size() < depth) {
            List<Choice> options = run.options();
            if (wasSeen(run.stateHash(options), depth - choices.size())) {
                return;
            }
            for (int i = options.size() - 1; i >= 1; i--) {
                int[] other = new int[choices.size() + 1];
                Arrays.setAll(other, at -> at < choices.size() ? choices.get(at) : 0);
                other[choices.size()] = i;
                untried.push(other);
            }
            run.choose(0);
            choices.add(0);
        }
        orderCount++;
        if (ends.add(run.nodes.stateHash())) {
            run.awaitConvergence();
        }
    }

    /** Whether at least as many choices were tried from this state before. */
    private boolean wasSeen(long stateHash, int remaining) {
        Integer tried = seen.get(stateHash);
        if (tried != null && tried >= remaining) {
            return true;
        }
        seen.put(stateHash, remaining);
        return false;
    }

    /** What happens next: a packet arrives or is lost, or time passes if there is no packet. */
    private record Choice(@Nullable PendingPacket packet, boolean isLoss) {
        private static final Choice STEP = new Choice(null, false);

        private long hash() {
            return packet == null ? 1 : isLoss ? packet.hash * 31 : packet.hash;
        }
    }

    /** One run of the scenario. */
    private final class Run {
        private final ThreeNodes nodes = new ThreeNodes();
        private Choice last = Choice.STEP;
        private int steps;

        private Run() {
            scenario.start(nodes);
        }

        /** Returns what may happen next. The first option is that of a network without faults. */
        private List<Choice> options() {
            List<Choice> options = new ArrayList<>();
            List<PendingPacket> packets = nodes.packets();
            packets.stream().filter(this::mayArrive).forEach(packet -> options.add(new Choice(packet, false)));
            options.add(Choice.STEP);
            if (nodes.lost() < maxLost) {
                packets.stream().filter(this::mayGetLost).forEach(packet -> options.add(new Choice(packet, true)));
            }
            return options;
        }

        /**
         * If two packets could arrive at different nodes now, their order does not matter. Only one
         * of the two orders is tried.
         */
        private boolean mayArrive(PendingPacket packet) {
            boolean isSwapped = last.packet != null
                    && !last.isLoss
                    && last.packet.transport == TransportKind.UDP
                    && packet.transport == TransportKind.UDP
                    && packet.to < last.packet.to
                    && packet.sentAfterChoices < nodes.choices();
            return !isSwapped;
        }

        /** It does not matter when a packet is lost, so it is lost right after it was sent. */
        private boolean mayGetLost(PendingPacket packet) {
            return packet.sentAfterChoices == nodes.choices() || last.isLoss;
        }

        private void choose(int option) {
            last = options().get(option);
            nodes.countChoice();
            if (last.packet == null) {
                step();
            } else if (last.isLoss) {
                nodes.lose(last.packet);
            } else {
                nodes.deliver(last.packet);
            }
        }

        /** Hash of the state and of what may follow. */
        private long stateHash(List<Choice> options) {
            long sum = 0;
            for (Choice option : options) {
                sum += option.hash();
            }
            return WireFormat.mix(nodes.stateHash() ^ WireFormat.mix(sum));
        }

        private void step() {
            nodes.step();
            scenario.afterStep(++steps, nodes);
        }

        private void awaitConvergence() {
            while (steps < scenario.steps()) {
                step();
            }
            for (long waited = 0; waited < CONVERGENCE_NANOS; waited += CHECK_NANOS) {
                nodes.runWithoutFaults(CHECK_NANOS);
                if (nodes.hasConverged()) {
                    return;
                }
            }
            throw new AssertionError("The nodes do not agree:\n" + nodes.views());
        }
    }
}
