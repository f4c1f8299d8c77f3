package io.gossipdiscovery.calls;

import java.util.PriorityQueue;

/** Virtual time, and the actions that are scheduled in it. */
final class Timeline {
    /** Actions with the same time run in the order in which they were scheduled. */
    private record Event(double time, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Double.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long scheduled;
    private double now;

    double now() {
        return now;
    }

    long nanos() {
        return (long) (now * 1e9);
    }

    void at(double time, Runnable action) {
        events.add(new Event(time, scheduled++, action));
    }

    void advanceTo(double time) {
        while (!events.isEmpty() && events.element().time <= time) {
            Event next = events.remove();
            now = next.time;
            next.action.run();
        }
        now = time;
    }
}
