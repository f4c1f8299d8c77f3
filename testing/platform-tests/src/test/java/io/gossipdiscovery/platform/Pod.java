package io.gossipdiscovery.platform;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * What Kubernetes says about a pod.
 *
 * @param isStarted whether its startup probe has passed
 */
record Pod(String name, String node, boolean isStarted, boolean isReady, int restarts) {
    static Pod of(JsonNode pod) {
        JsonNode container = pod.at("/status/containerStatuses/0");
        return new Pod(
                pod.at("/metadata/name").asString(),
                pod.at("/spec/nodeName").asString(""),
                container.path("started").asBoolean(false),
                pod.at("/status/conditions").valueStream().anyMatch(Pod::saysReady),
                container.path("restartCount").asInt(0));
    }

    static List<String> names(List<Pod> pods) {
        return pods.stream().map(Pod::name).toList();
    }

    private static boolean saysReady(JsonNode condition) {
        return condition.path("type").asString().equals("Ready")
                && condition.path("status").asString().equals("True");
    }
}
