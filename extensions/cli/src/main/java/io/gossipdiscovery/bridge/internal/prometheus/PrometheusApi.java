package io.gossipdiscovery.bridge.internal.prometheus;

import com.google.gson.Gson;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.answers.PrometheusTargets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Serves the {@link PrometheusTargets} at {@code /prometheus}, for {@code http_sd_configs}.
 *
 * @param others answers all other paths
 */
public record PrometheusApi(Node node, BooleanSupplier isReady, RequestHandler others) implements RequestHandler {
    @Override
    public CompletableFuture<Response> handle(Request request) {
        if (!request.path().equals(List.of("prometheus"))) {
            return others.handle(request);
        }
        if (!request.method().equals("GET")) {
            return CompletableFuture.completedFuture(
                    Response.text(405, "Read /prometheus with GET.").withHeader("Allow", "GET, HEAD"));
        }
        if (!Set.of("token").containsAll(request.query().keySet())) {
            throw new HttpStatusException(400, "/prometheus has no parameters: choose targets with relabel_configs.");
        }
        return node.diagnostics()
                .prometheusTargets()
                .filter(it -> isReady.getAsBoolean())
                .map(it -> CompletableFuture.completedFuture(Response.json(new Gson().toJson(it))))
                .orElseThrow(HttpStatusException::notReady);
    }
}
