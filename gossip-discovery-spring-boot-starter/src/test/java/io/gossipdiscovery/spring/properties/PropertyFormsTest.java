package io.gossipdiscovery.spring.properties;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.autoconfigure.GossipClientAutoConfiguration;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.autoconfigure.GossipFallbackAutoConfiguration;
import io.gossipdiscovery.spring.autoconfigure.GossipPropertiesCheckAutoConfiguration;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.node.GossipNode;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * Starts an application with each form in which people write each property. An ordinary form must have the same result
 * as the clean one, and an ambiguous form must stop the start with a message that names the property.
 */
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class PropertyFormsTest {
    private static final String REFUSED = "refused: ";
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    private static final Map<String, List<String>> BOOLEANS = Map.of(
            "true", List.of("true ", "TRUE\n", "yes", "On", "1"),
            "false", List.of("false ", "False\n", "no", "OFF", "0"));

    /** A clean value for each text that is a name. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("cluster", "shop"),
            Map.entry("zone", "a"),
            Map.entry("region", "eu"),
            Map.entry("metadata.zone", "a"),
            Map.entry("metadata.region", "eu"),
            Map.entry("service-name", "billing"),
            Map.entry("instance-id", "orders-7"),
            Map.entry("bind.address", "127.0.0.1"),
            Map.entry("advertise.address", "127.0.0.1"),
            Map.entry("registration.host", "localhost"),
            Map.entry("services[0].name", "stock"),
            Map.entry("services[0].id", "stock-7"),
            Map.entry("services[0].scheme", "grpcs"));

    /** The texts that have an effect only with further beans or files, and therefore have tests of their own. */
    private static final Set<String> OTHER_TEXTS = Set.of(
            "security.key-file",
            "registration.status-file",
            "registration.health-group",
            "registration.health-check-path",
            "health.isolated-status",
            "load-balancer.fallback");

    @TestFactory
    Stream<DynamicTest> aSwitchMeansWhatItMeansForTheBinder() {
        return tests(switches(), property -> {
            assertSame(property, "true", List.of("Yes\n"));
            assertSame(property, "false", List.of("OFF "));
            assertRefused(property, "flase");
        });
    }

    @TestFactory
    @Tag("release")
    Stream<DynamicTest> aSwitchMayHaveEachFormThatTheBinderKnows() {
        return tests(switches(), property -> BOOLEANS.forEach((clean, forms) -> assertSame(property, clean, forms)));
    }

    private static Stream<String> switches() {
        Stream<String> springs = Stream.of(
                "spring.cloud.discovery.enabled",
                "spring.cloud.discovery.blocking.enabled",
                "spring.cloud.service-registry.auto-registration.enabled");
        Stream<String> ours = Stream.concat(properties(boolean.class), Stream.of("metadata.gossip.probe"));
        return Stream.concat(ours, springs);
    }

    @TestFactory
    Stream<DynamicTest> aConstantMayHaveAnyCaseAndWhiteSpace() {
        Map<String, Class<?>> all = properties(GossipDiscoveryProperties.class, "");
        return tests(properties(Enum.class), property -> {
            for (Object constant : all.getOrDefault(property, Enum.class).getEnumConstants()) {
                String clean = constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
                assertSame(property, clean, List.of(clean + " ", constant + "\n"));
            }
            assertRefused(property, "other");
        });
    }

    @TestFactory
    Stream<DynamicTest> aDurationNeedsAUnitUnlessItIsZero() {
        return tests(properties(Duration.class), property -> {
            assertNeedsAUnit(property, "${missing:2000}");
            assertSame(property, "0s", List.of("0"));
        });
    }

    @TestFactory
    @Tag("release")
    Stream<DynamicTest> aDurationNeedsAUnitInEachFormOfANumber() {
        return tests(
                properties(Duration.class),
                property -> List.of("3", "2000", "+060").forEach(form -> assertNeedsAUnit(property, form)));
    }

    private static void assertNeedsAUnit(String property, String form) {
        assertThat(outcome(property, form)).startsWith(REFUSED).contains(property + " is ", "has no unit");
    }

    @TestFactory
    Stream<DynamicTest> aNameIsTrimmed() {
        assertThat(properties(String.class)).allMatch(it -> NAMES.containsKey(it) || OTHER_TEXTS.contains(it));
        return tests(NAMES.keySet().stream(), property -> {
            String clean = NAMES.getOrDefault(property, "");
            assertThat(outcome(property, clean))
                    .doesNotStartWith(REFUSED)
                    .isEqualTo(outcome(property, clean + " "))
                    .isEqualTo(outcome(property, " " + clean + "\r\n"));
        });
    }

    @TestFactory
    Stream<DynamicTest> aNameInQuotesOrWithAPlaceholderIsRefused() {
        return tests(Stream.of("cluster", "zone", "region", "instance-id", "service-name"), property -> {
            for (String form : List.of("\"shop\"", "'shop'", "shop-$(STAGE)")) {
                assertRefused(property, form);
            }
            assertThat(outcome(property, "${MISSING}")).startsWith(REFUSED).contains("${MISSING}");
        });
    }

    @TestFactory
    Stream<DynamicTest> aMisspelledPropertyIsRefusedBeyondLoopback() {
        Stream<String> misspelled = properties(GossipDiscoveryProperties.class, "").keySet().stream()
                .map(it -> it.substring(0, it.length() - 1));
        // The node has no seeds, so it sends nothing from the address that it advertises.
        Map<String, String> beyondLoopback = Map.of("advertise.address", "192.0.2.77");
        assertThat(outcome(beyondLoopback)).doesNotStartWith(REFUSED);
        return tests(misspelled, property -> {
            Map<String, String> settings = new TreeMap<>(beyondLoopback);
            settings.put(property, "x");
            assertThat(outcome(settings)).startsWith(REFUSED).contains(PREFIX + "." + property + " ");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"enabled", "registration.enabled"})
    void anEmptySwitchIsRefused(String property) {
        assertRefused(property, "");
    }

    @Test
    void aMisspelledPropertyIsIgnoredOnLoopback() {
        assertThat(outcome("seed", "x")).isEqualTo(outcome(Map.of()));
    }

    @Test
    void aClientWithAKeyRefusesAMisspelledProperty() {
        Map<String, String> client =
                new TreeMap<>(Map.of("mode", "client", "security.mode", "auto", "security.key", KEY));
        assertThat(outcome(client)).doesNotStartWith(REFUSED);

        client.put("seed", "x");

        assertThat(outcome(client)).contains(PREFIX + ".seed is not a property");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode", "shutdown.drain", "registration.enabled", "seed"})
    void aMistakeStopsNoApplicationWhoseGossipIsSwitchedOff(String property) {
        assertThat(outcome(Map.of("enabled", "no", "advertise.address", "192.0.2.77", property, "3")))
                .doesNotStartWith(REFUSED);
    }

    @Test
    void theFallbackIsTrimmed() {
        assertThat(FallbackTemplate.expand("http://{service} ", "orders"))
                .isEqualTo(FallbackTemplate.expand("http://{service}", "orders"));
    }

    @Test
    void theNamesOfTheApplicationAndItsHealthGroupAreTrimmed() {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext shop = applications.start(
                    "shop ",
                    small(),
                    "management.endpoint.health.group.calls.include=ping",
                    PREFIX + ".registration.health-group=calls ");

            assertThat(shop.getBean(GossipNode.class).discovery().registered())
                    .extracting(Instance::service)
                    .containsExactly("shop");
        }
    }

    private static void assertSame(String property, String clean, List<String> forms) {
        String expected = outcome(property, clean);
        for (String form : forms) {
            assertThat(outcome(property, form)).as("'%s'", form).isEqualTo(expected);
        }
    }

    private static void assertRefused(String property, String form) {
        assertThat(outcome(property, form))
                .as("'%s'", form)
                .startsWith(REFUSED)
                .contains(property.replace("metadata.", ""));
    }

    private static String outcome(String property, String value) {
        return outcome(Map.of(property, value));
    }

    /** Starts an application, and describes its beans, its node and its instances, or else why it has not started. */
    private static String outcome(Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(Map.of(
                "spring.application.name", "orders",
                "spring.main.banner-mode", "off",
                "logging.level.root", "off",
                "instance-id", "orders-1",
                "bind.port", "0",
                "seeds", "",
                "join.timeout", "0s",
                "security.mode", "none"));
        if (!settings.containsKey("mode")) { // a client may register nothing
            all.putAll(Map.of("services[0].name", "metrics", "services[0].port", "9090", "registration.port", "8080"));
        }
        all.putAll(settings);
        String[] arguments = all.entrySet().stream()
                .map(it -> "--" + (it.getKey().matches("(spring|logging)\\..*") ? "" : PREFIX + ".") + it)
                .toArray(String[]::new);
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(arguments)) {
            return describe(context);
        } catch (RuntimeException e) {
            StringBuilder messages = new StringBuilder(REFUSED);
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                messages.append(cause.getMessage()).append('\n');
            }
            return messages.toString();
        }
    }

    private static String describe(ConfigurableApplicationContext context) {
        List<Object> facts = new ArrayList<>(Stream.of(context.getBeanDefinitionNames())
                .filter(it -> it.contains("gossip"))
                .sorted()
                .toList());
        context.getBeanProvider(GossipNode.class).ifAvailable(node -> facts.add(node.cluster()));
        context.getBeanProvider(NodeLifecycle.class).ifAvailable(node -> {
            facts.addAll(List.of(
                    node.config().bind(), node.config().labels(), node.config().sharedSettings()));
            for (Instance it : node.discovery().registered()) {
                Map<String, String> metadata = new TreeMap<>(it.metadata());
                metadata.remove(Instance.PROBE);
                facts.add(List.of(
                        it.service(), it.id(), it.host(), it.secure(), it.status(), it.canBeProbed(), metadata));
            }
        });
        return facts.toString();
    }

    private static Stream<DynamicTest> tests(Stream<String> properties, Consumer<String> check) {
        return properties.map(it -> dynamicTest(it, () -> check.accept(it)));
    }

    private static Stream<String> properties(Class<?> type) {
        return properties(GossipDiscoveryProperties.class, "").entrySet().stream()
                .filter(it -> type.isAssignableFrom(it.getValue()))
                .map(Map.Entry::getKey);
    }

    /** Returns the types of the properties in a group, by their names without the prefix. */
    private static Map<String, Class<?>> properties(Class<?> group, String path) {
        Map<String, Class<?>> all = new TreeMap<>();
        for (RecordComponent it : group.getRecordComponents()) {
            String name = path + DataObjectPropertyName.toDashedForm(it.getName());
            all.putAll(it.getType().isRecord() ? properties(it.getType(), name + ".") : Map.of(name, it.getType()));
        }
        return all;
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        GossipPropertiesCheckAutoConfiguration.class,
        GossipClientAutoConfiguration.class,
        GossipDiscoveryAutoConfiguration.class,
        GossipFallbackAutoConfiguration.class
    })
    static class Application {}
}
