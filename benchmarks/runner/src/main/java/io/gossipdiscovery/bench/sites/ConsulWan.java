package io.gossipdiscovery.bench.sites;

import static io.gossipdiscovery.network.sites.Fact.called;

import io.gossipdiscovery.bench.calls.Discovery;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.Shell;
import io.gossipdiscovery.network.sites.Sites;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * One Consul server in each of three sites, with its default times, on the same wires as our links.
 * orders runs in us and ap, and eu fails over in this order. Then us is cut off from both.
 */
final class ConsulWan implements Benchmark {
    private static final List<String> SITES = List.of("eu", "us", "ap");
    private static final int SERVER_PORT = 8300;
    private static final int WAN_PORT = 8302;
    private static final Duration QUERY_INTERVAL = Duration.ofSeconds(1);

    /** Queries go on for this long after Consul has noticed the cut. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(5);

    private static final Pattern STATUS_OF_US =
            Pattern.compile("\"Name\":\"server\\.us\".*?\"Status\":(\\d)");

    private record Query(long nanos, String result) {}

    @Override
    public List<Row> run() throws IOException {
        if (!Discovery.CONSUL.isInstalled()) {
            return List.of(Row.of("Consul", "skipped: its program is not on the PATH"));
        }
        try (Sites sites = Sites.three(false)) {
            startConsul(sites);
            sites.register("us", "orders", 4);
            sites.register("ap", "orders", 4);
            sites.await("eu", called("orders"), sites.hosts("us", 4));
            return cutAndHeal(sites);
        }
    }

    private static void startConsul(Sites sites) {
        sites.wan().heal("us", "ap"); // Consul needs a way between all sites
        sites.wan().openPort("tcp", SERVER_PORT);
        sites.wan().openPort("tcp", WAN_PORT);
        sites.wan().openPort("udp", WAN_PORT);
        List<StringBuffer> logs = SITES.stream().map(site -> startServer(sites, site)).toList();
        RealCluster.await(
                "Consul has its leaders",
                () -> logs.stream().allMatch(log -> log.indexOf("Synced node info") >= 0),
                () -> logs);
        for (String site : List.of("us", "ap")) {
            write(sites, site, "PUT", "agent/join/" + sites.hosts("eu", 20) + "?wan=1", "{}");
            write(sites, site, "PUT", "agent/service/register", "{'Name':'orders','Port':8080}");
        }
        write(
                sites,
                "eu",
                "POST",
                "query",
                "{'Name':'orders','Service':{'Service':'orders',"
                        + "'Failover':{'Datacenters':['us','ap']}}}");
        pollUntil(() -> query(sites).join().result.equals("us"));
    }

    private static StringBuffer startServer(Sites sites, String site) {
        return sites.startProgram(
                site,
                List.of(
                        Shell.tool("consul"),
                        "agent",
                        "-server",
                        "-bootstrap",
                        "-node=server",
                        "-datacenter=" + site,
                        "-bind=" + sites.hosts(site, 20),
                        "-data-dir=" + sites.directory().resolve("consul-" + site),
                        "-hcl=disable_update_check=true"));
    }

    private static List<Row> cutAndHeal(Sites sites) {
        List<Row> rows = new ArrayList<>();
        long cut = sites.wan().cut("eu", "us");
        sites.wan().cut("ap", "us");
        List<CompletableFuture<Query>> before = new ArrayList<>();
        pollUntil(() -> before.add(query(sites)) && !isUsAlive(sites));
        rows.add(seconds("Consul, cut: us has failed", System.nanoTime() - cut));
        List<CompletableFuture<Query>> after = new ArrayList<>();
        pollUntil(() -> after.add(query(sites)) && after.size() > AFTERWARDS.toSeconds());
        rows.add(summary("Consul, a failover query each second until then", before));
        rows.add(summary("Consul, the same afterwards", after));
        long ours = sites.await("eu", called("orders"), sites.hosts("ap", 4));
        rows.add(seconds("our links, the same cut: calls go to ap", ours - cut));

        sites.wan().heal("ap", "us");
        long healed = sites.wan().heal("eu", "us");
        pollUntil(() -> isUsAlive(sites));
        rows.add(seconds("Consul, healed: us is alive", System.nanoTime() - healed));
        pollUntil(() -> query(sites).join().result.equals("us"));
        rows.add(seconds("Consul, healed: the query finds us", System.nanoTime() - healed));
        ours = sites.await("eu", called("orders"), sites.hosts("us", 4));
        rows.add(seconds("our links, healed: calls go to us", ours - healed));
        return rows;
    }

    /** Waits for the queries, and gives their durations by result. */
    private static Row summary(String what, List<CompletableFuture<Query>> queries) {
        Map<String, Durations> results = new TreeMap<>();
        for (CompletableFuture<Query> pending : queries) {
            Query query = pending.join();
            results.computeIfAbsent(query.result, any -> new Durations()).add(query.nanos);
        }
        List<String> texts = new ArrayList<>();
        results.forEach((result, times) -> texts.add("found " + result + " after " + times));
        return new Row(what, String.join("; ", texts));
    }

    /** The result is the site of the instance that the prepared query finds. */
    private static CompletableFuture<Query> query(Sites sites) {
        long begin = System.nanoTime();
        return sites.send("eu", 3, "http GET " + url("query/orders/execute"))
                .exceptionally(error -> "")
                .thenApply(
                        answer ->
                                new Query(
                                        System.nanoTime() - begin,
                                        SITES.stream()
                                                .filter(it -> answer.contains(sites.hosts(it, 20)))
                                                .filter(it -> answer.startsWith("200"))
                                                .findFirst()
                                                .orElse("nothing")));
    }

    private static boolean isUsAlive(Sites sites) {
        var status =
                STATUS_OF_US.matcher(sites.ask("eu", 3, "http GET " + url("agent/members?wan=1")));
        if (!status.find()) {
            throw new IllegalStateException("Consul does not list the server of us");
        }
        return status.group(1).equals("1");
    }

    private static void write(Sites sites, String site, String method, String path, String json) {
        String command = String.join(" ", "http", method, url(path), json.replace('\'', '"'));
        String answer = sites.ask(site, 3, command);
        if (!answer.startsWith("200")) {
            throw new IllegalStateException(command + ": " + answer);
        }
    }

    private static String url(String path) {
        return "http://127.0.0.1:8500/v1/" + path;
    }

    private static void pollUntil(BooleanSupplier condition) {
        RealCluster.await(
                "Consul reacts",
                () -> {
                    RealCluster.pause(QUERY_INTERVAL);
                    return condition.getAsBoolean();
                },
                () -> "it has not");
    }

    private static Row seconds(String what, long nanos) {
        return Row.of(what, "%.1f s", nanos / 1e9);
    }
}
