package io.gossipdiscovery.sim.history;

import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The events of all processes. Finds those that a process got twice, in disorder, or missed. */
public final class EventHistory {
    private final List<ProcessEvents> processes = new ArrayList<>();
    private final Map<NodeId, ProcessEvents> byId = new HashMap<>();

    /** A process has started. */
    public ProcessEvents start(NodeId id, long nowNanos) {
        ProcessEvents process = new ProcessEvents(nowNanos);
        processes.add(process);
        byId.put(id, process);
        return process;
    }

    /** A process took a new id. */
    public void idChanged(NodeId before, NodeId after) {
        byId.put(after, process(before));
    }

    /**
     * A process received an event, perhaps its own.
     *
     * @throws IllegalStateException if it should not have received it
     */
    public void received(ProcessEvents receiver, UserEvent event, long nowNanos) {
        ProcessEvents publisher = process(event.publisher());
        if (publisher == receiver) {
            receiver.publishes(event, nowNanos);
            return;
        }
        String problem = receiver.receives(publisher, event);
        if (!problem.isEmpty()) {
            throw new IllegalStateException("Event " + event.number() + " of " + event.publisher() + " " + problem);
        }
    }

    /** A process was told that it may have missed events. */
    public void lost(ProcessEvents receiver, EventsLost lost, long nowNanos) {
        receiver.loses(process(lost.publisher()), lost, nowNanos);
    }

    /** A process leaves, and lists a member as live at this moment. */
    public void leavesWhileListing(ProcessEvents publisher, NodeId member) {
        publisher.listedAtLeave.add(process(member));
    }

    /** A process that is not cut off itself leaves, and lists a member as dead at this moment. */
    public void leavesWithout(ProcessEvents publisher, NodeId member) {
        ProcessEvents dead = byId.get(member);
        if (dead != null) {
            publisher.deadAtLeave.add(dead);
        }
    }

    /** A process that leaves was told that these members have not confirmed its events. */
    public void unconfirmed(ProcessEvents publisher, List<NodeId> members) {
        publisher.unconfirmedAtLeave = members.stream().map(this::process).collect(Collectors.toSet());
    }

    /**
     * Returns a line for each event that a live process has missed without being told. Excuses only
     * an event that no live process has, and only if its publisher crashed, did not know the
     * receiver when it left, was cut off then, or was told of the loss.
     */
    public List<String> silentGaps(Collection<ProcessEvents> live) {
        List<String> gaps = new ArrayList<>();
        for (ProcessEvents receiver : live) {
            for (ProcessEvents publisher : processes) {
                if (publisher == receiver) {
                    continue;
                }
                for (long number : receiver.missing(publisher)) {
                    if (live.contains(publisher)
                            || publisher.hasLeftRelyingOn(receiver)
                            || publisher.deadAtLeave.contains(receiver)
                            || live.stream().anyMatch(other -> other.has(publisher, number))) {
                        gaps.add(name(receiver) + " misses " + number + " of " + name(publisher));
                    }
                }
            }
        }
        return gaps;
    }

    private ProcessEvents process(NodeId id) {
        return Objects.requireNonNull(byId.get(id), () -> "unknown process " + id);
    }

    private String name(ProcessEvents process) {
        return byId.entrySet().stream()
                .filter(entry -> entry.getValue() == process)
                .map(entry -> entry.getKey().toString())
                .sorted()
                .findFirst()
                .orElseThrow();
    }
}
