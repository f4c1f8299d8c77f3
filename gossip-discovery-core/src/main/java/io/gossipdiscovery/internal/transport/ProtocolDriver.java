package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.Listeners;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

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
        void iterationEnded(Swim swim);

        /**
         * Returns the reply to a read-only client's request, or empty if the request is unknown.
         */
        Optional<byte[]> readOnlyRequestReceived(Swim swim, byte[] request);
    }

    /**
     * If a timer fires at least this late, the process was probably paused. The driver then reads
     * the queued packets before it runs timers, so that replies which have already arrived do not
     * count as missing.
     */
    private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * After a process pause, the driver reads all queued packets before it runs timers. It assumes
     * that none are left after this many consecutive event loop iterations without a packet. A
     * single iteration is not enough, because it may only accept a TCP connection whose data is
     * read later.
     */
    private static final int EMPTY_ITERATIONS = 3;

    /**
     * Maximum number of event loop iterations for reading the packets that piled up during a
     * process pause. After that, overdue timers run even if more packets wait.
     */
    private static final int MAX_READING_ITERATIONS = 128;

    /** Minimum wake-up delay after an exception, so repeated failures cannot cause a busy loop. */
    private static final long FAILURE_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventLoopThread eventLoop;
    private final EventLoop loop;
    private final Transport transport;
    private final Swim swim;
    private final Listeners listeners;
    private final Owner owner;

    private boolean isStarted;
    private boolean isIterationOpen;
    private boolean hasFailed;
    private boolean isStopped;
    private long deadlineNanos = Timers.NO_DEADLINE;
    private volatile long dueNanos = System.nanoTime();
    private @Nullable Future<?> nextWakeUp;
    private int readingIterations;
    private int emptyIterations;

    public ProtocolDriver(EventLoopThread eventLoop, Transport transport, Swim swim, Listeners listeners, Owner owner) {
        this.eventLoop = eventLoop;
        loop = eventLoop.loop();
        this.transport = transport;
        this.swim = swim;
        this.listeners = listeners;
        this.owner = owner;
    }

    /** Starts the protocol with its first records, and begins to receive packets. Thread-safe. */
    public void start(List<MetadataRecord> records) {
        command(now -> {
            swim.start(now, records);
            isStarted = true;
            transport.open(this);
        });
    }

    /**
     * Runs a command on the event loop with the current {@link System#nanoTime}. Thread-safe.
     *
     * @return false if the command is ignored, because the event loop has failed or ended
     */
    public boolean command(LongConsumer command) {
        if (eventLoop.fatalError() != null) {
            return false;
        }
        try {
            loop.execute(() -> handle(command));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * Returns when the timers of the protocol must run next, as a {@link System#nanoTime}. If this
     * time stays in the past, the protocol makes no progress. Thread-safe.
     */
    public long dueNanos() {
        return dueNanos;
    }

    /** Stops the protocol, which then ignores packets, commands and timers. Thread-safe. */
    public void stop() {
        command(now -> {
            isStopped = true;
            cancelWakeUp();
        });
    }

    @Override
    public boolean packetReceived(TransportKind kind, Address from, ByteBuffer packet) {
        emptyIterations = 0;
        boolean[] isPingOfMember = {false};
        handle(now -> isPingOfMember[0] = swim.receive(now, kind, from, packet));
        return isPingOfMember[0];
    }

    @Override
    public void tcpChanged(Address to, TcpOutcome event) {

        handle(now -> swim.tcpChanged(now, to, event));
    }

    @Override
    public List<ByteBuffer> readOnlyRequestReceived(Address from, ByteBuffer request) {
        List<ByteBuffer> answer = new ArrayList<>();
        handle(now ->
                answer.addAll(swim.answerReader(now, from, request, it -> owner.readOnlyRequestReceived(swim, it))));
        return answer;
    }

    @Override
    public void refusalReceived(Address from) {

        handle(now -> swim.strangerAnswered(now, from));
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        handle(now -> listeners.notify(l -> l.packetRejected(from, reason)));
    }

    private void handle(LongConsumer input) {
        if (isStopped || eventLoop.fatalError() != null) {
            return;
        }
        try {
            long now = System.nanoTime();
            if (isStarted) {
                swim.compareClocks(now, System.currentTimeMillis());
            }
            input.accept(now);
        } catch (Throwable e) { // one failed input must not stop the protocol
            failed(e);
        }
        try {
            if (!isIterationOpen) {
                loop.execute(eventLoop.guarded(this::endIteration));
                isIterationOpen = true;
            }
        } catch (OutOfMemoryError e) {
            failed(e);
        }
    }

    /**
     * Updates the member list that the application reads, then sends the queued packets. The order
     * matters: those packets may acknowledge updates, and the local application must see an update
     * before it is acknowledged.
     */
    private void endIteration() {
        isIterationOpen = false;
        if (eventLoop.fatalError() != null) {
            return;
        }
        if (!isStopped) {
            try {
                owner.iterationEnded(swim);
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
        eventLoop.failed(e);
    }

    private void scheduleWakeUp() {
        if (nextWakeUp != null && isLate()) {
            return; // keep the overdue wake-up, which first reads the waiting packets
        }
        long next = swim.nextDeadlineNanos();
        if (next == deadlineNanos && !hasFailed) {
            return;
        }
        cancelWakeUp();
        deadlineNanos = next;
        dueNanos = next;
        if (next != Timers.NO_DEADLINE) {
            long delay = Math.max(hasFailed ? FAILURE_DELAY_NANOS : 0, next - System.nanoTime());
            nextWakeUp = loop.schedule(eventLoop.guarded(this::wakeUp), delay, TimeUnit.NANOSECONDS);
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
        if (isLate() && emptyIterations < EMPTY_ITERATIONS && readingIterations < MAX_READING_ITERATIONS) {
            emptyIterations++;
            readingIterations++;
            // A 1 ns delay lets the event loop read the sockets first; a delay of 0 would not.
            nextWakeUp = loop.schedule(eventLoop.guarded(this::wakeUp), 1, TimeUnit.NANOSECONDS);
            return;
        }
        readingIterations = 0;
        emptyIterations = 0;
        nextWakeUp = null;
        deadlineNanos = Timers.NO_DEADLINE;
        handle(swim::advance);
    }
}
