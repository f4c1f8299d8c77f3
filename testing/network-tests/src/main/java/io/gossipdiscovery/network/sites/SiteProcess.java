package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The main class of a JVM with nodes of one site. It prints each {@link Fact}, and reads one
 * command per line. Commands run at the same time, so each has an id, which its answer repeats. The
 * process ends at the end of its input.
 *
 * <pre>
 * start NODE                       starts a node, whose web server answers with the site's name
 * link NODE LINK...                makes it a link node, see {@link Sites#link}
 * stop NODE                        stops a link node in an orderly way
 * register NODE SERVICE            registers the web server
 * deregister NODE SERVICE
 * call NODE SERVICE                calls the first instance of the selection
 * start-calls NODE SERVICE         starts a {@link ContinuousCaller}
 * stop-calls                       stops it, and answers its {@link Calls}
 * get URL                          answers the status and the body
 * proxy HOST URL                   starts a {@link HostileProxy}
 * proxy-mode MODE
 * proxy-count                      answers the number of answers in this mode
 * </pre>
 */
final class SiteProcess {
    static final String ANSWER = "answer";
    static final String ERROR = "error";

    private final String site;
    private final String network;
    private final String weightFile;
    private final NodeConfig config;
    private final Map<String, RunningNode> nodes = new ConcurrentHashMap<>();
    private final Map<String, LinkNode> linkNodes = new ConcurrentHashMap<>();
    private final ContinuousCaller caller = new ContinuousCaller();
    private final HostileProxy proxy = new HostileProxy();

    /** Event loops report facts, and must not wait for the output. */
    private final Executor printer = Executors.newSingleThreadExecutor();

    private SiteProcess(String site, String network, String cluster, String weightFile) {
        this.weightFile = weightFile;
        this.site = site;
        this.network = network;
        NodeConfig lan =
                NodeConfig.lan().cluster(cluster).key(Sites.key(site)).seeds(network + "1:7946", network + "3:7946");
        // Probes wait longer, so that a busy machine causes no suspicion.
        config = lan.with(PROBE_INTERVAL, Duration.ofMillis(2_500)).with(PROBE_TIMEOUT, Duration.ofMillis(800));
    }

    /** The arguments are the site, the start of its addresses, the cluster and the weight file. */
    public static void main(String[] args) throws IOException {
        var process = new SiteProcess(args[0], args[1], args[2], args[3]);
        Executor commands = Executors.newCachedThreadPool();
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .map(line -> line.split(" "))
                .forEach(words -> commands.execute(() -> process.answer(words)));
        Runtime.getRuntime().halt(0);
    }

    private void answer(String[] words) {
        String kind = ANSWER;
        String text;
        try {
            text = run(Arrays.copyOfRange(words, 1, words.length));
        } catch (IOException | RuntimeException e) {
            kind = ERROR;
            text = e.toString();
        }
        print(String.join(Fact.SEPARATOR, kind, words[0], text.replaceAll("\\s+", " ")));
    }

    private String run(String[] words) throws IOException {
        switch (words[0]) {
            case "start" -> start(words[1]);
            case "link" -> link(words[1], List.of(words).subList(2, words.length));
            case "stop" -> {
                Objects.requireNonNull(linkNodes.remove(words[1]), "no such link node")
                        .close();
                node(words[1]).close();
            }
            case "register" -> node(words[1]).register(instance(words[1], words[2]));
            case "deregister" -> node(words[1]).deregister(instance(words[1], words[2]));
            case "call" -> {
                Instance first = node(words[1]).select(words[2]).instances().get(0);
                return get("http://" + first.host() + ":" + first.port() + "/");
            }
            case "start-calls" -> caller.start(node(words[1]), words[2]);
            case "stop-calls" -> {
                return caller.stop().line();
            }
            case "get" -> {
                return get(words[1]);
            }
            case "proxy" -> proxy.start(words[1], URI.create(words[2]));
            case "proxy-mode" -> proxy.setMode(HostileProxy.Mode.valueOf(words[1]));
            case "proxy-count" -> {
                return "" + proxy.count();
            }
            default -> throw new IllegalArgumentException(words[0]);
        }
        return "";
    }

    /** Starts a web server that answers each request with a text. */
    static void serve(String host, String text) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(host, Wan.SERVICE_PORT), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, text.length());
                exchange.getResponseBody().write(text.getBytes(UTF_8));
            }
        });
        server.start();
    }

    private void start(String node) throws IOException {
        serve(network + node, site);
        var reporter = new FactReporter(site, Integer.parseInt(node), fact -> print(fact.line()));
        RunningNode discovery = RunningNode.start(config.bind(network + node, 7946), reporter);
        reporter.watch(discovery);
        nodes.put(node, discovery);
    }

    private void link(String node, List<String> links) {
        List<Map<String, String>> settings = new ArrayList<>();
        for (String link : links) {
            String[] parts = link.split(";", -1);
            settings.add(Map.of(
                    "site",
                    parts[0],
                    "key-file",
                    parts[1],
                    "url",
                    parts[2],
                    "export",
                    parts[3],
                    "import",
                    parts[4],
                    "failover",
                    parts[5]));
        }
        Map<String, String> own =
                Map.of("name", site, "listen", network + node + ":" + Wan.LINK_PORT, "weight-file", weightFile);
        linkNodes.put(node, LinkNode.start(node(node), SiteSettings.parse(own, settings)));
    }

    private RunningNode node(String node) {
        return Objects.requireNonNull(nodes.get(node), () -> "Node " + node + " does not run");
    }

    private Instance instance(String node, String service) {
        return Instance.of(service, service + "-" + node, network + node, Wan.SERVICE_PORT);
    }

    /** Sends a GET request, and returns the status and the body of the answer. */
    static String get(String url) throws IOException {
        var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
        connection.setConnectTimeout(30_000);
        connection.setReadTimeout(120_000);
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return status + " " + (in == null ? "" : new String(in.readAllBytes(), UTF_8));
        }
    }

    private void print(String line) {
        printer.execute(() -> System.out.println(line));
    }
}
