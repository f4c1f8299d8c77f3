package io.gossipdiscovery.bench.sites;

import static io.gossipdiscovery.network.sites.Fact.called;
import static io.gossipdiscovery.network.sites.Fact.listed;

import io.gossipdiscovery.bench.calls.AppProcess;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.sites.Sites;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A Spring application in eu calls orders 200 times a second, half with GET and half with POST. The
 * instances in eu are stopped or killed. us has six.
 */
final class FailoverCalls implements Benchmark {
    private static final int[] REMOTE = {3, 4, 5, 6, 7, 8};
    private static final int CALLER = 50;
    private static final Duration RAMP_UP = Duration.ofSeconds(10);
    private static final Duration AROUND_A_FAULT = Duration.ofSeconds(3);

    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final List<ChildProcess> applications = new ArrayList<>();

    /**
     * A call that has ended.
     *
     * @param detail the answer, which is "us" for an instance there, or the name of the exception
     */
    private record Call(long due, long end, boolean isOk, String detail, String method) {
        boolean isRemote() {
            return detail.equals("us");
        }
    }

    @Override
    public List<Row> run() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (Sites sites = new Sites(false, "eu", "us")) {
            link(sites);
            startApplication(
                    sites,
                    CALLER,
                    "spring.application.name=shop",
                    "bench.service=orders",
                    "bench.calls-per-second=" + Integer.getInteger("bench.rate", 200),
                    "bench.methods=GET,POST");
            RealCluster.await("the first call", () -> !calls.isEmpty(), () -> "none");
            RealCluster.pause(RAMP_UP);
            rows.addAll(endAll(sites, "stopped", ChildProcess::terminate));
            rows.addAll(endAll(sites, "killed", ChildProcess::kill));
        } finally {
            applications.forEach(ChildProcess::close);
        }
        return rows;
    }

    private static void link(Sites sites) {
        sites.start("eu", 1, 2);
        sites.start("us", IntStream.rangeClosed(1, 8).toArray());
        sites.awaitStarted();
        sites.register("us", "orders", REMOTE);
        for (int node = 1; node <= 2; node++) {
            sites.startLinks("us", node, sites.link("us", "eu", "orders", "", ""));
            sites.startLinks("eu", node, sites.link("eu", "us", "", "", "orders"));
        }
        sites.await("eu", called("orders"), sites.hosts("us", REMOTE));
    }

    /** Starts two Spring applications as the local instances, and ends both at once. */
    private List<Row> endAll(Sites sites, String how, ToLongFunction<ChildProcess> end) {
        int first = CALLER + applications.size();
        List<ChildProcess> providers =
                IntStream.of(first, first + 1)
                        .mapToObj(
                                it -> startApplication(sites, it, "spring.application.name=orders"))
                        .toList();
        sites.await("eu", called("orders"), sites.hosts("eu", first, first + 1));
        long listed = System.nanoTime();
        RealCluster.await(
                "both instances answer",
                () ->
                        calls.stream()
                                        .filter(it -> it.due > listed && it.isOk && !it.isRemote())
                                        .map(Call::detail)
                                        .distinct()
                                        .count()
                                == providers.size(),
                () -> "not yet");
        RealCluster.pause(AROUND_A_FAULT);
        long begin = end.applyAsLong(providers.get(0));
        end.applyAsLong(providers.get(1));
        providers.forEach(ChildProcess::awaitEnd);
        long ended = System.nanoTime();
        RealCluster.pause(AROUND_A_FAULT);
        List<Call> around = calls.stream().filter(call -> call.end >= begin).toList();
        return List.of(
                failures(how, "GET", around, begin),
                failures(how, "POST", around, begin),
                // Until then, a killed process still accepts connections.
                Row.of(
                        "all local instances " + how + ": their processes have ended after",
                        "%d ms",
                        (ended - begin) / 1_000_000));
    }

    private static Row failures(String how, String method, List<Call> around, long begin) {
        List<Call> all = around.stream().filter(call -> call.method.equals(method)).toList();
        List<Call> failed = all.stream().filter(call -> !call.isOk).toList();
        String later =
                failed.stream()
                        .filter(call -> call.due >= begin)
                        .map(call -> (call.due - begin) / 1_000_000 + " ms " + call.detail)
                        .limit(10)
                        .collect(Collectors.joining(", "));
        return Row.of(
                "all local instances " + how + ": failed calls, " + method,
                "%d of %d; %d of these were running%s",
                failed.size(),
                all.size(),
                failed.stream().filter(call -> call.due < begin).count(),
                later.isEmpty() ? "" : ", others began after " + later);
    }

    private ChildProcess startApplication(Sites sites, int node, String... properties) {
        List<String> command = sites.java();
        command.addAll(List.of("-jar", AppProcess.jar("gossip").toString()));
        command.addAll(
                List.of(
                        "--server.port=" + (9000 + node),
                        "--logging.level.root=error",
                        "--spring.main.banner-mode=off",
                        "--gossip.discovery.cluster=" + Sites.CLUSTER,
                        "--gossip.discovery.bind.address=" + sites.hosts("eu", node),
                        "--gossip.discovery.seeds=" + sites.hosts("eu", 1) + ":7946",
                        "--gossip.discovery.security.key=" + Sites.key("eu")));
        List.of(properties).forEach(property -> command.add("--" + property));
        ChildProcess process =
                ChildProcess.start(sites.wan().namespace("eu").inside(command), this::read);
        applications.add(process);
        return process;
    }

    private void read(String line) {
        String[] words = line.split(" ");
        if (words[0].equals("@call")) {
            long due = Long.parseLong(words[1]);
            long end = Long.parseLong(words[2]);
            calls.add(new Call(due, end, words[3].equals("ok"), words[4], words[5]));
        } else if (!line.startsWith("@")) {
            System.err.println(line);
        }
    }
}
