package io.gossipdiscovery.sim;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.history.EventHistory;
import io.gossipdiscovery.sim.history.Generation;
import io.gossipdiscovery.sim.history.GenerationHistory;
import io.gossipdiscovery.sim.history.Views;
import io.gossipdiscovery.sim.network.SimNetwork;
import io.gossipdiscovery.sim.runtime.SimFailure;
import io.gossipdiscovery.sim.runtime.SimLoop;
import io.gossipdiscovery.sim.trace.Trace;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** What all parts of one simulation share. */
final class SimWorld {
    private final SimSetup setup;
    private final SimLoop loop = new SimLoop();
    private final Trace trace;
    private final GenerationHistory generations;
    private final Views views;
    private final EventHistory events = new EventHistory();
    private final Detections detections = new Detections(this);
    private final Invariants invariants = new Invariants(this);
    private final SimNode[] nodes;
    private final SimNetwork network;

    SimWorld(SimSetup setup) {
        this.setup = setup;
        this.trace = new Trace(loop, node -> setup.configOf(node).cluster(), setup.traceTo(), setup.traceListener());
        this.generations = new GenerationHistory(setup.nodes());
        this.views = new Views(setup.nodes());
        this.nodes = new SimNode[setup.nodes()];
        SplittableRandom random = new SplittableRandom(setup.seed());
        this.network = new SimNetwork(loop, trace, random.split(), setup.quality(), Arrays.asList(nodes));
        Arrays.setAll(nodes, i -> new SimNode(this, i, setup.configOf(i), random.split()));
    }

    SimSetup setup() {
        return setup;
    }

    SimLoop loop() {
        return loop;
    }

    long nowNanos() {
        return loop.nowNanos();
    }

    SimNode node(int index) {
        return nodes[index];
    }

    List<SimNode> nodes() {
        return Arrays.asList(nodes);
    }

    SimNetwork network() {
        return network;
    }

    Trace trace() {
        return trace;
    }

    GenerationHistory generations() {
        return generations;
    }

    Views views() {
        return views;
    }

    EventHistory events() {
        return events;
    }

    Detections detections() {
        return detections;
    }

    Invariants invariants() {
        return invariants;
    }

    /** What a node knows about a member has changed. */
    void memberChanged(SimNode node, @Nullable Member before, @Nullable Member after) {
        if (after != null && after.id().address().equals(node.address())) {
            Generation generation = generations.find(node.index(), after.id());
            if (generation != null) {
                generation.changed(after);
            }
        }
        trace.memberChanged(node.index(), before, after);
        SimNode member = invariants.checkChange(node, before, after);
        views.set(node.index(), member.index(), after);
        if (after != null && Views.rank(before) != Views.rank(after)) {
            detections.statusChanged(node, member, after);
        }
    }

    /** A node took a new generation while it was running. */
    void generationChanged(SimNode node, NodeId before, NodeId after) {
        trace.note(node.index(), "changes id", after);
        invariants.checkNewId(node, before, after);
        node.changeId(after);
        events.idChanged(before, after);
    }

    /** Returns the error that ends the simulation, with all that is needed to repeat it. */
    SimFailure failure(String what, @Nullable Throwable cause) {
        String text = """
                %s
                  scenario  %s
                  seed      %d   (to repeat it: -Dsim.seed=%d, with all events: -Dsim.trace=true)
                  time      %s, event %d
                %s""".formatted(
                        what,
                        setup.scenario(),
                        setup.seed(),
                        setup.seed(),
                        Duration.ofNanos(nowNanos()),
                        loop.eventCount(),
                        trace.tail());
        return new SimFailure(text, cause);
    }
}
