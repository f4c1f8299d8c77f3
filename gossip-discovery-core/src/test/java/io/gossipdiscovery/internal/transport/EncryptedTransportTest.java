package io.gossipdiscovery.internal.transport;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.KeyWarnings;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class EncryptedTransportTest {
    private final EventLoopThread eventLoop = EventLoopThread.open(new Counters());
    private final Queue<SubstituteLoggingEvent> warnings = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        eventLoop.close();
    }

    @Test
    void aNodeWithoutTheKeyCausesAWarningButAReaderDoesNot() throws IOException {
        RecordingEnd end = new RecordingEnd(eventLoop, TcpLimits.DEFAULT);
        InetAddress ip = end.address.inet();
        KeyRing keys = KeyRing.parse(List.of(EncryptionKey.generate()), "default");
        Transport encrypted = new EncryptedTransport(
                SocketTransport.bind(eventLoop, ip, 0, TcpLimits.DEFAULT),
                new PacketCipher("default", keys, new SecureRandom()),
                new KeyWarnings(
                        new EventRecordingLogger(new SubstituteLogger("test", warnings, false), warnings),
                        NodeConfig.lan().key(EncryptionKey.generate())),
                () -> false);
        eventLoop.loop().submit(() -> encrypted.open(end)).syncUninterruptibly();
        Address address = Address.of(ip, encrypted.port());

        assertThatExceptionOfType(NodeClient.WrongKeyException.class)
                .isThrownBy(() -> new NodeClient(NodeConfig.lan().security(it -> it.withMode(SecurityMode.NONE)))
                        .members(address));
        assertThat(end.rejections).contains(DropReason.NOT_ENCRYPTED);
        assertThat(warnings).isEmpty();

        end.send(TransportKind.TCP, address, new byte[] {'G', 'D', 0});
        await("the node is logged").until(() -> warnings.size() == 1);

        assertThat(end.strangers).isEmpty();
        end.send(
                TransportKind.UDP,
                address,
                new PacketCipher("other", keys, new SecureRandom())
                        .refusal(false)
                        .array());
        await("a refusal is passed on").until(() -> end.strangers.contains(end.address));
    }
}
