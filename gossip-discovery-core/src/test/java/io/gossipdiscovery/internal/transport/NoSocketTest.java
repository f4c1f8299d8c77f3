package io.gossipdiscovery.internal.transport;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a system without free file descriptors. */
class NoSocketTest {
    private static final Address NOBODY = Address.v4(0x7f000009, 9);
    private static final byte[] PACKET = {1, 2, 3};

    private RecordingEnd end;

    @BeforeEach
    void open() throws IOException {
        EventLoopThread poor = new EventLoopThread(new NoSockets(), new Counters());
        Duration patience = Duration.ofSeconds(20);
        end = new RecordingEnd(poor, new TcpLimits(patience, patience, 8, 8, 1, 8));
    }

    @AfterEach
    void close() {
        end.eventLoop.close();
    }

    @Test
    void aFailedConnectionMakesRoomForAnother() {
        for (int i = 1; i <= 3; i++) {
            int failed = i;
            end.send(TransportKind.TCP, NOBODY, PACKET);
            await("it fails").until(() -> end.count("tcp.failed") == failed);
        }
        assertThat(end.count("tcp.dropped")).isZero();
        assertThat(end.refused).isEmpty();
    }

    @Test
    void aLifelineIsBroken() {
        end.openLifeline(NOBODY, PACKET);
        await("reported").until(() -> end.broken.equals(List.of(NOBODY)));
    }

    @Test
    void aLifelineThatWasNeverOpenCanBeClosed() {
        end.eventLoop
                .loop()
                .submit(() -> {
                    end.transport.openLifeline(NOBODY, ByteBuffer.wrap(PACKET));
                    end.transport.closeLifeline(NOBODY);
                    end.transport.flush();
                })
                .syncUninterruptibly();
        assertThat(end.broken).isEmpty();
    }

    private static final class NoSockets extends OpenSockets {
        @Override
        public SocketChannel openSocketChannel() throws IOException {
            throw new IOException("no file descriptor is left");
        }
    }
}
