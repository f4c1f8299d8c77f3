package io.gossipdiscovery.spring.sites;

import static io.gossipdiscovery.bridge.internal.registry.Nodes.await;
import static io.gossipdiscovery.bridge.internal.registry.Nodes.awaitIds;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.registry.Nodes;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.autoconfigure.GossipPropertiesCheckAutoConfiguration;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

class GossipLinksTest {
    private static final String SITES = "gossip.discovery.sites.";

    private static ApplicationContextRunner runner(String... settings) {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(
                                GossipDiscoveryAutoConfiguration.class,
                                GossipLinksAutoConfiguration.class))
                .withPropertyValues(Stream.of(settings).map(SITES::concat).toArray(String[]::new));
    }

    @Test
    void propertiesMakeALinkThatFollowsTheContext(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "A".repeat(43) + "=");
        Map<String, String> link =
                Map.of("site", "eu", "key-file", key.toString(), "export", "orders");
        try (Nodes nodes = new Nodes()) {
            RunningNode us = nodes.start();
            us.register(Instance.of("orders", "orders-1", "192.0.2.1", 80));
            try (LinkNode exporter =
                    LinkNode.start(
                            us,
                            SiteSettings.parse(
                                    Map.of("name", "us", "listen", "0"), List.of(link)))) {
                runner(
                                "name=eu",
                                "links[0].site=us",
                                "links[0].url=http://127.0.0.1:"
                                        + exporter.address().orElseThrow().getPort(),
                                "links[0].keyFile=" + key,
                                "links[0].failover[0]=orders")
                        .run(GossipLinksTest::importsOrders);
            }
        }
    }

    private static void importsOrders(ConfigurableApplicationContext context) throws Exception {
        RunningNode node = context.getBean(NodeLifecycle.class).discovery();
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        context.getBean(LinkMeters.class).bindTo(meters);

        awaitIds(node, "orders--us", "orders-1");
        await().until(
                        () ->
                                meters.get("gossip.links.polls.answered").functionCounter().count()
                                        > 0);
        assertThat(node.diagnostics().compareSettings().orElseThrow().toString())
                .doesNotContain("sites", "http://");

        context.stop();
        assertThat(context.getBean(GossipLinks.class).running()).isEmpty();
        context.start();
        awaitIds(context.getBean(NodeLifecycle.class).discovery(), "orders--us", "orders-1");
    }

    @Test
    void variablesSetLinksOrSingleValues() {
        Map<String, Object> file =
                Map.of(
                        SITES + "name", "eu",
                        SITES + "links[0].site", "us",
                        SITES + "links[0].url", "http://a",
                        SITES + "links[1].site", "ap",
                        SITES + "links[1].key-file", "two");
        String links = "GOSSIP_DISCOVERY_SITES_LINKS_";

        SiteSettings mixed =
                config(file, Map.of(links + "0_KEYFILE", "one", links + "0_FAILOVER", "a,b"));
        SiteSettings replaced =
                config(
                        file,
                        Map.of(
                                links + "0_SITE",
                                "sa",
                                links + "0_KEYFILE",
                                "k",
                                links + "0_IMPORT_0",
                                "c",
                                links + "0_URL",
                                "http://b"));

        assertThat(mixed.links()).map(it -> it.keyFile().toString()).containsExactly("one", "two");
        assertThat(mixed.links().get(0).failover()).containsExactly("a", "b");
        assertThat(replaced.links()).map(LinkSettings::site).containsExactly("sa");
        assertThat(replaced.links().get(0).imports()).containsExactly("c");
        assertThat(replaced.links().get(0).urls()).containsExactly(URI.create("http://b"));
    }

    @Test
    void aLinkOfAProfileInheritsNothingFromTheLinkThatItReplaces() {
        SiteSettings config =
                config(
                        Map.of(
                                SITES + "name", "eu",
                                SITES + "listen", "0",
                                SITES + "links[0].site", "us",
                                SITES + "links[0].export", "secret"),
                        Map.of(
                                "GOSSIP_DISCOVERY_SITES_LINKS_0_SITE", "partner",
                                "GOSSIP_DISCOVERY_SITES_LINKS_0_KEYFILE", "k"));

        assertThat(config.links().get(0).exports()).isEmpty();
    }

    private static SiteSettings config(Map<String, Object> file, Map<String, Object> variables) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(name, new SystemEnvironmentPropertySource(name, variables));
        environment.getPropertySources().addLast(new MapPropertySource("file", file));
        return new LinkProperties(environment).settings();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name=eu;links[0].site=us;enabled=false",
                "name=eu;links[0].site=us;listen=0.0.0.0:7950",
                "name=eu;links[0].site=us;links[1].url=http://link.us.example.com"
            })
    void aTestRunsNoLinkOfProduction(String settings) {
        runner(settings.split(";"))
                .run(
                        context ->
                                assertThat(context.getBeansOfType(GossipLinks.class).values())
                                        .noneMatch(GossipLinks::isRunning));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "links[0].export=a|but gossip.discovery.sites.listen is not set",
                "address=eu|gossip.discovery.sites.address is wrong. Write one such as https://{service}.",
                "listen=0|Cannot read gossip.discovery.sites.links[*].key-file of the link to us"
            })
    void aWrongPropertyStopsTheStart(String setting, String message) {
        runner("name=eu", "links[0].site=us", "links[0].key-file=/secret", setting)
                .run(
                        context ->
                                assertThat(context)
                                        .getFailure()
                                        .rootCause()
                                        .hasMessageContaining(message)
                                        .hasMessageNotContaining("secret"));
    }

    /**
     * The starter has its own list of these names, because it must know them without this module.
     */
    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theStarterKnowsEachPropertyOfALink(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(GossipPropertiesCheckAutoConfiguration.class))
                .withPropertyValues(
                        Stream.concat(SiteSettings.LINK_NAMES.stream(), Stream.of("unheard-of"))
                                .map(name -> SITES + "links[1]." + name + "=x")
                                .toArray(String[]::new))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).containsOnlyOnce("no such property").contains("unheard-of is ignored");
    }

    @Test
    void filesMayBeResourceLocations() {
        Map<String, Object> file =
                new HashMap<>(
                        Map.of(
                                SITES + "name",
                                "eu",
                                SITES + "listen",
                                "0",
                                SITES + "links[0].site",
                                "us"));
        for (String name :
                List.of(
                        "links[0].key-file",
                        "weight-file",
                        "tls-certificate",
                        "tls-key",
                        "tls-trust")) {
            file.put(SITES + name, "file:a b");
        }
        Path path = Path.of("a b");

        SiteSettings config = config(file, Map.of());

        assertThat(config.links().get(0).keyFile()).isEqualTo(path);
        assertThat(config.weightFile()).contains(path);
        assertThat(config.tls()).contains(new SiteSettings.Tls(path, path, path));
    }
}
