package io.gossipdiscovery.sim.trace;

import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;
import java.util.stream.Collectors;

/** A packet as text, for the trace. */
final class PacketText {
    private static final Address UNKNOWN = Address.v4(0, 1);

    private PacketText() {}

    static String of(ByteBuffer content, String cluster) {
        try {
            Packet packet = new PacketReader(cluster).read(TransportKind.UDP, UNKNOWN, content);
            return text(packet.message())
                    + packet.rumors().stream().map(rumor -> " | " + text(rumor)).collect(Collectors.joining());
        } catch (InvalidPacketException e) {
            return "invalid: " + e.reason();
        }
    }

    private static String text(Message message) {
        // The hashes of a sync request would fill the line.
        return message instanceof Message.SyncRequest ? "SyncRequest" : message.toString();
    }

    private static String text(Rumor rumor) {
        return rumor instanceof Rumor.MetadataRumor it
                ? "%s[about=%s, version=%d]".formatted(it.getClass().getSimpleName(), it.about(), it.version())
                : rumor.toString();
    }
}
