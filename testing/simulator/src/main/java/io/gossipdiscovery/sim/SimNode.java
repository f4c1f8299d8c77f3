package io.gossipdiscovery.sim;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.sim.history.Generation;
import io.gossipdiscovery.sim.history.ProcessEvents;
import io.gossipdiscovery.sim.history.ProcessQueries;
import io.gossipdiscovery.sim.history.Views;
import io.gossipdiscovery.sim.network.Host;
import io.gossipdiscovery.sim.network.Lifeline;
import io.gossipdiscovery.sim.network.SimPacket;
import io.gossipdiscovery.sim.network.Traffic;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One simulated machine with an address. It runs one process after the other. Tests read its state
 * here and change it through {@link SimCluster}.
 *
 * <p>Each process has a clock that starts at a random time, as clocks of JVMs do. A paused process
 * receives its packets when it resumes, before its timers run.
 */
public final class SimNode implements Host {
    /** Maximum number of packets that wait for a paused process, as in the buffer of a socket. */
    static final int INBOX_PACKETS = 256;

    /** Generations are the virtual time in milliseconds plus this. */
    private static final long FIRST_GENERATION = 1000;

    /** More wake-ups than this at one moment are a busy loop. */
    private static final int MAX_WAKE_UPS = 100;

    private static final long NEVER = Long.MAX_VALUE;

    private enum State {
        ABSENT,
        RUNNING,
        PAUSED,
        ASLEEP,
        CRASHED,
        KILLED,
        LEFT
    }

    private final SimWorld world;
    private final int index;
    private final NodeConfig config;
    private final SplittableRandom random;
    private final ArrayDeque<SimPacket> inbox = new ArrayDeque<>();
    private final List<Lifeline> brokenLifelines = new ArrayList<>();
    private State state = State.ABSENT;

    @SuppressWarnings("NullAway.Init") // set by the first start, as the next three
    private Generation generation;

    @SuppressWarnings("NullAway.Init")
    private NodeOutput output;

    @SuppressWarnings("NullAway.Init")
    private SwimProtocol protocol;

    @SuppressWarnings("NullAway.Init")
    private SimClocks clocks;

    private SimCpu cpu;
    private boolean isLeaving;
    private long nextWakeUpNanos = NEVER;
    private long lastWakeUpNanos = NEVER;
    private int wakeUps;

    SimNode(SimWorld world, int index, NodeConfig config, SplittableRandom random) {
        this.world = world;
        this.index = index;
        this.config = config;
        this.random = random;
        this.cpu = new SimCpu(world, this);
    }

    public int index() {
        return index;
    }

    public Address address() {
        return SimAddresses.of(index);
    }

    public NodeConfig config() {
        return config;
    }

    /** Whether a process runs and is not paused. */
    public boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Whether a process runs, is paused or sleeps. */
    @Override
    public boolean isAlive() {
        return state == State.RUNNING || state == State.PAUSED || state == State.ASLEEP;
    }

    /** The id of the latest process. */
    public NodeId id() {
        return protocol.self();
    }

    /** Returns how this node sees another one, or nothing if it does not know it. */
    public Optional<MemberStatus> status(int member) {
        return Optional.ofNullable(Views.status(world.views().rank(index, member)));
    }

    /** Returns the version of a member's metadata that this node has, or 0. */
    public long metadataVersion(int member) {
        return world.views().metadataVersion(index, member);
    }

    /** All members that this node knows, itself first. */
    public List<Member> members() {
        return protocol.members();
    }

    public long viewHash() {
        return protocol.viewHash();
    }

    public boolean isIsolated() {
        return protocol.isIsolated();
    }

    public int localHealth() {
        return protocol.localHealth();
    }

    /** Whether the present process has just started, and expects to learn of further members. */
    public boolean expectsMembers() {
        return protocol.expectsMembers();
    }

    /** Whether the present process has received a peer's member list. */
    public boolean hasViewOfPeer() {
        return protocol.hasViewOfPeer();
    }

    /** Whether the present process is learning the cluster again, so its members are incomplete. */
    public boolean isRejoining() {
        return output.isRejoining();
    }

    /** Passes the changes of the present process's members on. It may only schedule work. */
    public void listen(MemberListener listener) {
        output.listen(listener);
    }

    SimCpu cpu() {
        return cpu;
    }

    /** Whether the process cannot keep up, so that it may rightly be taken for dead. */
    boolean isOverloaded() {
        return cpu.isLimited();
    }

    /** The catalog that an application on this node would see. */
    public Catalog catalog() {
        return output.catalog();
    }

    /** Returns the result of a wait of the present process, or nothing while it lasts. */
    public Optional<Visibility> visibility(long waitId) {
        return output.waits().result(waitId);
    }

    /** The events of the present process. */
    public ProcessEvents events() {
        return output.events();
    }

    /** The queries of the present process. */
    public ProcessQueries queries() {
        return output.queries();
    }

    /** Whether the present process has been told to leave. */
    public boolean isLeaving() {
        return isLeaving;
    }

    /** Number of packets that the present process has rejected. */
    public long rejections() {
        return output.rejections();
    }

    /** What this node has sent since its first start. */
    public Traffic traffic() {
        return world.network().sentBy(index);
    }

    /** The present generation, or the last one. */
    Generation generation() {
        return generation;
    }

    @Override
    public @Nullable Object process() {
        return protocol;
    }

    @Override
    public boolean refusesConnections() {
        return state == State.KILLED || state == State.LEFT;
    }

    /** The process has a new id. */
    void changeId(NodeId id) {
        generation.ended(world.nowNanos());
        generation = world.generations().start(index, id);
        if (isLeaving) {
            generation.leaves();
        }
    }

    /** Whether an earlier process had this generation. */
    public boolean hasUsed(long number) {
        return world.generations().find(index, new NodeId(address(), number)) != null;
    }

    void start(long wantedGeneration, List<Instance> instances) {
        require(!isAlive(), "start");
        require(wantedGeneration < 1 || !hasUsed(wantedGeneration), "reuse a generation");
        long lowest = generation == null ? 1 : generation.id().generation() + 1;
        long number = wantedGeneration > 0
                ? wantedGeneration
                : Math.max(FIRST_GENERATION + world.nowNanos() / 1_000_000, lowest);
        NodeId id = new NodeId(address(), number);
        state = State.RUNNING;
        nextWakeUpNanos = NEVER;
        isLeaving = false;
        clocks = new SimClocks(world, random.nextLong(-1L << 50, 1L << 50));
        generation = world.generations().start(index, id);
        world.views().clear(index);
        world.trace().note(index, "starts", id);
        output = new NodeOutput(world, this);
        protocol = world.setup().protocol().create(id, config, random.split(), output, output);
        protocol.start(clocks.nanos());
        protocol.compareClocks(clocks.nanos(), clocks.wallMillis());
        protocol.setSeeds(clocks.nanos(), world.setup().seedsOf(index));
        protocol.setInstances(clocks.nanos(), instances);
        inputHandled();
    }

    /** Ends the process. If its machine goes on, it refuses connections from now on. */
    void end(boolean withMachine) {
        require(isAlive(), "end");
        stop(withMachine ? State.CRASHED : State.KILLED, withMachine ? "crashes" : "is killed");
    }

    void pause() {
        require(isRunning(), "pause");
        state = State.PAUSED;
        world.trace().note(index, "pauses", "");
    }

    void sleep() {
        require(isRunning(), "sleep");
        state = State.ASLEEP;
        clocks.stop();
        world.trace().note(index, "sleeps", "");
    }

    void resume() {
        require(isAlive() && !isRunning(), "resume");
        if (state == State.ASLEEP) {
            clocks.proceed();
            protocol.compareClocks(clocks.nanos(), clocks.wallMillis());
        }
        state = State.RUNNING;
        world.trace().note(index, "resumes", inbox.size());
        nextWakeUpNanos = NEVER; // the wake-up may have been missed
        while (!inbox.isEmpty()) {
            read(inbox.remove());
        }
        brokenLifelines.forEach(this::readBrokenLifeline);
        brokenLifelines.clear();
        runTimers();
        inputHandled();
        cpu.proceed();
    }

    void leave() {
        require(isRunning(), "leave");
        isLeaving = true;
        generation.leaves();
        world.trace().note(index, "leaves", "");
        protocol.leave(clocks.nanos());
        inputHandled();
    }

    /** Passes a command of the application to the running process, with the time on its clock. */
    void command(String what, ObjLongConsumer<SwimProtocol> command) {
        require(isRunning(), what);
        command.accept(protocol, clocks.nanos());
        inputHandled();
    }

    SimClocks clocks() {
        return clocks;
    }

    NodeOutput output() {
        return output;
    }

    @Override
    public boolean receive(SimPacket packet) {
        if (state == State.PAUSED && inbox.size() < INBOX_PACKETS) {
            inbox.add(packet);
            return true;
        }
        if (state != State.RUNNING || packet.transport() == TransportKind.UDP && cpu.waitingInputs() >= INBOX_PACKETS) {
            return false;
        }
        input(() -> read(packet));
        return true;
    }

    /** Handles an input of the running process, at once unless its CPU time is limited. */
    void input(Runnable work) {
        if (cpu.isLimited()) {
            cpu.input(work);
        } else {
            work.run();
            inputHandled();
        }
    }

    private void read(SimPacket packet) {
        int from = packet.from();
        world.trace().packet("recv", index, from, packet.transport(), packet.content());
        Address source = world.network().sourceAddress(from);
        protocol.receive(clocks.nanos(), packet.transport(), source, packet.content());
        packet.overwrite();
    }

    @Override
    public void tcpAccepted(@Nullable Object process, Address by) {
        if (state == State.RUNNING && process == protocol) {
            input(() -> protocol.tcpAccepted(clocks.nanos(), by));
        }
    }

    @Override
    public void tcpRefused(@Nullable Object process, Address by) {
        if (state == State.RUNNING && process == protocol) {
            input(() -> protocol.tcpRefused(clocks.nanos(), by));
        }
    }

    @Override
    public void lifelineBroken(Lifeline lifeline) {
        if (isAlive() && !isRunning()) {
            brokenLifelines.add(lifeline);
        } else if (state == State.RUNNING) {
            input(() -> readBrokenLifeline(lifeline));
        }
    }

    private void readBrokenLifeline(Lifeline lifeline) {
        if (world.network().lifelines().remove(lifeline)) {
            world.trace().note(index, "lifeline broken", lifeline.to());
            protocol.lifelineBroken(clocks.nanos(), SimAddresses.of(lifeline.to()));
        }
    }

    private void wakeUp() {
        if (state != State.RUNNING || nextWakeUpNanos != world.nowNanos()) {
            return; // scheduled for an earlier deadline, or for another process
        }
        nextWakeUpNanos = NEVER;
        if (cpu.isLimited()) {
            cpu.timersDue();
        } else {
            runTimers();
            inputHandled();
        }
    }

    void runTimers() {
        if (protocol.nextDeadlineNanos() <= clocks.nanos()) {
            wakeUps = lastWakeUpNanos == world.nowNanos() ? wakeUps + 1 : 0;
            lastWakeUpNanos = world.nowNanos();
            require(wakeUps < MAX_WAKE_UPS, "sleep: it wants to run again and again");
            world.trace().note(index, "wakes up", "");
            protocol.advance(clocks.nanos());
        }
    }

    /** After each input: stops the process if it has left, or ends the iteration. */
    void inputHandled() {
        if (output.hasLeft()) {
            stop(State.LEFT, "stops");
        } else {
            endIteration();
        }
    }

    /** Updates the catalog, and schedules the next wake-up. */
    void endIteration() {
        output.iterationEnded();
        long deadline = protocol.nextDeadlineNanos();
        if (deadline == NEVER) {
            return;
        }
        long at = Math.max(clocks.toVirtualNanos(deadline), world.nowNanos());
        if (at < nextWakeUpNanos) {
            nextWakeUpNanos = at;
            world.loop().at(at, this::wakeUp);
        }
    }

    private void stop(State next, String what) {
        state = next;
        nextWakeUpNanos = NEVER;
        generation.ended(world.nowNanos());
        cpu = new SimCpu(world, this);
        inbox.clear();
        brokenLifelines.clear();
        world.network().lifelines().processEnded(index);
        world.trace().note(index, what, "");
    }

    private void require(boolean isPossible, String what) {
        if (!isPossible) {
            throw world.failure("node " + index + " is " + state + " and cannot " + what, null);
        }
    }
}
