package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.swim.TestContext.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class RumorQueueTest {
    private final RumorQueue queue = new RumorQueue();
    private final PacketReader reader = new PacketReader("test");

    @Test
    void aRumorIsSentInALimitedNumberOfCopies() {
        queue.add(new Rumor.Alive(nodeId(1, 1), 1));
        for (int i = 0; i < 3; i++) {
            assertThat(packet(1400, 3)).hasSize(1);
        }
        assertThat(queue.isEmpty()).isTrue();
        assertThat(packet(1400, 3)).isEmpty();
    }

    @Test
    void aNewerRumorReplacesTheOldOneAboutAMember() {
        queue.add(new Rumor.Alive(nodeId(1, 1), 1));
        queue.add(new Rumor.Suspect(nodeId(1, 1), 1, nodeId(2, 1), NO_REPLY));
        assertThat(packet(1400, 9)).containsExactly(new Rumor.Suspect(nodeId(1, 1), 1, nodeId(2, 1), NO_REPLY));
    }

    @Test
    void statusRumorsGoBeforeMetadataAndRarelySentOnesFirst() {
        Rumor metadata = new Rumor.MetadataVersion(nodeId(1, 1), 1);
        Rumor old = new Rumor.Alive(nodeId(1, 1), 1);
        Rumor fresh = new Rumor.Alive(nodeId(2, 1), 1);
        queue.add(metadata);
        queue.add(old);
        packet(1400, 9);
        queue.add(fresh);
        assertThat(packet(1400, 9)).containsExactly(fresh, old, metadata);
    }

    @Test
    void rumorsThatDoNotFitWaitForTheNextPacket() {
        for (int i = 0; i < 10; i++) {
            queue.add(new Rumor.Alive(nodeId(i, 1), 1));
        }
        int header = 2 + 4 + 8 + 3 + 15 + 8 + 2; // with an empty message
        assertThat(packet(header + 5 * 18, 1)).hasSize(5);
        assertThat(packet(header + 5 * 18, 1)).hasSize(5);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void aSuspicionIsSentLessOftenThanLastingRumors() {
        queue.add(new Rumor.Suspect(nodeId(1, 1), 1, nodeId(2, 1), NO_REPLY));
        queue.add(new Rumor.Alive(nodeId(3, 1), 2));
        Rumor dead = new Rumor.Dead(nodeId(4, 1), 1, nodeId(2, 1), 0, NO_REPLY, null);
        Rumor metadata = new Rumor.MetadataVersion(nodeId(5, 1), 1);
        queue.add(dead);
        queue.add(metadata);
        assertThat(packet(1400, 1, 2)).hasSize(4);
        assertThat(packet(1400, 1, 2)).containsExactly(dead, metadata);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void aRumorThatThePacketContainsAlreadyCountsAsSent() {
        queue.add(new Rumor.Suspect(nodeId(1, 1), 1, nodeId(2, 1), NO_REPLY));
        queue.add(new Rumor.MetadataVersion(nodeId(1, 1), 1));
        assertThat(packet(1400, 1, 1, nodeId(1, 1).address()))
                .containsExactly(new Rumor.MetadataVersion(nodeId(1, 1), 1));
        assertThat(queue.isEmpty()).isTrue();
    }

    private List<Rumor> packet(int bytes, int copies) {
        return packet(bytes, copies, copies);
    }

    private List<Rumor> packet(int bytes, int copies, int lastingCopies) {
        return packet(bytes, copies, lastingCopies, null);
    }

    private List<Rumor> packet(int bytes, int copies, int lastingCopies, Address included) {
        PacketWriter writer = new PacketWriter("test", bytes);
        writer.begin(nodeId(9, 1), 1, new Message.Gossip());
        queue.fill(writer, copies, lastingCopies, included);
        Address from = nodeId(9, 1).address();
        return reader.read(TransportKind.UDP, from, writer.finish()).rumors();
    }
}
