package io.gossipdiscovery.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.internal.calls.Unresponsive.Failure;
import io.gossipdiscovery.internal.report.diagnosis.Alarm;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.node.ClientNode;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Compares dashboard, alert rules and documentation with the metrics of a running application. */
class MetricsDocsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Path DOCS = Path.of("../../docs");
    private static final Path PAGE = DOCS.resolve("reference/monitoring.md");
    private static final String DASHBOARD = "grafana-dashboard.json";
    private static final String ALERTS = "prometheus-alerts.yaml";
    private static final String TABLE = "| metric | labels | meaning |\n|---|---|---|\n";

    /** Labels whose values depend on the application. */
    private static final Set<String> OWN_LABELS = Set.of("gossip_application", "gossip_cluster", "gossip_service");

    /** Labels that Prometheus adds. */
    private static final Set<String> TARGET_LABELS = Set.of("job", "instance", "namespace");

    private static final Pattern NAME = Pattern.compile("\\bgossip_\\w+");
    private static final Pattern SELECTOR = Pattern.compile("\\b(gossip_\\w+)\\{([^}]*)}");
    private static final Pattern LABEL = Pattern.compile("(\\w+)(?:=|=~|!=|!~)\"([^\"]*)\"");

    private static final Applications APPLICATIONS = new Applications(Applications.LOAD_BALANCER);
    private static List<String> scraped;

    @BeforeAll
    static void scrape() {
        ConfigurableApplicationContext shop =
                APPLICATIONS.start("shop", "management.endpoints.web.exposure.include=metrics,prometheus");
        GossipNode node = shop.getBean(GossipNode.class);
        await().atMost(LIMIT)
                .until(() -> !node.discovery().select("shop").entries().isEmpty());
        Applications.call(shop, "shop");

        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(CallMetersTest.get(shop, "prometheus")).contains("gossip_calls_total"));
        // A client cannot have this module, so its meter is bound without an application.
        PrometheusMeterRegistry ofClient = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (ClientNode client = new ClientNode(shop.getBean(GossipDiscoveryProperties.class), List.of())) {
            new GossipMeters(client, "laptop").bindTo(ofClient);
        }
        scraped = (CallMetersTest.get(shop, "prometheus") + "\n" + ofClient.scrape())
                .lines()
                .filter(line -> line.contains("gossip_"))
                .toList();
    }

    @AfterAll
    static void close() {
        APPLICATIONS.close();
    }

    @Test
    void dashboardAndAlertsUseAllMetricsAndNoOthers() throws IOException {
        Set<String> used = new TreeSet<>();
        for (String file : List.of(DASHBOARD, ALERTS)) {
            NAME.matcher(read(file)).results().map(MatchResult::group).forEach(used::add);
        }
        used.removeAll(OWN_LABELS);

        assertThat(used)
                .containsExactlyElementsOf(
                        descriptions().map(line -> line.split(" ")[0]).sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {DASHBOARD, ALERTS, "prometheus-alerts-test.yaml"})
    void queriesUseLabelsThatExist(String file) throws IOException {
        List<MatchResult> selectors = SELECTOR.matcher(read(file)).results().toList();

        assertThat(selectors).isNotEmpty();
        for (MatchResult selector : selectors) {
            LABEL.matcher(selector.group(2))
                    .results()
                    .filter(label -> !TARGET_LABELS.contains(label.group(1)))
                    .forEach(label -> assertExists(selector.group(1), label));
        }
    }

    private static void assertExists(String metric, MatchResult label) {
        String name = label.group(1);
        for (String value : label.group(2).split("\\|")) {
            // The series of an entry of the diagnosis exists only while the entry does.
            boolean isEntry = metric.matches("gossip_diagnosis|gossip_service_problems")
                    && Stream.of(name.equals("reason") ? Alarm.Reason.values() : ProblemKind.values())
                            .anyMatch(it -> it.name().equalsIgnoreCase(value));
            boolean isUnresponsive = metric.equals("gossip_unresponsive_instances")
                    && (name.equals("address")
                            || Stream.of(Failure.values())
                                    .anyMatch(it -> it.name().equalsIgnoreCase(value)));
            String expected = OWN_LABELS.contains(name) || name.equals("caller") || isEntry || isUnresponsive
                    ? name + "="
                    : name + "=\"" + value + "\"";
            assertThat(scraped).anyMatch(line -> line.startsWith(metric + "{") && line.contains(expected));
        }
    }

    @Test
    void theReferenceAndThePageOfTheModuleListAllMetrics() throws IOException {
        assertThat(Stream.concat(rows(PAGE), rows(DOCS.resolve("extensions/calls.md"))))
                .containsExactlyInAnyOrderElementsOf(
                        descriptions().map(MetricsDocsTest::row).toList());
    }

    private static Stream<String> rows(Path page) throws IOException {
        String text = Files.readString(page);
        return text.substring(text.indexOf(TABLE) + TABLE.length()).lines().takeWhile(it -> !it.isEmpty());
    }

    @Test
    void theReferenceExplainsEachReason() throws IOException {
        List<String> reasons = scraped.stream()
                .filter(line -> line.startsWith("gossip_rejected_total{"))
                .map(line -> line.replaceAll(".*reason=\"(\\w+)\".*", "`$1`"))
                .toList();

        assertThat(reasons).isNotEmpty();
        assertThat(Files.readString(PAGE)).contains(reasons);
    }

    /** Returns a line for each metric: its name, a space, and its description. */
    private static Stream<String> descriptions() {
        String start = "# HELP ";
        return scraped.stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .distinct()
                .sorted();
    }

    private static String row(String description) {
        String[] parts = description.split(" ", 2);
        return String.format("| `%s` | %s| %s |", parts[0], labels(parts[0]), parts[1]);
    }

    private static String labels(String metric) {
        String series = scraped.stream()
                .filter(it -> it.startsWith(metric + "{"))
                .findFirst()
                .orElseThrow();
        return LABEL.matcher(series)
                .results()
                .map(label -> label.group(1))
                .filter(label -> !label.matches("gossip_(cluster|application)"))
                .map(label -> "`" + label + "` ")
                .collect(Collectors.joining());
    }

    /** Reads a file in which a query may be a JSON string. */
    private static String read(String file) throws IOException {
        return Files.readString(DOCS.resolve("metrics").resolve(file)).replace("\\\"", "\"");
    }
}
