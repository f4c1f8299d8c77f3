package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Applies the overlay of kubernetes.md to a system in which storefront calls checkout, which calls
 * stock. The lab has no ingress controller, so the test follows the rules of the Ingresses itself.
 */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
class PreviewGuideIT {
    private static final String LINK = "pr-42.staging.example.com";
    private static final String STAGING = "staging.example.com";
    private static final String FAILED = "failed";

    private final GuidePage page = new GuidePage("kubernetes.md", PreviewGuideIT.class);

    @TempDir
    Path manifests;

    @Test
    void onlyTheLinkShowsTheChangeAndItNeverShowsTheSharedCode(Shop shop) throws IOException {
        try (Namespace team = Namespace.create(shop.cluster(), "shop-team", shop.key())) {
            team.apply("cluster.yaml");
            team.kubectl(
                    "patch",
                    "configmap",
                    "shop-gossip",
                    "--patch",
                    "data: {CLUSTER: team, SEEDS: 'dns:shop-gossip', JOIN_READYSEEDS: 'dns:shop-gossip-ready'}");
            deploy(team, "stock", "");
            deploy(team, "checkout", "stock");
            deploy(team, "storefront", "checkout");
            String shared = team.awaitReady("app=stock", 1).get(0);
            await("staging").until(() -> open(team, STAGING), shared::equals);
            FileSystemUtils.copyRecursively(Namespace.MANIFESTS.resolve("preview"), manifests.resolve("preview"));
            Runnable assertApart = () -> {
                assertThat(open(team, LINK)).isNotEqualTo(shared);
                assertThat(open(team, STAGING)).isEqualTo(shared);
            };

            run(shop, "apply");
            await("the link").until(() -> openAfter(assertApart, team), it -> it.startsWith("stock-pr-42-"));
            String preview = team.awaitReady("preview-of=stock", 1).get(0);
            for (String service : List.of("storefront", "stock")) {
                assertThat(team.kubectl(
                                "get",
                                "endpointslices",
                                "--selector=kubernetes.io/service-name=" + service,
                                "-ojsonpath={..targetRef.name}"))
                        .isNotBlank()
                        .doesNotContain("pr-42");
            }
            assertThat(team.kubectl("get", "deployments,services,ingresses", "-oname")
                            .lines()
                            .filter(it -> it.contains("pr-42")))
                    .containsExactlyInAnyOrder(
                            "deployment.apps/storefront-pr-42",
                            "deployment.apps/stock-pr-42",
                            "service/link-pr-42",
                            "ingress.networking.k8s.io/link-pr-42");

            team.get(preview, "/crash");
            await("the crash").until(() -> openAfter(assertApart, team), FAILED::equals);
            await("the restart").until(() -> openAfter(assertApart, team), preview::equals);
            team.kubectl("delete", "deployment", "stock-pr-42", "--cascade=foreground");
            assertThat(openAfter(assertApart, team)).isEqualTo(FAILED);

            run(shop, "delete");
            assertThat(team.kubectl("get", "deployments,services,ingresses", "-oname"))
                    .doesNotContain("pr-42");
            assertThat(open(team, STAGING)).isEqualTo(shared);
        }
        page.assertAllBlocksUsed();
    }

    private void run(Shop shop, String verb) {
        shop.cluster()
                .shell(
                        manifests,
                        page.block("kubectl " + verb).text().replace("--namespace shop", "--namespace shop-team"));
    }

    /** Writes and applies the kustomization that a team would have for one application. */
    private void deploy(Namespace team, String name, String upstream) throws IOException {
        String yaml = Files.readString(Namespace.MANIFESTS.resolve("kubernetes.yaml"))
                .replace("orders", name)
                .replace("replicas: 3", "replicas: 1");
        if (!upstream.isEmpty()) {
            String env = "          env:\n";
            yaml = yaml.replace(
                    env,
                    env
                            + "            - {name: UPSTREAM_URL, value: 'http://"
                            + upstream
                            + "'}\n"
                            + "            - {name: UPSTREAM_BALANCED, value: 'true'}\n");
        }
        if (name.equals("storefront")) {
            yaml += """
                    ---
                    apiVersion: networking.k8s.io/v1
                    kind: Ingress
                    metadata: {name: storefront}
                    spec:
                      rules:
                        - host: staging.example.com
                          http:
                            paths: [{path: /, pathType: Prefix, backend: {service: {name: storefront, port: {name: http}}}}]
                    """;
        }
        Path directory = Files.createDirectory(manifests.resolve(name));
        Files.writeString(directory.resolve("application.yaml"), yaml);
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: [application.yaml]");
        team.kubectl("apply", "--kustomize", directory.toString());
    }

    private static String openAfter(Runnable check, Namespace team) {
        check.run();
        return open(team, LINK);
    }

    /** Returns the pod of stock that has answered a request to a host. */
    private static String open(Namespace team, String host) {
        String service = team.kubectl(
                        "get",
                        "ingresses",
                        "-ojsonpath={.items[*].spec.rules[?(@.host=='" + host + "')]..service.name}")
                .strip();
        assertThat(service).as("the one Service behind " + host).matches("[\\w-]+");
        try {
            return team.kubectl(
                            "get",
                            "--raw",
                            "/api/v1/namespaces/shop-team/services/" + service + ":http/proxy/work?close=true")
                    .strip();
        } catch (Command.Failure e) {
            return FAILED;
        }
    }
}
