package io.gossipdiscovery.bridge.internal.prometheus;

import com.google.gson.JsonObject;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.diagnostics.Diagnostics;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.ProblemKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Serves the bridge's own health, and its metrics at {@code /metrics}. The metrics have the same
 * names as those of the starter, so the same alert rules apply.
 *
 * @param others answers all other paths
 */
public record StatusApi(BridgeContext context, BooleanSupplier isReady, RequestHandler others)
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
        Node node = context.node();
        PrometheusTextWriter out = new PrometheusTextWriter(node.cluster());
        context.counters().snapshot().forEach((name, count) -> out.add("bridge_" + name + "_total", count));
        out.add("bridge_ready", isReady.getAsBoolean() ? 1 : 0);
        out.add("encryption", node.diagnostics().encryption().isUnprotected() ? 1 : 0, "status", "unprotected");
        out.add("isolated", node.diagnostics().isIsolated() ? 1 : 0);
        out.add("start_time_seconds", node.self().started().toEpochMilli() / 1e3);
        for (ProblemKind kind : ProblemKind.values()) {
            long count = node.diagnostics().problems().stream()
                    .filter(it -> it.kind() == kind)
                    .count();
            if (kind.isMonitored()) {
                out.add("problems", count, "kind", kind.name().toLowerCase(Locale.ROOT));
            }
        }
        return out.text();
    }
}
