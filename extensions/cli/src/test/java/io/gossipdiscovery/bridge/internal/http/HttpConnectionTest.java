package io.gossipdiscovery.bridge.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTTP server on channels in memory, whose clock the test moves. */
@Tag("slow")
class HttpConnectionTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String TOKEN = "reader-0123456789";
    private static final String OTHER_TOKEN = "writer-0123456789";

    private final BridgeCounters counters = new BridgeCounters();
    private final List<Request> handled = new ArrayList<>();
    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private final ConnectionQuotas connections = new ConnectionQuotas(new ConnectionQuotas.Limits(
            4, 2, 1500, Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofMinutes(5)));
    private AccessCheck gate = AccessCheck.THIS_MACHINE;

    @Test
    void aConnectionCarriesOneRequestAfterTheOther() {
        EmbeddedChannel client = connect();

        assertThat(send(client, "PUT //a%2Fb/c+d/?x=1;2 HTTP/1.1\r\nContent-Length: 2\r\n\r\nhi"))
                .startsWith("HTTP/1.1 200");
        assertThat(send(client, "HEAD /a HTTP/1.1\r\n\r\n"))
                .contains("Content-Length: 1001")
                .endsWith("\r\n\r\n");

        assertThat(handled.get(0).path()).containsExactly("a/b", "c+d");
        assertThat(handled.get(0).parameter("x")).isEqualTo("1;2");
        assertThat(client.isOpen()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "400 | nonsense",
                "400 | GET /%zz HTTP/1.1",
                "400 | GET /a?b=%z HTTP/1.1",
                "400 | POST /a HTTP/1.1~Content-Length: -1",
                "403 | POST /a HTTP/1.1~Origin: null",
                "403 | GET /a HTTP/1.1~Host: rebound.example.com:8500",
                "403 | GET /a HTTP/1.1~Host: localhost.example.com",
                "413 | POST /a HTTP/1.1~Content-Length: 70000~~LONG",
                "431 | GET /LONG HTTP/1.1",
                "431 | GET /a HTTP/1.1~X: LONG"
            })
    void badInputGetsItsReasonAndReachesNoHandler(int status, String request) {
        String bytes = request.replace("~", "\r\n").replace("LONG", "x".repeat(70_000)) + "\r\n\r\n";

        assertThat(send(connect(), bytes)).startsWith("HTTP/1.1 " + status).endsWith(".\n");

        assertThat(handled).isEmpty();
        assertThat(counters.snapshot()).containsEntry(status == 403 ? "http.denied" : "http.invalid", 1L);
    }

    @Test
    void anOpenPortAcceptsAnyHostButNoWebPage() {
        gate = AccessCheck.OPEN;

        assertThat(send(connect(), "GET /a HTTP/1.1\r\nHost: bridge\r\n\r\n")).startsWith("HTTP/1.1 200");
        assertThat(send(connect(), "POST /a HTTP/1.1\r\nOrigin: http://bridge\r\n\r\n"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void aTokenArrivesInAnyOfFourWays(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("tokens"), TOKEN + "\n" + OTHER_TOKEN);
        gate = AccessCheck.of(new Tokens(file));
        String basic = Base64.getEncoder().encodeToString(("anybody:" + OTHER_TOKEN).getBytes(ISO_8859_1));
        EmbeddedChannel client = connect();

        for (String wrong : List.of("X: y", "Authorization: Basic !", "Authorization: Bearer x" + TOKEN)) {
            assertThat(send(client, "GET /a HTTP/1.1\r\n" + wrong + "\r\n\r\n"))
                    .startsWith("HTTP/1.1 401")
                    .contains("WWW-Authenticate: Basic");
        }
        send(client, "GET /a?token=" + TOKEN + " HTTP/1.1\r\n\r\n");
        send(client, "GET /a HTTP/1.1\r\nX-Consul-Token: " + TOKEN + "\r\n\r\n");
        send(client, "GET /a HTTP/1.1\r\nAuthorization: Bearer " + OTHER_TOKEN + "\r\n\r\n");
        send(client, "GET /a HTTP/1.1\r\nAuthorization: Basic " + basic + "\r\n\r\n");

        assertThat(handled).hasSize(4);
    }

    @Test
    void singleBytesDoNotExtendTheTimeOfARequest() {
        EmbeddedChannel client = connect();
        send(client, "G");
        pass(client, 9);
        send(client, "E");
        pass(client, 2);

        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void aWaitingRequestHasNoTimeLimitAndEndsWithItsConnection() {
        EmbeddedChannel client = connect();
        send(client, "GET /later HTTP/1.1\r\n\r\n");
        pass(client, 600);
        assertThat(client.isOpen()).isTrue();

        client.close();

        assertThat(later).isCancelled();
    }

    @Test
    void aPipelinedRequestIsNotRunAndTheClientIsToldToConnectAgain() {
        EmbeddedChannel client = connect();

        assertThat(send(client, GET + GET)).startsWith("HTTP/1.1 200").contains("Connection: close");
        assertThat(handled).hasSize(1);
    }

    @Test
    void strangersDisplaceOnlyEachOther() {
        EmbeddedChannel client = connect();
        send(client, GET);
        List<EmbeddedChannel> strangers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            strangers.add(connect());
        }

        assertThat(strangers).filteredOn(EmbeddedChannel::isOpen).hasSize(2);

        assertThat(send(client, GET)).startsWith("HTTP/1.1 200");
    }

    @Test
    void unreadAnswersHaveALimitOfBytesAndOfTime() {
        List<EmbeddedChannel> deaf = List.of(connectWithoutReading(), connectWithoutReading());
        deaf.forEach(it -> send(it, GET));
        assertThat(deaf).extracting(EmbeddedChannel::isOpen).containsExactly(false, true);

        pass(deaf.get(1), 31);

        assertThat(deaf.get(1).isOpen()).isFalse();
    }

    @Test
    void clientsThatWaitForTheSameAnswerCountItOnce() {
        later.complete(Response.text(200, "x".repeat(1000)));
        List<EmbeddedChannel> deaf = List.of(connectWithoutReading(), connectWithoutReading());

        deaf.forEach(it -> send(it, "GET /later HTTP/1.1\r\n\r\n"));

        assertThat(deaf).allMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void damagedRequestsGetNoErrorOfTheServer() {
        Random random = new Random(1);
        String valid =
                "POST /a/b?c=%41 HTTP/1.1\r\nHost: [::1]:80\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n";
        for (int round = 0; round < 3000; round++) {
            char[] bytes = valid.toCharArray();
            for (int i = random.nextInt(4); i > 0; i--) {
                bytes[random.nextInt(bytes.length)] = (char) random.nextInt(256);
            }
            int cut = random.nextInt(bytes.length);
            EmbeddedChannel client = connect();
            String answer =
                    send(client, new String(bytes, 0, cut)) + send(client, new String(bytes, cut, bytes.length - cut));
            assertThat(answer).as("round %d", round).doesNotContain("HTTP/1.1 5");
            client.close();
        }
        assertThat(handled).hasSizeGreaterThan(500);
    }

    private EmbeddedChannel connectWithoutReading() {
        EmbeddedChannel client = connect();
        client.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {}
        });
        return client;
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        new HttpConnection(channel, this::handle, gate, connections, counters).start();
        return channel;
    }

    private CompletableFuture<Response> handle(Request request) {
        handled.add(request);
        return request.path().contains("later")
                ? later
                : CompletableFuture.completedFuture(Response.text(200, "x".repeat(1000)));
    }

    /** Returns the answer, which is empty if there is none yet. */
    private static String send(EmbeddedChannel client, String bytes) {
        if (client.isOpen()) {
            client.writeInbound(Unpooled.copiedBuffer(bytes, ISO_8859_1));
        }
        StringBuilder answer = new StringBuilder();
        for (ByteBuf part = client.readOutbound(); part != null; part = client.readOutbound()) {
            answer.append(part.toString(ISO_8859_1));
            part.release();
        }
        return answer.toString();
    }

    private static void pass(EmbeddedChannel client, int seconds) {
        client.advanceTimeBy(seconds, TimeUnit.SECONDS);
        client.runPendingTasks();
    }
}
