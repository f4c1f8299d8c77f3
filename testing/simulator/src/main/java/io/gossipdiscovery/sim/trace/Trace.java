package io.gossipdiscovery.sim.trace;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.sim.history.Views;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.runtime.SimLoop;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes one line for everything that happens. The last lines are part of the message of a failure.
 * All lines are printed if {@code -Dsim.trace=true} is set.
 *
 * <pre>
 *   event      number of the event, as in the message of a failure
 *   time       virtual seconds
 *   node       the node that acts; - is the network or the test
 *   what       send, recv, lost, blocked    what became of a packet
 *              member                       a node learned something about a member
 *              anything else                what the node did, or what was done to it
 *   peer       the other node, if there is one
 *   detail     of a packet: transport, bytes, message, rumors
 *              of a member: number, status, incarnation i, generation g, metadata version v
 * </pre>
 */
public final class Trace {
    /** Stands for the network or the test itself. */
    public static final int NO_NODE = -1;

    /** Number of lines in the message of a failure. */
    private static final int KEPT_LINES = 200;

    private static final int MAX_LINE_CHARS = 300;

    /** Larger packets are written without their content. */
    private static final int MAX_CONTENT_BYTES = 4096;

    private final SimLoop loop;
    private final IntFunction<String> clusterOf;
    private final @Nullable PrintStream out;
    private final TraceListener listener;
    private final Line[] ring = new Line[KEPT_LINES];
    private final CRC32C checksum = new CRC32C();
    private long lineCount;
    private long fingerprint = 1;

    /**
     * Creates a trace.
     *
     * @param clusterOf returns the cluster name of a node
     * @param out prints all lines, or null
     */
    public Trace(SimLoop loop, IntFunction<String> clusterOf, @Nullable PrintStream out, TraceListener listener) {
        this.loop = loop;
        this.clusterOf = clusterOf;
        this.out = out;
        this.listener = listener;
        for (int i = 0; i < KEPT_LINES; i++) {
            ring[i] = new Line();
        }
    }

    /** Hash of everything that happened so far. Two runs are the same if their hashes are equal. */
    public long fingerprint() {
        return fingerprint;
    }

    public void note(int node, String what, Object detail) {
        Line line = startLine(node, what, NO_NODE);
        line.detail = detail;
        print(line);
        listener.note(node, what, detail);
    }

    public void memberChanged(int node, @Nullable Member before, @Nullable Member after) {
        Line line = startLine(node, "member", NO_NODE);
        line.detail = after != null ? after : before;
        line.isForgotten = after == null;
        addToFingerprint(Views.rank(after) + Views.metadataVersion(after));
        print(line);
        listener.memberChanged(node, before, after);
    }

    public void packet(String what, int node, int peer, TransportKind transport, ByteBuffer content) {
        Line line = startLine(node, what, peer);
        line.transport = transport;
        line.bytes = content.remaining();
        if (line.bytes <= MAX_CONTENT_BYTES) {
            line.copy(content);
        }
        checksum.reset();
        checksum.update(content.duplicate());
        addToFingerprint(checksum.getValue() << 24 | line.bytes);
        print(line);
        listener.packet(what, node, peer, transport, content);
    }

    /** Returns the last lines, oldest first. */
    public String tail() {
        StringBuilder text = new StringBuilder();
        text.append("       event      time   node  what     peer  detail\n");
        for (long i = Math.max(0, lineCount - KEPT_LINES); i < lineCount; i++) {
            text.append(ring[(int) (i % KEPT_LINES)].text()).append('\n');
        }
        return text.toString();
    }

    private Line startLine(int node, String what, int peer) {
        Line line = ring[(int) (lineCount++ % KEPT_LINES)];
        line.event = loop.eventCount();
        line.nanos = loop.nowNanos();
        line.node = node;
        line.what = what;
        line.peer = peer;
        line.transport = null;
        line.detail = null;
        line.isForgotten = false;
        addToFingerprint(line.nanos);
        addToFingerprint((long) node << 32 | peer & 0xffffffffL);
        return line;
    }

    private void addToFingerprint(long fact) {
        fingerprint = WireFormat.mix(fingerprint * 31 + fact);
    }

    private void print(Line line) {
        if (out != null) {
            out.println(line.text());
        }
    }

    /** One line. Reused, and turned into text only if somebody reads it. */
    private final class Line {
        private long event;
        private long nanos;
        private int node;
        private String what = "";
        private int peer;
        private @Nullable TransportKind transport;
        private @Nullable Object detail;
        private boolean isForgotten;
        private int bytes;
        private byte[] content = new byte[64];

        private void copy(ByteBuffer packet) {
            if (content.length < bytes) {
                content = new byte[Math.max(bytes, 2 * content.length)];
            }
            packet.get(packet.position(), content, 0, bytes);
        }

        private String text() {
            String text = String.format(
                    Locale.ROOT,
                    "%12d %14.6f %5s  %-8s %4s  %s",
                    event,
                    nanos / 1e9,
                    name(node),
                    what,
                    peer == NO_NODE ? "" : name(peer),
                    transport != null ? packetText(transport) : detailText());
            return text.length() <= MAX_LINE_CHARS ? text : text.substring(0, MAX_LINE_CHARS - 1) + "…";
        }

        private String name(int node) {
            return node == NO_NODE ? "-" : Integer.toString(node);
        }

        private String detailText() {
            if (!(detail instanceof Member member)) {
                return String.valueOf(detail);
            }
            return SimAddresses.node(member.id().address(), SimAddresses.MAX_NODES)
                    + " "
                    + (isForgotten ? "forgotten, was " : "")
                    + Views.text(Views.rank(member))
                    + " v"
                    + Views.metadataVersion(member);
        }

        private String packetText(TransportKind kind) {
            String text = bytes <= MAX_CONTENT_BYTES
                    ? PacketText.of(ByteBuffer.wrap(content, 0, bytes), clusterOf.apply(node))
                    : "";
            return kind + " " + bytes + " " + text;
        }
    }
}
