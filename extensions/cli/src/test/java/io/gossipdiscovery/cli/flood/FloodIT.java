package io.gossipdiscovery.cli.flood;

import static io.gossipdiscovery.cli.flood.AgentProcess.BAD_TOKEN;
import static io.gossipdiscovery.cli.flood.AgentProcess.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.cli.flood.AgentProcess.Port;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * While a client floods a port, a {@link Witness} uses all
 * ports, and the agent has the heap that the guide recommends. {@code -Dflood.connections=20000}
 * makes the floods larger.
 */
@Tag("slow")
@Tag("linux")
@EnabledOnOs(value = OS.LINUX, disabledReason = "The flood needs a loopback address of its own")
class FloodIT {

    private static final int CONNECTIONS = Integer.getInteger("flood.connections", 2000);

    /**
     * More connections than an agent ever keeps. Older ones are closed to save file descriptors.
     */
    private static final int MAX_OPEN = 12_000;

    private static final String HEAP = System.getProperty("flood.heap", "-Xmx192m");

    /** The number of instances of stock, which is the service that the floods ask for. */
    private static final int STOCK = 2000;

    private static final Map<String, String> METADATA = Map.ofEntries(
            Map.entry("management.port", "8080"),
            Map.entry("zone", "eu-west-1a"),
            Map.entry("version", "2.14.1"),
            Map.entry("team", "logistics"),
            Map.entry("profile", "production"),
            Map.entry("git-commit", "9fceb02"),
            Map.entry("description", "x".repeat(500)));

    private final Node member =
            Node.start(NodeConfig.local().bind("127.0.0.1", 0).key(AgentProcess.CLUSTER_KEY));

    @TempDir
    private Path folder;

    private final List<Node> stockNodes = new ArrayList<>();

    private AgentProcess agent;

    /** Opens many connections to a port, sends some bytes on each, and reads nothing. */
    private record Flood(String name, Port port, IntFunction<byte[]> bytes) {}

    @AfterEach
    void stop() {
        System.out.println(agent.log());
        agent.close();
        member.close();
        stockNodes.forEach(Node::close);
    }

    @Test
    @Tag("release")
    void noTenantCanTakeMoreThanItsShare() throws Exception {
        agent = new AgentProcess(folder, HEAP, member.self().address());
        registerStock(STOCK, 80, METADATA);
        awaitListed("stock", STOCK);

        Witness witness = new Witness(agent, member);
        witness.useAllPorts();
        for (Flood flood : floods()) {
            run(flood, witness);
        }
    }

    @Test
    void aFullHeapEndsTheAgent() throws Exception {
        agent = new AgentProcess(folder, "-Xmx16m", member.self().address());
        // JSON escapes each quote, so the list of these instances takes 4 MB.
        Map<String, String> escaped = new HashMap<>();
        for (int i = 0; i < 10; i++) {
            escaped.put("entry" + i, "\"".repeat(1000));
        }

        registerStock(190, 6, escaped);

        assertThatIOException().isThrownBy(() -> awaitListed("stock", 190));
        assertThat(agent.process.awaitEnd()).isEqualTo(3);
    }

    /** Spreads the instances over several nodes, because the metadata of one node is limited to 64 kB. */
    private void registerStock(int count, int perNode, Map<String, String> metadata) {
        NodeConfig config = member.config().seeds(member.self().address().toString());
        for (int first = 0; first < count; first += perNode) {
            List<Instance> instances = IntStream.range(first, Math.min(first + perNode, count))
                    .mapToObj(i -> Instance.of("stock", "stock-" + i, "127.1." + i / 250 + "." + i % 250, 8080)
                            .withMetadata(metadata))
                    .toList();
            stockNodes.add(Node.startWith(config, any -> instances));
        }
    }

    private void awaitListed(String service, int count) {
        await(service).atMost(Witness.LIMIT).until(() -> countListed(service), it -> it == count);
    }

    private int countListed(String service) throws IOException {
        String list = agent.send(Port.CONSUL, BAD_TOKEN, "GET /v1/catalog/service/" + service)
                .text();
        return list.split("\"ServiceID\"").length - 1;
    }

    private List<Flood> floods() throws IOException {
        List<Flood> floods = new ArrayList<>();
        for (Port port : Port.values()) {
            floods.add(new Flood("a stranger's mixed requests", port, FloodIT::ofStranger));
        }
        byte[] query = Witness.dnsQuery("stock").toWire();
        floods.add(new Flood(
                "large DNS answers",
                Port.DNS,
                i -> ByteBuffer.allocate(2 + query.length)
                        .putShort((short) query.length)
                        .put(query)
                        .array()));
        floods.add(new Flood(
                "unfinished packets",
                Port.GOSSIP,
                i -> ByteBuffer.allocate(50_000)
                        .put(bytes("GDS1"))
                        .putInt(1 << 20)
                        .array()));
        floods.add(new Flood("unread lists", Port.CONSUL, FloodIT::listRequest));
        floods.add(new Flood("unread targets", Port.PROMETHEUS, i -> request(BAD_TOKEN, "GET /prometheus", "")));
        floods.add(new Flood("blocking queries", Port.CONSUL, blockingQueries()));
        return floods;
    }

    private static byte[] listRequest(int number) {
        String route = switch (number % 4) {
            case 0 -> "agent/services";
            case 1 -> "health/state/any";
            case 2 -> "health/service/stock";
            default -> "health/service/unknown" + number;
        };
        return request(BAD_TOKEN, "GET /v1/" + route, "");
    }

    private static byte[] ofStranger(int number) {
        return switch (number % 5) {
            case 0 -> new byte[0];
            case 1 -> request("guess" + number, "GET /v1/agent/services", "X: " + "x".repeat(7900) + "\r\n");
            case 2 -> bytes("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(1500));
            case 3 -> bytes("POST / HTTP/1.1\r\nContent-Length: 65000\r\n\r\n" + "x".repeat(60_000));
            default -> request("", "GET /health", "");
        };
    }

    /**
     * Returns different queries for the large service. Half of them end while the witness is
     * working.
     */
    private IntFunction<byte[]> blockingQueries() throws IOException {
        String headers = agent.send(Port.CONSUL, BAD_TOKEN, "HEAD /v1/health/service/stock")
                .text();
        String index = headers.replaceFirst("(?s).*X-Consul-Index: (\\d+).*", "$1");
        List<String> routes = List.of(
                "health/service/stock?",
                "health/service/stock?passing",
                "catalog/service/stock?",
                "health/checks/stock?",
                "health/service/stock?tag=%d");
        return i -> request(
                BAD_TOKEN,
                "GET /v1/" + routes.get(i % 5).formatted(i) + "&index=" + index + (i % 2 == 0 ? "&wait=100ms" : ""),
                "");
    }

    private void run(Flood flood, Witness witness) throws Exception {
        Deque<SocketChannel> open = new ConcurrentLinkedDeque<>();
        FutureTask<Void> sender = new FutureTask<>(() -> {
            for (int i = 0; i < CONNECTIONS; i++) {
                open.add(SocketChannel.open());
                send(flood, i, open.getLast());
                if (i >= MAX_OPEN) {
                    open.remove().close();
                }
            }
            return null;
        });
        new Thread(sender).start();
        try {
            int rounds = 0;
            for (boolean isOver = false; !isOver; rounds++) {
                isOver = sender.isDone();
                witness.useAllPorts();
            }
            sender.get();
            System.out.printf("%s at %s: the witness has completed %d rounds%n", flood.name, flood.port, rounds);
        } finally {
            sender.cancel(true);
            for (SocketChannel channel : open) {
                channel.close();
            }
        }
    }

    private void send(Flood flood, int number, SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0)
                .setOption(StandardSocketOptions.SO_RCVBUF, 4096)
                .bind(new InetSocketAddress("127.0.0.66", 0));
        try {
            channel.connect(agent.address(flood.port));
            channel.configureBlocking(false);
            channel.write(ByteBuffer.wrap(flood.bytes.apply(number)));
        } catch (IOException e) {
            // The agent has already closed this connection.
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
