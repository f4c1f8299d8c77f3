package io.gossipdiscovery.bridge.internal.prometheus;

import com.google.gson.JsonObject;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.diagnostics.Diagnostics;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves the bridge's own health, and its metrics at {@code /metrics}. The metrics have the same
 * names as those of the starter, so the same alert rules apply.
 *
 * @param others answers all other paths
 */
public record StatusApi(
        BridgeContext context, BooleanSupplier isReady, Supplier<Map<String, Long>> linkCounters, RequestHandler others)
        implements RequestHandler {

    @Override
    public CompletableFuture<Response> handle(Request request) {
        if (request.isHealthCheck()) {
            return CompletableFuture.completedFuture(health(request.path().contains("liveness")));
        }
        if (request.path().equals(List.of("metrics"))) {
            return CompletableFuture.completedFuture(Response.ok(
                    "text/plain; version=0.0.4; charset=utf-8", metrics().getBytes(StandardCharsets.UTF_8)));
        }
        return others.handle(request);
    }

    /** Answers a health check, which needs no token. */
    private Response health(boolean isLiveness) {
        Diagnostics diagnostics = context.node().diagnostics();
        boolean isUp =
                context.node().isRunning() && diagnostics.failure().isEmpty() && (isLiveness || isReady.getAsBoolean());
        JsonObject json = new JsonObject();
        json.addProperty("status", isUp ? "UP" : "DOWN");
        Response answer = Response.json(json.toString());
        return isUp ? answer : new Response(503, answer.headers(), answer.body());
    }

    private String metrics() {
        RunningNode node = context.node();
        PrometheusTextWriter out = new PrometheusTextWriter(node.cluster());
        context.counters().snapshot().forEach((name, count) -> out.add("bridge_" + name + "_total", count));
        linkCounters.get().forEach((name, count) -> out.add("links_" + name + "_total", count));
        out.add("bridge_ready", isReady.getAsBoolean() ? 1 : 0);
        out.add("encryption", node.diagnostics().encryption().isUnprotected() ? 1 : 0, "status", "unprotected");
        out.add("isolated", node.diagnostics().isIsolated() ? 1 : 0);
        for (ProblemKind kind : ProblemKind.values()) {
            long count = node.diagnostics().problems().stream()
                    .filter(it -> it.kind() == kind)
                    .count();
            if (kind.isMonitored()) {
                out.add("problems", count, "kind", label(kind));
            }
        }
        for (Site site : node.catalog().sites()) {
            out.add("site_links", site.workingLinks(), "gossip_site", site.name());
            for (SiteLink.State state : SiteLink.State.values()) {
                out.add("site_state", site.state() == state ? 1 : 0, "gossip_site", site.name(), "state", label(state));
            }
        }
        return out.text();
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
