package io.gossipdiscovery.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PortProbeTest {

    private static final String HOST = "127.0.0.1";
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final EventLoopThread eventLoop = EventLoopThread.open(new Counters());

    /** The steps that need another thread. They run only if a test runs them. */
    private final BlockingQueue<Runnable> blocking = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        eventLoop.close();
    }

    @Test
    void aPortAcceptsOnlyIfAProgramListens() throws IOException {
        try (ServerSocket listening = listen();
                Socket client = new Socket()) {
            // The port of a client is reserved and refuses connections. If the socket were only
            // bound, macOS would let them time out.
            client.bind(new InetSocketAddress(HOST, 0));
            client.connect(listening.getLocalSocketAddress());

            listening.accept().close();

            var accepted = probe(HOST, listening.getLocalPort(), it -> it.checkProgram(false, PATIENT));
            listening.accept().close();

            assertThat(accepted.join()).isEqualTo(Result.ACCEPTED);
            assertThat(probe(HOST, client.getLocalPort(), it -> it.checkProgram(false, PATIENT))
                            .join())
                    .isEqualTo(Result.REFUSED);
        }
    }

    @Test
    void aProgramThatTakesNoConnectionHasStalled() throws IOException {
        try (ServerSocket frozen = listen()) {
            Duration timeout = Duration.ofSeconds(1);

            assertThat(probe(HOST, frozen.getLocalPort(), it -> it.checkProgram(false, timeout))
                            .join())
                    .isEqualTo(Result.STALLED);
        }
    }

    @Test
    void aFrozenProgramDelaysNoOtherCheck() throws IOException {
        HttpServer running = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
        running.start();
        try (ServerSocket frozen = listen()) {
            var waiting = probe(HOST, frozen.getLocalPort(), it -> it.checkProgram(false, Duration.ofHours(1)));

            assertThat(probe(HOST, running.getAddress().getPort(), it -> it.checkProgram(false, PATIENT))
                            .join())
                    .isEqualTo(Result.ACCEPTED);
            assertThat(waiting).isNotDone();
        } finally {
            running.stop(0);
        }
    }

    @Test
    void aHostNameIsLookedUpOnAnotherThread() throws IOException, InterruptedException {
        try (ServerSocket listening = new ServerSocket(0, 5, InetAddress.getByName("localhost"))) {
            var result = probe("localhost", listening.getLocalPort(), it -> it.checkProgram(false, PATIENT));

            blocking.poll(PATIENT.toSeconds(), TimeUnit.SECONDS).run();
            listening.accept().close();

            assertThat(result.join()).isEqualTo(Result.ACCEPTED);
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getByName(HOST));
    }

    private CompletableFuture<Result> probe(String host, int port, Consumer<PortProbe> start) {
        CompletableFuture<Result> done = new CompletableFuture<>();
        PortProbe probe = new PortProbe(host, port, new PortProbe.Threads(eventLoop, blocking::add), done::complete);
        eventLoop.execute(() -> start.accept(probe));
        return done.orTimeout(PATIENT.toSeconds(), TimeUnit.SECONDS);
    }
}
