package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Creates the nonces of outgoing packets: a random session id and a packet counter. Not
 * thread-safe.
 *
 * <p>AES-GCM is safe only if no nonce is used twice (NIST SP 800-38D §8). If a process is copied
 * with its memory, both copies have the same session. So new sessions start whenever the clocks
 * show that the process may have been restored from a snapshot.
 */
final class Nonces {
    /**
     * The size of a session id, which is the random part of a nonce. The key that encrypts a packet
     * is derived from this id.
     */
    static final int SESSION_BYTES = 16;

    /** The size of a session id and a packet counter. */
    static final int BYTES = SESSION_BYTES + Integer.BYTES;

    /**
     * If the wall clock and the monotonic clock drift apart by more than this between two packets,
     * the process may have been restored from a memory snapshot. Two processes restored from one
     * snapshot would use the same nonces, so the random part of the nonces (the session id) is then
     * generated anew.
     */
    private static final long MAX_DRIFT_MILLIS = 100;

    /**
     * If a node has sent no UDP packet for this long, it generates new session ids to avoid reusing
     * a nonce. A node with peers sends a UDP packet in every probe interval, so a long gap suggests
     * that the process was restored from a snapshot. This rule does not apply to read-only clients,
     * which use only TCP.
     */
    private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final RandomGenerator random;
    private final InstantSource wallClock;
    private final LongSupplier nanoClock;

    // UDP and TCP use separate sessions, so that a slow TCP packet is not mistaken for a replay
    // after many newer UDP packets.
    private final Session udp = new Session();
    private final Session tcp = new Session();

    /**
     * The difference between the wall clock and the monotonic clock when the last packet was sent.
     * A jump in this value suggests that the process was restored from a snapshot.
     */
    private long offsetMillis;

    private long lastUdpNanos;

    Nonces(RandomGenerator random, InstantSource wallClock, LongSupplier nanoClock) {
        this.random = random;
        this.wallClock = wallClock;
        this.nanoClock = nanoClock;
        offsetMillis = offsetMillis(nanoClock.getAsLong());
    }

    byte[] next(TransportKind transport) {
        long nowNanos = nanoClock.getAsLong();
        long offset = offsetMillis(nowNanos);
        boolean wasSilent = udp.counter != 0 && nowNanos - lastUdpNanos > MAX_SILENCE_NANOS;
        if (wasSilent || Math.abs(offset - offsetMillis) > MAX_DRIFT_MILLIS) {
            udp.counter = 0;
            tcp.counter = 0;
        }
        offsetMillis = offset;
        if (transport == TransportKind.TCP) {
            return tcp.next(nowNanos);
        }
        lastUdpNanos = nowNanos;
        return udp.next(nowNanos);
    }

    private long offsetMillis(long nowNanos) {
        return wallClock.millis() - TimeUnit.NANOSECONDS.toMillis(nowNanos);
    }

    private final class Session {
        private long idHigh;
        private long idLow;

        /**
         * The number of the next packet. Whenever it is 0, initially or after wrapping around, a
         * new session id is generated so that no nonce repeats.
         */
        private int counter;

        private byte[] next(long nowNanos) {
            if (counter == 0) {
                idHigh = random.nextLong();
                // Mix in the time, because processes restored from the same snapshot would generate
                // the same random numbers.
                idLow = random.nextLong() ^ WireFormat.mix(WireFormat.mix(nowNanos) ^ wallClock.millis());
            }
            return ByteBuffer.allocate(BYTES)
                    .putLong(idHigh)
                    .putLong(idLow)
                    .putInt(counter++)
                    .array();
        }
    }
}
