package io.gossipdiscovery.sites.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import io.gossipdiscovery.bridge.internal.access.Certificates;
import io.gossipdiscovery.bridge.internal.access.Certificates.Identity;
import io.gossipdiscovery.bridge.internal.runtime.Nodes;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.SiteLink;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The site eu imports from us. Both trust the certificates of all three sites, and have the key of
 * the link.
 */
@Tag("slow")
class MutualTlsTest {

    @TempDir
    static Path folder;

    private static Identity eu;
    private static Identity us;
    private static Identity ap;

    private final Sites sites = new Sites(folder);
    private final RunningNode importer = sites.node();
    private final Path trusted = sites.file(text(eu.certificate()), text(us.certificate()), text(ap.certificate()));

    @BeforeAll
    static void createCertificates() throws Exception {
        eu = Certificates.create(folder, "dns:eu");
        us = Certificates.create(folder, "dns:us");
        ap = Certificates.create(folder, "dns:ap");
    }

    @AfterEach
    void close() {
        sites.close();
    }

    @Test
    void aServerWithTheCertificateOfAnotherSiteGetsNoPoll() {
        LinkNode exporter = link(eu, ap);

        Sites.awaitProblem(importer, "us", "the certificate at the URL of us lacks that site's name as a DNS name");
        assertThat(Sites.count(exporter, "http.requests")).isZero();
    }

    @Test
    void aClientNeedsTheCertificateOfItsSiteAndBothSidesReloadTheirFiles() {
        Identity client = new Identity(sites.file(text(ap.certificate())), sites.file(text(ap.key())), ap.store());
        link(client, us);
        Sites.awaitProblem(importer, "us", "us demands a client certificate with the DNS name eu");
        assertThat(importer.catalog().all("orders--us")).isEmpty();

        Sites.write(client.certificate(), text(eu.certificate()));
        Sites.write(client.key(), text(eu.key()));
        Nodes.awaitIds(importer, "orders--us", "orders-1");

        Sites.write(trusted, text(us.certificate()));
        Sites.awaitState(importer, "us", SiteLink.State.DISCONNECTED);
    }

    @Test
    void aKeyThatDoesNotBelongToTheCertificateIsRefused() {
        assertThatThrownBy(() -> link(eu, new Identity(us.certificate(), ap.key(), us.store())))
                .hasMessageContaining("The key does not belong to the certificate");
    }

    private LinkNode link(Identity client, Identity server) {
        RunningNode node = sites.node();
        Sites.register(node, Sites.instance("orders", 1));
        LinkNode exporter = sites.start(
                node, Sites.us(sites.link("eu").withExport(List.of("orders"))).withTls(server, trusted));
        URI url = URI.create(Sites.url(exporter).toString().replace("http:", "https:"));
        sites.start(
                importer,
                SiteText.of("eu")
                        .withLink(sites.link("us", url).withImport(List.of("orders")))
                        .withTls(client, trusted));
        return exporter;
    }

    private static String text(Path file) {
        return contentOf(file.toFile());
    }
}
