package io.gossipdiscovery.bench.interfaces;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends the requests of the cluster page, as {@code refresh.js} does. */
final class OpenPage {
    static final Duration USUAL_PAUSE = Duration.ofSeconds(1);

    private final Deployment deployment;
    private String version = "";
    private long dueNanos;

    OpenPage(Deployment deployment) {
        this.deployment = deployment;
    }

    /** Waits until one of the pages is due to ask again, and returns it. */
    static OpenPage awaitNext(List<OpenPage> pages) throws InterruptedException {
        OpenPage next = Collections.min(pages, Comparator.comparingLong(it -> it.dueNanos));
        TimeUnit.NANOSECONDS.sleep(next.dueNanos - System.nanoTime());
        return next;
    }

    /** Asks for what has changed, and returns the pause that the node wants. */
    Duration poll() throws IOException, InterruptedException {
        String query = "?diagnosis=true&version=" + URLEncoder.encode(version, StandardCharsets.UTF_8);
        JsonNode report = JsonMapper.shared().readTree(deployment.get("gossip" + query));
        version = report.required("version").asString();
        Duration pause = Duration.ofMillis(report.required("pauseMillis").asLong());
        dueNanos = System.nanoTime() + pause.toNanos();
        return pause;
    }
}
