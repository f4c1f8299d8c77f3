package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.util.Assert;
import org.springframework.web.client.RestClient;

/** Runs commands as whole processes. A row has their CPU time, the elapsed time, and the traffic of the network. */
final class CommandLines {
    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final int CONSUL_OPERATIONS = 64;
    private static final long NANOS_PER_TICK = 10_000_000;

    private CommandLines() {}

    /** Starts the command line as the guide does, but with the heap of its image. */
    static void gossip(Deployment deployment, Results results) throws IOException, InterruptedException {
        String jar = System.getProperty("bench.cli");
        Path archive = Files.createTempFile("gossip", ".jsa");
        Path report = Files.createTempFile("gossip", ".txt");
        ChildProcess.runOrFail(
                "", List.of(ChildProcess.java(), "-XX:ArchiveClassesAtExit=" + archive, "-jar", jar, "--help"));
        for (String arguments : List.of(
                "members",
                "services",
                "wait " + Shape.CALLED,
                "explain " + Shape.CALLED,
                "reach",
                "settings",
                "debug --file " + report)) {
            ProcessBuilder command = new ProcessBuilder(
                    ChildProcess.java(),
                    "-Xmx192m",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:SharedArchiveFile=" + archive,
                    "-jar",
                    jar,
                    "--seed=" + StandIns.APPLICATION);
            command.command().addAll(List.of(arguments.split(" ")));
            command.environment().put("GOSSIP_DISCOVERY_SECURITY_KEY", StandIns.KEY);
            deployment.standIns.forgetAnswers();
            run(
                    "gossip " + arguments.replace(" --file " + report, ""),
                    command,
                    Setup.STARTER,
                    deployment.shape,
                    results);
        }
        Files.delete(archive);
        Files.delete(report);
    }

    /** Consul's server has the members as nodes of its catalog, because they do not speak its gossip. */
    static void consul(Shape shape, Results results) throws IOException, InterruptedException {
        if (ChildProcess.find("consul").isEmpty()) {
            System.out.println("Consul is not compared, because it is not installed");
            return;
        }
        CountDownLatch isReady = new CountDownLatch(1);
        List<String> agent = List.of("consul", "agent", "-dev", "-log-level=info", "-hcl=disable_update_check=true");
        ChildProcess server = ChildProcess.start(agent, line -> {
            if (line.contains("New leader elected")) {
                isReady.countDown();
            }
        });
        try (server) {
            Assert.state(isReady.await(LIMIT.toSeconds(), TimeUnit.SECONDS), "Consul does not start");
            register(shape);
            run("gossip members", new ProcessBuilder("consul", "catalog", "nodes"), Setup.CONSUL, shape, results);
        }
    }

    private static void register(Shape shape) {
        RestClient client = RestClient.builder()
                .requestFactory(new SimpleClientHttpRequestFactory())
                .build();
        for (int first = 0; first < shape.members(); first += CONSUL_OPERATIONS) {
            List<?> operations = IntStream.range(first, Math.min(shape.members(), first + CONSUL_OPERATIONS))
                    .mapToObj(it -> Map.of(
                            "Node", "node-" + it, "Address", Shape.addressOf(it).host()))
                    .map(it -> Map.of("Node", Map.of("Verb", "set", "Node", it)))
                    .toList();
            client.put()
                    .uri("http://127.0.0.1:8500/v1/txn")
                    .body(operations)
                    .retrieve()
                    .toBodilessEntity();
        }
    }

    private static void run(String what, ProcessBuilder command, Setup setup, Shape shape, Results results)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("command", ".txt");
        long cpu = cpuOfEndedChildren();
        long bytes = loopbackBytes();
        long start = System.nanoTime();
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean hasEnded = process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
        int exitCode = process.destroyForcibly().waitFor();
        String elapsed = Results.time(System.nanoTime() - start);
        cpu = cpuOfEndedChildren() - cpu;
        String failure = !hasEnded ? ", NOT FINISHED" : exitCode != 0 ? ", EXIT CODE " + exitCode : "";
        String text = "%s, %s elapsed, traffic %s%s"
                .formatted(Results.time(cpu), elapsed, Results.size(loopbackBytes() - bytes), failure);
        results.add(what, setup, shape.members(), (double) cpu, text);
        if (exitCode != 0) {
            Files.readAllLines(output).stream().limit(3).forEach(it -> System.out.println("    " + it));
        }
        Files.delete(output);
    }

    /** See {@code cutime} and {@code cstime} in proc(5). */
    private static long cpuOfEndedChildren() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/self/stat")).split(" ", -1);
        return (Long.parseLong(fields[15]) + Long.parseLong(fields[16])) * NANOS_PER_TICK;
    }

    static long loopbackBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/net/dev")).stream()
                .map(it -> it.strip().split("[: ]+", -1))
                .filter(it -> it[0].equals("lo"))
                .mapToLong(it -> Long.parseLong(it[1]))
                .sum();
    }
}
