package io.gossipdiscovery.sim;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.history.Generation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** All {@link Detection}s of a simulation, in the order of time. */
public final class Detections {
    /** A simulation with more detections than this is stopped. */
    private static final int MAX_DETECTIONS = 5_000_000;

    private final SimWorld world;
    private final List<Detection> all = new ArrayList<>();

    Detections(SimWorld world) {
        this.world = world;
    }

    public List<Detection> all() {
        return List.copyOf(all);
    }

    public List<Detection> of(MemberStatus status, Detection.Kind kind) {
        return all.stream()
                .filter(d -> d.status() == status && d.kind() == kind)
                .toList();
    }

    /** Members that were seen as DEAD although they were running and reachable. */
    public List<Detection> falseDeaths() {
        return of(MemberStatus.DEAD, Detection.Kind.FALSE_POSITIVE);
    }

    /**
     * Returns how long after the end of a process each other node saw it as DEAD or LEFT. Nodes
     * that do not see it yet are left out.
     */
    public List<Duration> detectionTimes(int node) {
        Generation ended = world.generations().lastEnded(node);
        boolean[] isCounted = new boolean[world.nodes().size()];
        List<Duration> times = new ArrayList<>();
        for (Detection detection : all) {
            if (ended != null
                    && detection.kind() == Detection.Kind.CORRECT
                    && detection.member().equals(ended.id())
                    && detection.status().compareTo(MemberStatus.DEAD) >= 0
                    && !isCounted[detection.node()]) {
                isCounted[detection.node()] = true;
                times.add(detection.at().minusNanos(ended.endNanos()));
            }
        }
        return times;
    }

    /** A node sees a member with another status. */
    void statusChanged(SimNode node, SimNode member, Member after) {
        if (after.status() == MemberStatus.ALIVE || node == member) {
            return;
        }
        if (all.size() == MAX_DETECTIONS) {
            throw world.failure("More than " + MAX_DETECTIONS + " detections", null);
        }
        Duration now = Duration.ofNanos(world.nowNanos());
        Detection.Kind kind = kind(node, member, after);
        all.add(new Detection(now, node.index(), after.id(), after.status(), kind));
    }

    private Detection.Kind kind(SimNode node, SimNode member, Member after) {
        // The invariants were checked before: this generation exists.
        Generation generation = Objects.requireNonNull(world.generations().find(member.index(), after.id()));
        if (generation.hasEnded() || generation.isLeaving()) {
            return Detection.Kind.CORRECT;
        }
        if (!member.isRunning()
                || member.isOverloaded()
                || node.isOverloaded()
                || !world.network().isOpen(node.index(), member.index())) {
            generation.suspectedWhileUnreachable(after.incarnation());
            return Detection.Kind.UNREACHABLE;
        }
        return generation.wasSuspectedWhileUnreachable(after.incarnation())
                ? Detection.Kind.AFTERMATH
                : Detection.Kind.FALSE_POSITIVE;
    }
}
