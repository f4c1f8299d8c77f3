package io.gossipdiscovery.network.sites;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sites of real processes in a {@link Wan}. The number of a node is the end of its address. Closing
 * this ends everything.
 */
public final class Sites implements AutoCloseable {
    public static final String CLUSTER = "shop";

    /** The command line, which also starts agents. */
    public static final Path JAR = Path.of("../../extensions/cli/target/gossip.jar");

    /** Every command fails after this time. It is long, because no test checks speed. */
    private static final int LIMIT_MINUTES = 3;

    private final Path directory;
    private final Wan wan;
    private final Facts facts = new Facts();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final List<ChildProcess> programs = new ArrayList<>();
    private final Map<String, SortedMap<Integer, ChildProcess>> nodes = new HashMap<>();
    private final Map<String, Long> killedAt = new HashMap<>();
    private final Map<String, CompletableFuture<String>> answers = new ConcurrentHashMap<>();
    private final AtomicInteger commands = new AtomicInteger();
    private final List<CompletableFuture<String>> starts = new ArrayList<>();

    /** Creates the network, without any node. */
    public Sites(String... sites) throws IOException {
        wan = new Wan(List.of(sites));
        directory = Files.createTempDirectory("sites");
        write("hosts", "127.0.0.1 localhost\n");
        Stream.of(sites).forEach(site -> setWeight(site, 100));
    }

    /**
     * Starts three sites. Each has the link nodes 1 and 2, each in its own JVM, and the nodes 3 to
     * 5. eu has links to us and ap, in this order. us and ap have neither a link nor a working
     * wire.
     */
    public static Sites three() throws IOException {
        Sites sites = new Sites("eu", "us", "ap");
        try {
            sites.wan.cut("us", "ap");
            for (String site : List.of("eu", "us", "ap")) {
                sites.start(site, 1);
                sites.start(site, 2);
                sites.start(site, 3, 4, 5);
            }
            sites.awaitStarted();
            sites.linkThree();
            return sites;
        } catch (RuntimeException | AssertionError e) {
            sites.close();
            throw e;
        }
    }

    /** Only us runs ledger. eu asks us for secrets, and ap asks eu for ledger, both in vain. */
    private void linkThree() {
        for (String site : List.of("eu", "us", "ap")) {
            await(site, Fact.MEMBERS, "5");
        }
        register("eu", "stock", 3, 4);
        register("us", "ledger", 3, 4);
        register("us", "secrets", 5);
        for (int node = 1; node <= 2; node++) {
            startLinks(
                    "eu",
                    node,
                    link("eu", "us", "stock", "ledger,secrets", "ledger,orders"),
                    link("eu", "ap", "ledger,orders,stock", "", "orders"));
            startLinks("us", node, link("us", "eu", "ledger,orders", "stock", ""));
            startLinks("ap", node, link("ap", "eu", "orders", "ledger,orders,stock", ""));
        }
        for (String other : List.of("us", "ap")) {
            await("eu", Fact.links(other), "2");
            await(other, Fact.links("eu"), "2");
            await(other, Fact.called("stock--eu"), hosts("eu", 3, 4));
        }
        await("eu", Fact.called("ledger--us"), hosts("us", 3, 4));
    }

    public Wan wan() {
        return wan;
    }

    public Facts facts() {
        return facts;
    }

    /** Returns a key that differs for each name. It is no secret. */
    public static String key(String name) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32));
    }

    /** Writes a file into a directory that {@link #close} removes. "hosts" is the JVMs' DNS. */
    public Path write(String name, String content) {
        try {
            return Files.writeString(directory.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the percentage of its usual failover calls that a site takes. */
    public void setWeight(String site, int percent) {
        write(site + ".weight", percent + "\n");
    }

    public Path directory() {
        return directory;
    }

    /** Describes a link to the nodes 1 and 2 of another site. Commas separate services. */
    public String link(String home, String site, String export, String imports, String failover) {
        String pair = Stream.of(home, site).sorted().collect(Collectors.joining("-"));
        Path key = directory.resolve(pair);
        if (!Files.exists(key)) {
            write(pair, key(pair));
        }
        String urls = (imports + failover).isEmpty()
                ? ""
                : "http://%1$s1:%2$d,http://%1$s2:%2$d".formatted(wan.network(site), Wan.LINK_PORT);
        return String.join(";", site, key.toString(), urls, export, imports, failover);
    }

    public void startLinks(String site, int node, String... links) {
        ask(site, node, "link " + node + " " + String.join(" ", links));
    }

    /** Starts nodes in a new JVM. Does not wait for them. */
    public void start(String site, int... numbers) {
        startAt(site, wan.network(site), numbers);
    }

    /** Starts nodes whose addresses begin with {@code network}. Does not wait for them. */
    public void startAt(String site, String network, int... numbers) {
        ChildProcess process = startMain(
                site,
                SiteProcess.class,
                site,
                network,
                CLUSTER,
                directory.resolve(site + ".weight").toString());
        for (int node : numbers) {
            nodes(site).put(node, process);
            starts.add(send(site, node, "start " + node));
        }
    }

    /** Runs a main class of this module in a new JVM, until this is closed. */
    ChildProcess startMain(String site, Class<?> main, String... arguments) {
        List<String> command = java();
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        ChildProcess process = ChildProcess.start(wan.namespace(site).inside(command), this::read);
        processes.add(process);
        return process;
    }

    /** Returns a command of the command line that has the cluster, key and seed of a site. */
    public List<String> gossipCommand(String site, String... arguments) {
        Path key = directory.resolve(site + ".key");
        if (!Files.exists(key)) {
            write(site + ".key", key(site));
        }
        List<String> command = java();
        command.addAll(List.of("-jar", JAR.toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--cluster=" + CLUSTER, "--key-file=" + key, "--seed=" + hosts(site, 3)));
        return command;
    }

    /** Runs the command line in a site, and waits for its end. */
    public ChildProcess.Result gossip(String site, String... arguments) {
        return ChildProcess.run("", wan.namespace(site).inside(gossipCommand(site, arguments)));
    }

    public void awaitStarted() {
        starts.forEach(CompletableFuture::join);
    }

    /** Returns the start of a command for a JVM. Many of them share a small machine. */
    public List<String> java() {
        return new ArrayList<>(List.of(
                ChildProcess.java(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                "-Dsun.net.httpserver.nodelay=true",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"));
    }

    /** Runs any program in a site until this is closed. Returns its output, which grows. */
    public StringBuffer startProgram(String site, List<String> command) {
        StringBuffer output = new StringBuffer();
        startProgram(site, command, output);
        return output;
    }

    /** Runs a program whose output is appended to a buffer. Ending the result kills the program. */
    ChildProcess startProgram(String site, List<String> command, StringBuffer output) {
        ChildProcess program =
                ChildProcess.startGuarded(wan.namespace(site).inside(command), line -> output.append(line + "\n"));
        programs.add(program);
        return program;
    }

    private void read(String line) {
        String[] words = line.split(Fact.SEPARATOR, -1);
        switch (words[0]) {
            case SiteProcess.ANSWER -> answerTo(words[1]).complete(words[2]);
            case SiteProcess.ERROR -> answerTo(words[1]).completeExceptionally(new IllegalStateException(words[2]));
            default -> facts.add(Fact.parse(words));
        }
    }

    private CompletableFuture<String> answerTo(String id) {
        return answers.computeIfAbsent(id, any -> new CompletableFuture<>());
    }

    /** Sends a command of {@link SiteProcess} to the JVM of a node. */
    public CompletableFuture<String> send(String site, int node, String command) {
        String id = "" + commands.incrementAndGet();
        Objects.requireNonNull(nodes(site).get(node), "no such node").send(id + " " + command);
        return answerTo(id).orTimeout(LIMIT_MINUTES, TimeUnit.MINUTES);
    }

    public String ask(String site, int node, String command) {
        return send(site, node, command).join();
    }

    public void register(String site, String service, int... numbers) {
        IntStream.of(numbers).forEach(it -> ask(site, it, "register " + it + " " + service));
    }

    public void deregister(String site, String service, int... numbers) {
        IntStream.of(numbers).forEach(it -> ask(site, it, "deregister " + it + " " + service));
    }

    /**
     * Lets a node call a service continuously while an action runs. The action begins after the
     * first call.
     */
    public Calls callDuring(String site, int node, String service, Runnable action) {
        ask(site, node, "start-calls " + node + " " + service);
        action.run();
        return Calls.parse(ask(site, node, "stop-calls"));
    }

    /** Stops a link node in an orderly way, so that it leaves its cluster. */
    public void stopLinkNode(String site, int node) {
        ask(site, node, "stop " + node);
        nodes(site).remove(node);
    }

    /** Kills the JVM of a node. Returns the time just before. */
    public long kill(String site, int node) {
        ChildProcess process = Objects.requireNonNull(nodes(site).get(node), "no such node");
        List<Integer> victims = nodes(site).keySet().stream()
                .filter(it -> nodes(site).get(it) == process)
                .toList();
        long before = process.kill();
        victims.forEach(it -> killedAt.put(wan.network(site) + it, before));
        nodes(site).keySet().removeAll(victims);
        return before;
    }

    /** Returns the sorted hosts of some nodes, as a {@link Fact} has them. */
    public String hosts(String site, int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(node -> wan.network(site) + node)
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Waits until all nodes of a site have this value. Returns when the last one got it. */
    public long await(String site, String topic, String value) {
        return awaitThat(site, topic, value::equals);
    }

    public long awaitThat(String site, String topic, Predicate<String> fits) {
        return facts.await(site, List.copyOf(nodes(site).keySet()), topic, fits);
    }

    /** Returns each time that a node suspected a member which had not been killed. */
    public List<Fact> wrongSuspicions(long sinceNanos) {
        return facts.since(sinceNanos).stream()
                .filter(fact -> fact.topic().equals(Fact.SUSPECTED))
                .filter(fact -> fact.nanos() < killedAt.getOrDefault(fact.value(), Long.MAX_VALUE))
                .toList();
    }

    private SortedMap<Integer, ChildProcess> nodes(String site) {
        return nodes.computeIfAbsent(site, any -> new TreeMap<>());
    }

    @Override
    public void close() throws IOException {
        processes.forEach(ChildProcess::kill);
        processes.forEach(ChildProcess::close);
        programs.forEach(ChildProcess::end);
        wan.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
