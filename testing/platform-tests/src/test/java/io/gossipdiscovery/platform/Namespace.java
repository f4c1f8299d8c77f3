package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Kubernetes namespace that a test has created, and that is deleted when it is closed. */
final class Namespace implements AutoCloseable {
    static final Path MANIFESTS = Path.of("../../docs/deploy");

    private final String name;
    private final Command kubectl;

    /** Takes over a namespace that the test has just created. */
    Namespace(Cluster cluster, String name) {
        this.name = name;
        this.kubectl = cluster.kubectl().with("--namespace", name);
        // Kubernetes now rejects pods that may run as root or have any privilege.
        kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted");
    }

    /**
     * Follows the first lines of {@code cluster.yaml}. Fails if the namespace exists, so the tests
     * never change or delete one that belongs to somebody else.
     */
    static Namespace create(Cluster cluster, String name, String key) {
        cluster.kubectl().run("create", "namespace", name);
        Namespace namespace = new Namespace(cluster, name);
        namespace.setKeys("shop-gossip", key);
        return namespace;
    }

    String kubectl(String... arguments) {
        return kubectl.run(arguments);
    }

    /** Creates or replaces a Secret with a key file. */
    void setKeys(String secret, String... keys) {
        String file = "--from-literal=key=" + String.join("\n", keys);
        applyText(kubectl("create", "secret", "generic", secret, file, "--dry-run=client", "-oyaml"));
    }

    /** Applies a file of {@code docs/deploy} as it is. */
    void apply(String manifest) {
        kubectl("apply", "--filename", MANIFESTS.resolve(manifest).toString());
    }

    /**
     * Adds another application with one pod. Its Deployment is a renamed copy of that of orders.
     */
    void addApplication(String application) {
        String file = MANIFESTS.resolve("kubernetes.yaml").toString();
        String objects = kubectl("apply", "--filename", file, "--dry-run=client", "-ojson");
        JsonNode deployment = JsonMapper.shared()
                .readTree(objects)
                .path("items")
                .valueStream()
                .filter(item -> item.path("kind").asString().equals("Deployment"))
                .findFirst()
                .orElseThrow();
        ((ObjectNode) deployment.path("spec")).put("replicas", 1);
        ((ObjectNode) deployment.path("metadata")).remove("annotations");
        applyText(deployment.toString().replace("orders", application));
    }

    void patch(String deployment, String patch) {
        kubectl("patch", "deployment", deployment, "--patch", patch);
    }

    /** Changes the image of an application, and waits for its new pods. */
    void rollOut(String application, String image) {
        kubectl("set", "image", "deployment/" + application, application + "=" + image);
        awaitRollout(application);
    }

    Pod pod(String pod) {
        return Pod.of(JsonMapper.shared().readTree(kubectl("get", "pod", pod, "-ojson")));
    }

    /** Returns the pods that match a label selector, also those that are stopping. */
    List<Pod> pods(String selector) {
        return JsonMapper.shared()
                .readTree(kubectl("get", "pods", "--selector", selector, "-ojson"))
                .path("items")
                .valueStream()
                .map(Pod::of)
                .toList();
    }

    /**
     * Waits until so many pods match a label selector and all are ready, and returns their names.
     */
    List<String> awaitReady(String selector, int count) {
        await(count + " ready pods with " + selector)
                .untilAsserted(() -> assertThat(pods(selector)).hasSize(count).allMatch(Pod::isReady));
        return Pod.names(pods(selector));
    }

    void awaitRollout(String deployment) {
        String timeout = "--timeout=" + Waiting.LIMIT.toSeconds() + "s";
        kubectl("rollout", "status", "deployment", deployment, timeout);
    }

    /** Sends a GET to a pod through the API server, and returns the answer. */
    String get(String pod, String path) {
        return kubectl("get", "--raw", "/api/v1/namespaces/%s/pods/%s:8080/proxy%s".formatted(name, pod, path));
    }

    /** Returns the state in which a pod's endpoint shows a service, such as CALLABLE. */
    String stateOf(String service, String pod) {
        return JsonMapper.shared()
                .readTree(get(pod, "/actuator/gossip/services/" + service))
                .required("state")
                .asString();
    }

    /** Returns the warnings and errors in the log of a pod. */
    List<String> warnings(String pod) {
        return kubectl("logs", pod)
                .lines()
                .filter(it -> it.matches(".* (WARN|ERROR) .*"))
                .toList();
    }

    void assertNoWarnings(List<String> pods) {
        pods.forEach(pod -> assertThat(warnings(pod)).as(pod).isEmpty());
    }

    /** Ends the process of a pod abruptly, and waits until its new container is ready. */
    void crashAndAwaitRestart(String pod) {
        int restarts = pod(pod).restarts();
        get(pod, "/crash");
        await("the restart of " + pod).until(() -> pod(pod), it -> it.restarts() > restarts && it.isReady());
    }

    /** Describes the pods, with their events and logs, for whoever looks into a failure. */
    String describe() {
        return String.join(
                "\n\n",
                kubectl.outputOrError("get", "pods", "-owide", "--show-labels"),
                kubectl.outputOrError("get", "events", "--sort-by=.lastTimestamp"),
                kubectl.outputOrError("logs", "--selector=gossip-cluster", "--prefix", "--tail=-1", "--ignore-errors"));
    }

    private void applyText(String manifest) {
        kubectl.with("apply", "--filename", "-").runWithInput(manifest);
    }

    @Override
    public void close() {
        kubectl("delete", "namespace", name);
    }
}
