package io.gossipdiscovery.bridge.internal.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.bridge.internal.http.ConnectionQuotas;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.model.Instance;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BlockingQueryTest {
    private static final String ORDERS = "/v1/health/service/orders";
    private static final Instance FIRST = Instance.of("orders", "a", "127.0.0.2", 80);

    private final ServedNode bridge = new ServedNode();

    /** The answers that were not ready when their requests arrived. */
    private final BlockingQueue<CompletableFuture<Response>> waiting = new LinkedBlockingQueue<>();

    private InetSocketAddress address;

    /**
     * Counts the threads that are created by a thread which has set a value. The node and the HTTP
     * client may start threads of their own at any time.
     */
    private static final class ThreadCounter extends InheritableThreadLocal<Boolean> {
        final AtomicInteger created = new AtomicInteger();

        @Override
        protected Boolean childValue(Boolean value) {
            created.incrementAndGet();
            return value;
        }
    }

    @BeforeEach
    void start() {
        ConsulApi api = new ConsulApi(bridge.context, bridge.isReady::get);
        api.watch();
        address = bridge.serve(request -> {
            CompletableFuture<Response> answer = api.handle(request);
            if (!answer.isDone()) {
                waiting.add(answer);
            }
            return answer;
        });
        bridge.register(FIRST);
    }

    @AfterEach
    void stop() {
        bridge.close();
    }

    private static long index(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }

    private CompletableFuture<Response> nextWaiting() throws InterruptedException {
        CompletableFuture<Response> next = waiting.poll(30, TimeUnit.SECONDS);
        assertThat(next != null).as("a query waits").isTrue();
        return next;
    }

    private Socket open(long index) throws Exception {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(30_000);
        String request = "GET " + ORDERS + "?index=" + index + " HTTP/1.0\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    /** Asserts that a change ends a blocking query, with a higher index and another body. */
    private void assertWakes(String path, Runnable change) throws Exception {
        HttpResponse<String> before = bridge.get(path);
        var answer = bridge.send("GET", path + "?index=" + index(before));
        nextWaiting();
        change.run();
        assertThat(index(answer.join())).isGreaterThan(index(before));
        assertThat(answer.join().body()).isNotEqualTo(before.body());
    }

    @Test
    void theChangeOfAnotherServiceWakesNobody() throws Exception {
        long index = index(bridge.get(ORDERS));
        long unknown = index(bridge.get("/v1/health/service/none"));
        bridge.send("GET", ORDERS + "?index=" + index);
        CompletableFuture<Response> answer = nextWaiting();

        assertWakes("/v1/health/service/stock", () -> bridge.register(Instance.of("stock", "a", "127.0.0.2", 81)));

        assertThat(index(bridge.get(ORDERS))).isEqualTo(index);
        assertThat(index(bridge.get("/v1/health/service/none"))).isEqualTo(unknown);
        assertThat(answer).isNotDone();
    }

    @Test
    void theIndexGrowsWhenAServiceEndsAndWhenItReturns() throws Exception {
        assertWakes(ORDERS, () -> bridge.node.deregister(FIRST));
        assertWakes(ORDERS, () -> bridge.register(FIRST));
    }

    @Test
    void traefikSeesANewAddressOrTagInWhatItWatches() throws Exception {
        assertWakes("/v1/health/state/any", () -> bridge.register(FIRST.withPort(81)));
        assertWakes(
                "/v1/health/state/any", () -> bridge.register(FIRST.withPort(81).withMetadata(Map.of("tag.0", "a"))));
        assertWakes("/v1/catalog/services", () -> bridge.register(FIRST));
    }

    @Test
    void anIndexOfAnotherBridgeGetsAnAnswerAtOnce() {
        long index = index(bridge.get(ORDERS));

        assertThat(index(bridge.get(ORDERS + "?index=" + (index + 1)))).isEqualTo(index);
        assertThat(index(bridge.get(ORDERS + "?index=" + (index - 1)))).isEqualTo(index);
        assertThat(waiting).isEmpty();
    }

    @Test
    void indexesDifferBetweenBridgesAndGrowIfTheClockGoesBack() {
        long now = 4_000_000_000_000L; // in the year 2096
        SnapshotCache one = new SnapshotCache(now, 1);
        SnapshotCache other = new SnapshotCache(now, 2);
        one.update(bridge.node.catalog(), now);
        other.update(bridge.node.catalog(), now);
        long index = one.get("orders").index;
        bridge.register(FIRST.withPort(81));
        one.update(bridge.node.catalog(), now - 60_000);

        assertThat(other.get("orders").index).isNotEqualTo(index);
        assertThat(one.get("orders").index).isGreaterThan(index).isLessThan(1L << 53);
    }

    @Test
    void afterItsTimeAQueryGetsTheSameAnswer() {
        HttpResponse<String> before = bridge.get(ORDERS);
        HttpResponse<String> after = bridge.get(ORDERS + "?wait=1ms&index=" + index(before));

        assertThat(waiting).hasSize(1);
        assertThat(index(after)).isEqualTo(index(before));
        assertThat(after.body()).isEqualTo(before.body());
    }

    @Test
    void aQueryEndsWithItsConnection() throws Exception {
        open(index(bridge.get(ORDERS))).close();

        assertThat(nextWaiting().handle((any, error) -> error).get(30, TimeUnit.SECONDS))
                .isInstanceOf(CancellationException.class);
    }

    @Test
    @Tag("linux")
    void fiveThousandQueriesWaitWithoutThreadsAndShareOneAnswer() throws Exception {
        assumeTrue(ConnectionQuotas.Limits.standard().connections() > 6000, "needs more file descriptors");
        long index = index(bridge.get(ORDERS));
        ThreadCounter threads = new ThreadCounter();
        bridge.context.loop().submit(() -> threads.set(true)).sync();
        List<Socket> sockets = new ArrayList<>();
        List<CompletableFuture<Response>> answers = new ArrayList<>();
        try {
            while (sockets.size() < 5000) {
                for (int i = 0; i < 100; i++) { // fewer than the smallest usual backlog
                    sockets.add(open(index));
                }
                while (answers.size() < sockets.size()) {
                    answers.add(nextWaiting());
                }
            }
            assertThat(threads.created).hasValue(0);
            assertThat(answers).noneMatch(CompletableFuture::isDone);

            bridge.register(FIRST.withPort(4711));

            for (Socket socket : sockets) {
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\"Port\":4711");
            }
            assertThat(answers).allMatch(it -> it.join() == answers.get(0).join());
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
