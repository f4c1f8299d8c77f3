package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.internal.client.SeedPoller;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.Assert;

/** Takes the measurements of one deployment. Unless a row says otherwise, it has CPU time and allocated bytes. */
final class Measurements {
    /** Two runs of an application differ by more heap than fewer members need. */
    private static final int MIN_MEMBERS_FOR_HEAP = 500;

    private static final int WINDOW_SECONDS = 4;
    private static final String FIFTY_A_SECOND = " 150 PT0.02S";

    private final Deployment deployment;
    private final Results results;
    private final double heapOfSmallest;

    /** {@code heapOfSmallest} is the heap of the same application in the smallest possible cluster. */
    Measurements(Deployment deployment, Results results, double heapOfSmallest) {
        this.deployment = deployment;
        this.results = results;
        this.heapOfSmallest = heapOfSmallest;
    }

    void take(Measurement measurement) throws Exception {
        switch (measurement) {
            case START -> start();
            case HEAP -> heap("heap per member");
            case IDLE ->
                add(
                        "an idle second",
                        deployment.costOf(Measurements::waitAWindow).per(WINDOW_SECONDS));
            case CHANGE -> change();
            case LOOKUP -> lookup();
            case CALL -> call();
            case REAL_CALL -> {
                deployment.ask("fastest real-call"); // warms up the code
                add("a real call, 50 a second, all threads", ofAllThreads("real-call", 1_000, " PT0.02S"));
            }
            case GRPC -> grpc();
            case SCRAPE -> {
                get("a scrape", "prometheus");
                get("health with details", "health");
                during(Shape.CALLED, () -> get("a scrape, rollout", "prometheus"));
            }
            case ENDPOINT -> {
                endpoint("");
                during(Shape.OTHER, () -> endpoint(", rollout"));
            }
            case PAGE -> {
                pages("1 page, a second", 1);
                during(Shape.CALLED, () -> {
                    pages("1 page, a second, rollout", 1);
                    pages("10 pages, a second, rollout", 10);
                });
            }
            case SURVEY -> survey();
            case CLIENTS -> {
                clients(1); // lets the seed compile its code
                add("1 client starts", clients(1));
                add("100 clients start", clients(100));
            }
            case CLI -> CommandLines.gossip(deployment, results);
            case EVENTS -> {
                add("an event", ofAllThreads("event", 3, " PT1S"));
                add("a query to all", ofAllThreads("query", 3, " PT0S"));
            }
            case RESTARTED -> restarted();
            case STOP -> stop();
        }
    }

    private void start() throws IOException, InterruptedException {
        Cost cost = deployment.ask("usage").plus(deployment.ask("own"));
        String elapsed = Results.time(System.nanoTime() - deployment.startNanos);
        String traffic = Results.size(CommandLines.loopbackBytes() - deployment.startBytes);
        add(
                "start",
                cost,
                ", %s elapsed, %d packets, traffic %s".formatted(elapsed, deployment.standIns.packets(), traffic));
    }

    private void stop() {
        long packets = deployment.standIns.packets();
        long start = System.nanoTime();
        deployment.stop();
        long nanos = System.nanoTime() - start;
        add(
                "stop",
                (double) nanos,
                Results.time(nanos) + " elapsed, " + (deployment.standIns.packets() - packets) + " packets");
    }

    private void heap(String what) throws InterruptedException {
        double bytes = deployment.ask("heap").bytes();
        double each = (bytes - heapOfSmallest) / (deployment.shape.members() - Shape.SMALLEST);
        if (deployment.shape.members() >= MIN_MEMBERS_FOR_HEAP) {
            add(what, each, Results.size(each) + ", " + Results.size(bytes) + " in all");
        }
    }

    /** Includes the idle work of the same time. */
    private void change() throws Exception {
        during(Shape.CALLED, Measurements::waitAWindow); // warms up the code
        int[] changes = {0};
        Cost cost = deployment.costOf(() -> changes[0] = during(Shape.CALLED, Measurements::waitAWindow));
        add("one change", cost.per(changes[0]));
    }

    private void lookup() throws Exception {
        for (String it : List.of("getInstances", "getServices", "reactive-getInstances", "reactive-getServices")) {
            add(it, deployment.ask("fastest " + it));
        }
        during(Shape.CALLED, () -> {
            add("getInstances, 50 a second, own rollout", deployment.ask("paced getInstances" + FIFTY_A_SECOND));
            add("getServices, 50 a second, rollout", deployment.ask("paced getServices" + FIFTY_A_SECOND));
        });
    }

    private void call() throws Exception {
        // Warms up the code for changes, too.
        during(Shape.CALLED, () -> deployment.ask("fastest call"));
        add("a call", deployment.ask("fastest call"));
        String paced = "paced call" + FIFTY_A_SECOND;
        add("a call, 50 a second", deployment.ask(paced));
        add("a call, 50 a second, all threads", ofAllThreads("call", 1_000, " PT0.02S"));
        during(Shape.CALLED, () -> add("a call, 50 a second, own rollout", deployment.ask(paced)));
        during(Shape.OTHER, () -> add("a call, 50 a second, other rollout", deployment.ask(paced)));
    }

    private void grpc() throws Exception {
        during(Shape.CALLED, () -> deployment.ask("fastest grpc"));
        add("a gRPC call, 50 a second", ofAllThreads("grpc", 150, " PT0.02S"));
        during(Shape.CALLED, () -> add("a gRPC call, 50 a second, own rollout", ofAllThreads("grpc", 150, " PT0.02S")));
    }

    /** For operations whose work happens on other threads than the caller's. */
    private Cost ofAllThreads(String operation, int count, String pause) throws Exception {
        deployment.ask("paced " + operation + " 1" + pause);
        Cost before = deployment.ask("usage");
        Cost own = deployment.ask("paced " + operation + " " + count + pause);
        return deployment.ask("usage").minus(before).per(count).plus(own);
    }

    private void endpoint(String state) throws Exception {
        get("/actuator/gossip" + state, "gossip");
        get("/actuator/gossip, one service" + state, "gossip/services/" + Shape.CALLED);
        get("/actuator/gossip, one member" + state, "gossip/members/" + Shape.addressOf(1));
    }

    private void restarted() throws Exception {
        add(
                "one restart of all members, per member",
                deployment.costOf(deployment.standIns::restartAll).per(deployment.shape.members()));
        deployment.awaitAll();
        endpoint(", all restarted");
        get("a scrape, all restarted", "prometheus");
        if (heapOfSmallest > 0) {
            heap("heap per member, all restarted");
        }
    }

    /** Adds the mean of the later half of the requests, so that the earlier half can warm up the code. */
    private void get(String what, String endpoint) throws Exception {
        List<Cost> costs = new ArrayList<>();
        int[] length = {0};
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1500);
        while (costs.size() < 4 || System.nanoTime() < end) {
            costs.add(deployment.costOf(() -> length[0] = deployment.get(endpoint).length));
        }
        List<Cost> later = costs.subList(costs.size() / 2, costs.size());
        Cost mean = later.stream().reduce(Cost.NONE, Cost::plus).per(later.size());
        add(what, mean, ", sends " + Results.size(length[0]));
    }

    /** Measures whole pauses of the pages, once the node has spent the CPU time that it had saved up for them. */
    private void pages(String what, int count) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WINDOW_SECONDS);
        Duration pause;
        do {
            pause = new OpenPage(deployment).poll();
        } while (pause.equals(OpenPage.USUAL_PAUSE) && System.nanoTime() < end);
        List<OpenPage> pages =
                Stream.generate(() -> new OpenPage(deployment)).limit(count).toList();
        for (OpenPage page : pages) {
            page.poll();
        }
        OpenPage.awaitNext(pages);
        long start = System.nanoTime();
        long bytes = CommandLines.loopbackBytes();
        Cost cost = deployment.costOf(() -> {
            for (OpenPage page = OpenPage.awaitNext(pages);
                    System.nanoTime() - start < TimeUnit.SECONDS.toNanos(WINDOW_SECONDS);
                    page = OpenPage.awaitNext(pages)) {
                page.poll();
            }
        });
        double seconds = (System.nanoTime() - start) / 1e9;
        add(what, cost.per(seconds), ", traffic " + Results.size((CommandLines.loopbackBytes() - bytes) / seconds));
    }

    /** Measures an open page from one survey of the calls to the next, because the node decides when it asks again. */
    private void survey() throws Exception {
        OpenPage page = new OpenPage(deployment);
        pollUntilSurvey(page); // gets the whole cluster too, and a longer pause
        pollUntilSurvey(page);
        long start = System.nanoTime();
        Cost cost = deployment.costOf(() -> pollUntilSurvey(page));
        long nanos = System.nanoTime() - start;
        add("1 page with surveys, a second", cost.per(nanos / 1e9), ", a survey every " + Results.time(nanos));
    }

    private void pollUntilSurvey(OpenPage page) throws IOException, InterruptedException {
        long queries = deployment.standIns.queries();
        long end = System.nanoTime() + Deployment.LIMIT.toNanos();
        while (deployment.standIns.queries() == queries) {
            Assert.state(System.nanoTime() < end, "The page starts no survey");
            page.poll();
            OpenPage.awaitNext(List.of(page));
        }
    }

    /** Returns what the application spends as the seed, until each client has the catalog. */
    private Cost clients(int count) throws Exception {
        NodeConfig config = NodeConfig.lan()
                .seeds(StandIns.APPLICATION.toString())
                .security(it -> it.withKeys(List.of(StandIns.KEY)));
        List<SeedPoller> waiting = Stream.generate(() -> new SeedPoller(config, Seeds.of(config, List.of())))
                .limit(count)
                .collect(Collectors.toCollection(ArrayList::new));
        long end = System.nanoTime() + Deployment.LIMIT.toNanos();
        Cost cost = deployment.costOf(() -> {
            waiting.forEach(SeedPoller::start);
            while (!waiting.isEmpty() && System.nanoTime() < end) {
                Thread.sleep(20);
                List<SeedPoller> served = waiting.stream()
                        .filter(it -> !it.status().catalog().all(Shape.OTHER).isEmpty())
                        .toList();
                served.forEach(SeedPoller::stop);
                waiting.removeAll(served);
            }
        });
        waiting.forEach(SeedPoller::stop);
        if (!waiting.isEmpty()) {
            throw new IllegalStateException(waiting.size() + " clients have no catalog after " + Deployment.LIMIT);
        }
        return cost;
    }

    /** Returns the number of changes. Eureka's client sees none, which spares it the work of its fetch every 30 seconds. */
    private int during(String service, Deployment.Action action) throws Exception {
        Rollout rollout = new Rollout(deployment.standIns, service);
        try {
            action.run();
            return rollout.stop();
        } finally {
            rollout.stop();
        }
    }

    private static void waitAWindow() throws InterruptedException {
        Thread.sleep(TimeUnit.SECONDS.toMillis(WINDOW_SECONDS));
    }

    private void add(String what, Cost cost) {
        add(what, cost, "");
    }

    private void add(String what, Cost cost, String more) {
        add(what, cost.nanos(), Results.time(cost.nanos()) + ", " + Results.size(cost.bytes()) + more);
    }

    private void add(String what, double value, String text) {
        results.add(what, deployment.setup, deployment.shape.members(), value, text);
    }
}
