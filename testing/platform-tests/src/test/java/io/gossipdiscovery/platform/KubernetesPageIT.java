package io.gossipdiscovery.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the blocks of kubernetes.md that change nothing in the cluster. */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
@Tag("kubernetes")
class KubernetesPageIT {
    private static final String DEPLOYMENT =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, spec: {template: {spec: {containers: [{name: orders}]}}}}";

    private final GuideBlocks guide = new GuideBlocks(KubernetesPageIT.class);

    @TempDir
    Path directory;

    @Test
    void theRenamedComponentAndTheHelmTemplateGiveAPodTheSameSettings(Shop shop) throws IOException {
        FileSystemUtils.copyRecursively(Namespace.MANIFESTS, directory);
        write("orders.yaml", DEPLOYMENT);
        write(
                "kustomization.yaml",
                "resources: [orders.yaml]\n" + guide.block("components").text());
        write("chart/Chart.yaml", "{apiVersion: v2, name: orders, version: 1.0.0}");
        write(
                "chart/templates/deployment.yaml",
                "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: orders}\n"
                        + guide.block(".Values").text());
        shop.cluster().shell(directory, guide.block("sed").text());

        JsonNode component = render(shop, "kubectl kustomize .");
        JsonNode chart = render(shop, "helm template chart --set gossip.cluster=staging");

        assertThat(chart).isEqualTo(component);
        assertThat(component.toString()).contains("staging-gossip").doesNotContain("shop");
        assertThat(directory.resolve("cluster.yaml"))
                .content()
                .contains("name: staging-gossip", "staging-gossip.staging.svc");
    }

    @Test
    void theComponentGivesAClientOnlyItsOwnLabel(Shop shop) throws IOException {
        FileSystemUtils.copyRecursively(Namespace.MANIFESTS, directory);
        write(
                "orders.yaml",
                DEPLOYMENT.replace("{name: orders}, spec", "{name: orders, annotations: {gossip: client}}, spec"));
        write(
                "kustomization.yaml",
                "resources: [orders.yaml]\n" + guide.block("components").text());

        JsonNode pod = render(shop, "kubectl kustomize .");

        assertThat(pod.requiredAt("/metadata/labels").toString()).isEqualTo("{\"gossip-client\":\"shop\"}");
        assertThat(pod.requiredAt("/spec").toString()).contains("shop-gossip", "gossip-key");
    }

    @Test
    void thePageAndTheCommandLineWorkThroughAForwardedPort(Shop shop) throws IOException {
        List<String> orders = shop.awaitOrders();
        write("cluster.key", shop.key());
        GuideBlocks.Block services = guide.block("gossip services");
        Path jar = Path.of("../../extensions/cli/target/gossip.jar").toAbsolutePath();
        // The exit code is 1 if an earlier test has removed a service in the last hour.
        String script = """
                gossip() { java -jar "%s" "$@" || [ $? -eq 1 ]; }
                %s >/dev/null &
                trap "kill $!" EXIT
                curl -fsS --retry 30 --retry-connrefused --retry-delay 1 -H 'Accept: text/html' http://localhost:8080/actuator/gossip
                echo
                %s
                """.formatted(jar, guide.block("port-forward").text().strip(), services.text());

        String output = shop.cluster().shell(directory, script);

        services.assertSampleIsIn(output);
        assertThat(output).contains("<html").contains(orders);
    }

    /** Returns the template of the pod in the Deployment that a command prints. */
    private JsonNode render(Shop shop, String command) {
        String json = shop.cluster()
                .shell(directory, command + " | kubectl create --dry-run=client --validate=false -ojson --filename -");
        return JsonMapper.shared().readTree(json).requiredAt("/spec/template");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }
}
