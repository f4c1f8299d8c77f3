package io.gossipdiscovery.fuzzing;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that happens to a node. As bytes: {@code kind 1 · argument 1}, and for a packet {@code
 * length 2 · packet}.
 *
 * @param argument 0 to 255. Its meaning depends on the kind
 * @param packet empty unless the kind is {@link Kind#PACKET}
 */
record Step(Kind kind, int argument, byte[] packet) {
    /** Maximum number of steps. The rest of the input is ignored, so that each run is short. */
    private static final int MAX_STEPS = 64;

    private static final Kind[] KINDS = Kind.values();

    /** Add new kinds at the end, because saved input contains their numbers. */
    enum Kind {
        /** A packet arrives, by UDP if the argument is 0, otherwise by TCP. */
        PACKET,
        /** Time passes. The argument says how much. */
        WAIT,
        /** The process is paused. The argument says for how long. */
        PAUSE,
        /** The neighbour can be reached if the argument is odd, and cannot if it is even. */
        CONNECT,
        /** A member, chosen by the argument, accepts a TCP connection. */
        TCP_ACCEPTED,
        /** A member refuses a TCP connection. */
        TCP_REFUSED,
        /** A member closes a lifeline. */
        LIFELINE_BROKEN,
        /** The application asks for a probe of a member. */
        CHECK_NOW,
        /** The application registers an instance. Its port is the argument. 0: no instance. */
        REGISTER,
        /** The application waits until others have its metadata. The argument is the fraction. */
        AWAIT_VISIBLE,
        /** The application ends. */
        LEAVE,
        /** The application publishes an event. The argument determines its size. */
        PUBLISH,
        /** The application asks all members. The argument says how long it waits. */
        QUERY
    }

    Step(Kind kind, int argument) {
        this(kind, argument, new byte[0]);
    }

    static List<Step> read(byte[] input) {
        ByteBuffer in = ByteBuffer.wrap(input);
        List<Step> steps = new ArrayList<>();
        while (in.remaining() >= 2 && steps.size() < MAX_STEPS) {
            Kind kind = KINDS[(in.get() & 0xff) % KINDS.length];
            int argument = in.get() & 0xff;
            int length = kind == Kind.PACKET && in.remaining() >= 2 ? in.getShort() & 0xffff : 0;
            byte[] packet = new byte[Math.min(length, in.remaining())];
            in.get(packet);
            steps.add(new Step(kind, argument, packet));
        }
        return steps;
    }

    static byte[] write(List<Step> steps) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Step step : steps) {
            out.write(step.kind.ordinal());
            out.write(step.argument);
            if (step.kind == Kind.PACKET) {
                out.write(step.packet.length >>> 8);
                out.write(step.packet.length);
                out.writeBytes(step.packet);
            }
        }
        return out.toByteArray();
    }
}
