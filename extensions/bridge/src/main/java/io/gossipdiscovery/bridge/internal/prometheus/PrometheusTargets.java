package io.gossipdiscovery.bridge.internal.prometheus;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.http.Handler;
import io.gossipdiscovery.bridge.internal.http.Refusal;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Answers {@code /prometheus} for {@code http_sd_configs}, with the targets and labels of the
 * starter's endpoint. A held instance is a target only if it names the port of its metrics, because
 * it may be a database.
 *
 * @param others answers all other paths
 */
public record PrometheusTargets(GossipDiscovery node, BooleanSupplier isReady, Handler others)
        implements Handler {
    static final String PATH = "management.context-path";
    private static final String PORT = "management.port";
    private static final String SCHEME = "management.scheme";

    /** Prometheus drops these labels after relabeling, so a change starts no new time series. */
    private static final String META = "__meta_gossip_";

    /** One label with such a character makes Prometheus reject the whole list. */
    private static final Pattern NOT_IN_LABEL_NAME = Pattern.compile("[^a-zA-Z0-9_]");

    @Override
    public CompletableFuture<Response> handle(Request request) {
        if (!request.path().equals(List.of("prometheus"))) {
            return others.handle(request);
        }
        if (!request.method().equals("GET")) {
            return CompletableFuture.completedFuture(
                    Response.text(405, "Read /prometheus with GET.")
                            .withHeader("Allow", "GET, HEAD"));
        }
        if (!Set.of("token").containsAll(request.query().keySet())) {
            throw new Refusal(
                    400, "/prometheus has no parameters: choose targets with relabel_configs.");
        }
        if (!isReady.getAsBoolean()) {
            throw Refusal.notReady();
        }
        return CompletableFuture.completedFuture(
                Response.json(json(MonitoredInstance.list(node, Instant.now()))));
    }

    private static String json(List<MonitoredInstance> all) {
        Set<NodeId> withActuator = new HashSet<>();
        for (MonitoredInstance it : all) {
            if (it.process() != null && hasActuator(it)) {
                withActuator.add(it.process());
            }
        }
        Set<String> urls = new HashSet<>();
        StringJoiner groups = new StringJoiner(",", "[", "]");
        for (MonitoredInstance it : all) {
            // The actuator has the metrics of all services of its process, such as a gRPC server.
            boolean hasMetrics =
                    hasActuator(it) || it.process() != null && !withActuator.contains(it.process());
            String address = address(it.instance());
            if (hasMetrics && urls.add(address + " " + it.instance().metadata().get(PATH))) {
                JsonArray targets = new JsonArray();
                targets.add(address);
                JsonObject group = new JsonObject();
                group.add("targets", targets);
                group.add("labels", labels(it));
                groups.add(group.toString());
            }
        }
        return groups.toString();
    }

    private static boolean hasActuator(MonitoredInstance it) {
        return it.instance().metadata().containsKey(PORT);
    }

    private static String address(Instance instance) {
        Map<String, String> metadata = instance.metadata();
        String host = metadata.getOrDefault(Instance.MANAGEMENT_ADDRESS, instance.host());
        String port = metadata.getOrDefault(PORT, Integer.toString(instance.port()));
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    private static JsonObject labels(MonitoredInstance it) {
        Instance instance = it.instance();
        Map<String, String> metadata = instance.metadata();
        JsonObject labels = new JsonObject();
        String scheme = metadata.getOrDefault(SCHEME, instance.secure() ? "https" : "http");
        labels.addProperty("__scheme__", scheme.equalsIgnoreCase("https") ? "https" : "http");
        String path = metadata.get(PATH);
        if (path != null) {
            labels.addProperty(
                    "__metrics_path__", ("/" + path + "/prometheus").replaceAll("/+", "/"));
        }
        labels.addProperty("service", instance.service());
        labels.addProperty(META + "service", instance.service());
        labels.addProperty(META + "id", instance.id());
        labels.addProperty(META + "version", instance.version());
        labels.addProperty(META + "zone", metadata.getOrDefault("zone", ""));
        labels.addProperty(META + "status", it.status());
        metadata.forEach(
                (name, value) ->
                        labels.addProperty(
                                META
                                        + "metadata_"
                                        + NOT_IN_LABEL_NAME.matcher(name).replaceAll("_"),
                                value));
        return labels;
    }
}
