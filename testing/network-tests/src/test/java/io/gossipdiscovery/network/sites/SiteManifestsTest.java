package io.gossipdiscovery.network.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The objects of the manifests fit each other. {@link IngressIT} runs their agents. */
class SiteManifestsTest {
    @ParameterizedTest
    @ValueSource(strings = {"sites-east.yaml", "sites-west.yaml"})
    void selectorsAndPortsLeadToTheAgents(String file) throws IOException {
        Manifest manifest = Manifest.read(file);
        Manifest deployment = manifest.object("Deployment", "shop-link").at("spec");
        Manifest agent = deployment.at("template.spec.containers.0");
        Manifest service = manifest.object("Service", "shop-link").at("spec");
        Manifest budget = manifest.object("PodDisruptionBudget", "shop-link");
        Manifest apart = deployment.at(
                "template.spec.affinity.podAntiAffinity" + ".requiredDuringSchedulingIgnoredDuringExecution.0");

        assertThat(deployment.text("template.metadata.labels.app"))
                .isEqualTo(deployment.text("selector.matchLabels.app"))
                .isEqualTo(service.text("selector.app"))
                .isEqualTo(budget.text("spec.selector.matchLabels.app"))
                .isEqualTo(apart.text("labelSelector.matchLabels.app"));
        assertThat(service.text("ports.0.targetPort"))
                .isEqualTo(agent.text("startupProbe.tcpSocket.port"))
                .isEqualTo(agent.text("livenessProbe.tcpSocket.port"))
                .isEqualTo(agent.text("readinessProbe.tcpSocket.port"));
        Manifest port = agent.at("ports").named(service.text("ports.0.targetPort"));
        assertThat(agent.texts("args")).contains("--site-listen=$(POD_IP):" + port.text("containerPort"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sites-east.yaml", "sites-west.yaml"})
    void theyFitTheManifestOfTheApplication(String file) throws IOException {
        Manifest manifest = Manifest.read(file);
        Manifest application = Manifest.read("kubernetes.yaml");
        Manifest orders = application.object("Deployment", "orders").at("spec.template");
        Manifest agents = manifest.object("Deployment", "shop-link").at("spec.template");
        Manifest backend = manifest.object("Ingress", "orders").at("spec.rules.0.http.paths.0.backend.service");
        Manifest service = application.object("Service", backend.text("name")).at("spec");

        assertThat(agents.text("metadata.labels.gossip-cluster"))
                .isEqualTo(Manifest.read("cluster.yaml")
                        .object("Service", "shop-gossip")
                        .text("spec.selector.gossip-cluster"));
        assertThat(agents.at("spec.volumes").list()).contains(orders.at("spec.volumes.0"));
        assertThat(service.text("selector.app")).isEqualTo(orders.text("metadata.labels.app"));
        assertThat(service.at("ports").named(backend.text("port.name")).text("targetPort"))
                .isEqualTo(orders.text("spec.containers.0.ports.0.name"));
    }
}
