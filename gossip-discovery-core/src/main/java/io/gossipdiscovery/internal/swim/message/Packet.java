package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.List;

/**
 * A decoded packet: one message, and the rumors that travel with it.
 *
 * @param from the source address; behind NAT this differs from the sender's own address
 */
public record Packet(TransportKind transport, Address from, Header header, Message message, List<Rumor> rumors) {

    /**
     * The part of a packet that all wire versions can read.
     *
     * @param version the version of the rest of the packet, or {@link WireVersions#NONE}
     * @param spoken the versions that the sender speaks
     * @param targetGeneration the receiver's {@link NodeId#generation}, which lets a restarted node
     *     drop packets meant for its previous run; or {@link WireFormat#ANY_GENERATION}
     */
    public record Header(int version, WireVersions spoken, NodeId sender, long targetGeneration) {
        /**
         * A dummy header for decoding. {@link #readOrWrite} is an instance method, so it needs an
         * object even when it reads a new header.
         */
        static final Header ANY = new Header(0, WireVersions.CURRENT, Codec.ANY_NODE, 0);

        public Header {
            if (version != WireVersions.NONE && !spoken.contains(version)) {
                throw new IllegalArgumentException("the sender does not speak version " + version);
            }
        }

        /**
         * Returns whether this packet has no message, and serves only to tell the receiver which
         * wire versions the sender supports.
         */
        public boolean isVersionNotice() {
            return version == WireVersions.NONE;
        }

        Header readOrWrite(Codec codec) {
            return new Header(
                    codec.int8(version) & 0xff,
                    spoken.readOrWrite(codec),
                    codec.node(sender),
                    codec.int64(targetGeneration));
        }
    }

    public NodeId sender() {
        return header.sender();
    }

    public long targetGeneration() {
        return header.targetGeneration();
    }
}
