package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.Swim;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.runtime.Listeners;
import io.gossipdiscovery.swim.runtime.TcpEvent;
import io.gossipdiscovery.swim.runtime.Timers;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Drives the protocol on the event loop: passes packets, commands and the time to {@link Swim}, and
 * wakes it at its next deadline.
 *
 * <p>After a process pause, the driver reads queued packets before it runs overdue timers.
 * Otherwise, probes would time out although their replies are waiting in the socket buffer.
 */
public final class ProtocolDriver implements TransportListener {
    /** Callbacks from the driver to the node that owns it. Called on the event loop. */
    public interface Owner {
        /** Called after all input of one event loop iteration has been handled. */
        void turnEnded();

        /**
         * Called when handling a packet, command or timer throws an exception. The node goes on.
         */
        void failed(Throwable e);

        /** A TCP connection that this node opened was accepted or refused. */
        void tcpEnded(Address to, boolean isAccepted);

        /** Returns what happened to a member, one line for each event, for a read-only client. */
        List<String> historyOf(Address member);
    }

    /**
     * If a timer fires at least this late, the process was probably paused. The driver then reads
     * the queued packets before it runs timers, so that replies which have already arrived do not
     * count as missing.
     */
    private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * After a process pause, all waiting packets count as read once this many event loop iterations
     * in a row have delivered none. One is too few, as a TCP connection must be accepted first.
     */
    private static final int EMPTY_TURNS = 3;

    /**
     * Maximum number of event loop iterations for reading the packets that piled up during a
     * process pause. After that, overdue timers run even if more packets wait.
     */
    private static final int MAX_READING_TURNS = 128;

    /** Minimum wake-up delay after an exception, so repeated failures cannot cause a busy loop. */
    private static final long FAILURE_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventLoop loop;
    private final Transport transport;
    private final Swim swim;
    private final Listeners listeners;
    private final Owner owner;

    private boolean isTurnOpen;
    private boolean hasFailed;
    private boolean isStopped;
    private long deadlineNanos = Timers.NO_DEADLINE;
    private @Nullable Future<?> nextWakeUp;
    private int readingTurns;
    private int emptyTurns;

    public ProtocolDriver(
            EventLoopThread eventLoop,
            Transport transport,
            Swim swim,
            Listeners listeners,
            Owner owner) {
        loop = eventLoop.loop();
        this.transport = transport;
        this.swim = swim;
        this.listeners = listeners;
        this.owner = owner;
    }

    /** Starts the protocol and begins to receive packets. Thread-safe. */
    public void start() {
        command(
                now -> {
                    swim.start(now);
                    transport.open(this);
                });
    }

    /**
     * Runs a command on the event loop with the current {@link System#nanoTime}. Does nothing if
     * the event loop has ended. Thread-safe.
     */
    public void command(LongConsumer command) {
        try {
            loop.execute(() -> handle(command));
        } catch (RejectedExecutionException e) {
            // the node is closed
        }
    }

    /** Stops the protocol, which then ignores packets, commands and timers. Thread-safe. */
    public void stop() {
        command(
                now -> {
                    isStopped = true;
                    cancelWakeUp();
                });
    }

    @Override
    public boolean packetReceived(TransportKind kind, Address from, ByteBuffer packet) {
        emptyTurns = 0;
        handle(now -> swim.receive(now, kind, from, packet));
        return true;
    }

    @Override
    public void tcpChanged(Address to, TcpEvent event) {
        if (event != TcpEvent.LIFELINE_BROKEN) {
            owner.tcpEnded(to, event == TcpEvent.ACCEPTED);
        }
        handle(now -> swim.tcpChanged(now, to, event));
    }

    @Override
    public List<ByteBuffer> viewRequested(Address from, ByteBuffer request) {
        List<ByteBuffer> answer = new ArrayList<>();
        handle(now -> answer.addAll(swim.answerReader(now, from, request, owner::historyOf)));
        return answer;
    }

    @Override
    public void packetRejected(Address from, Rejection reason) {
        handle(now -> listeners.notify(l -> l.packetRejected(from, reason)));
    }

    private void handle(LongConsumer input) {
        if (isStopped) {
            return;
        }
        try {
            input.accept(System.nanoTime());
        } catch (Throwable e) { // the node must go on
            failed(e);
        }
        if (!isTurnOpen) {
            isTurnOpen = true;
            loop.execute(this::endTurn);
        }
    }

    /**
     * Updates the member list that the application reads, then sends the queued packets. The order
     * matters: those packets may acknowledge updates, which must be visible here by then.
     */
    private void endTurn() {
        isTurnOpen = false;
        if (!isStopped) {
            try {
                owner.turnEnded();
            } catch (Throwable e) {
                failed(e);
            }
        }
        transport.flush();
        if (!isStopped) {
            scheduleWakeUp();
        }
    }

    private void failed(Throwable e) {
        hasFailed = true;
        owner.failed(e);
    }

    private void scheduleWakeUp() {
        if (nextWakeUp != null && isLate()) {
            return; // the late wake-up reads all waiting packets first
        }
        long next = swim.nextDeadlineNanos();
        if (next == deadlineNanos && !hasFailed) {
            return;
        }
        cancelWakeUp();
        deadlineNanos = next;
        if (next != Timers.NO_DEADLINE) {
            long delay = Math.max(hasFailed ? FAILURE_DELAY_NANOS : 0, next - System.nanoTime());
            nextWakeUp = loop.schedule(this::wakeUp, delay, TimeUnit.NANOSECONDS);
        }
        hasFailed = false;
    }

    private void cancelWakeUp() {
        if (nextWakeUp != null) {
            nextWakeUp.cancel(false);
            nextWakeUp = null;
        }
        deadlineNanos = Timers.NO_DEADLINE;
    }

    private boolean isLate() {
        return System.nanoTime() - deadlineNanos >= LATE_NANOS;
    }

    private void wakeUp() {
        if (isLate() && emptyTurns < EMPTY_TURNS && readingTurns < MAX_READING_TURNS) {
            emptyTurns++;
            readingTurns++;
            // A 1 ns delay lets the event loop read the sockets first; a delay of 0 would not.
            nextWakeUp = loop.schedule(this::wakeUp, 1, TimeUnit.NANOSECONDS);
            return;
        }
        readingTurns = 0;
        emptyTurns = 0;
        nextWakeUp = null;
        deadlineNanos = Timers.NO_DEADLINE;
        handle(swim::advance);
    }
}
