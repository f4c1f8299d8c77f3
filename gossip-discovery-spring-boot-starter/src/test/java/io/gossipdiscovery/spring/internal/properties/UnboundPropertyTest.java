package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A name is reported exactly if Spring Boot's binder does not read it. */
class UnboundPropertyTest {

    private static final String SECRET = "c2VjcmV0+2VjcmV0c2Vj/mV0c2VjcmV0c2VjcmV0c2U=";

    /** Ways to write a name. Spring Boot accepts some only in files, or only as variables. */
    private static final List<UnaryOperator<String>> SPELLINGS = List.of(
            name -> name,
            name -> Pattern.compile("-(.)").matcher(name).replaceAll(it -> upper(it.group(1))),
            name -> name.replace('-', '_'),
            name -> name.replace("-", ""),
            name -> name.replace('-', '.'),
            name -> name.replace("[", ".").replace("]", ""),
            UnboundPropertyTest::upper,
            UnboundPropertyTest::variable,
            name -> variable(name.replace('-', '_')),
            name -> variable(name.replaceFirst("-", "_")),
            name -> variable(name).toLowerCase(Locale.ROOT));

    @Test
    void aSpellingOfAPropertyIsReportedExactlyIfSpringBootDoesNotBindIt() throws IOException {
        List<String> inLists = Stream.of("services[0].name", "security.key[0]")
                .map(name -> PREFIX + "." + name)
                .toList();

        for (List<String> names : List.of(documented(), inLists)) {
            for (UnaryOperator<String> spelling : SPELLINGS) {
                String[] pairs =
                        names.stream().map(name -> spelling.apply(name) + "=1").toArray(String[]::new);
                for (PropertySource<?> source : List.of(file(pairs), variables(pairs))) {
                    Binder binder = Binder.get(environment(source));
                    boolean hasPrefix = binder.bind(PREFIX, Bindable.mapOf(String.class, String.class))
                            .isBound();
                    long unbound = names.stream()
                            .filter(name -> !binder.bind(name, String.class).isBound())
                            .count();

                    assertThat(find(source)).as("%s in %s", pairs[0], source).hasSize(hasPrefix ? (int) unbound : 0);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.discovery.security=none",
                "gossip.discovery.security.verify=true",
                "gossip.discovery.security.new-in-the-next-version=x",
                "gossip.discovery.security.key.current=x",
                "gossip.discovery.security.key.file=x",
                "gossip.discovery.secuirty.key=x",
                "gossip.discovery.keys[1]=x",
                "gossip.discovery.keyFile=x",
                "gossip.discovery.encryption.enabled=true",
                "gossip.discovery.ssl.enabled=true",
                "gossip.discovery.token-file=x"
            })
    void aMisplacedSecurityPropertyIsRecognized(String property) {
        assertThat(find(file(property))).singleElement().returns(true, UnboundProperty::looksLikeSecurity);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.discovery.ejection-time",
                "gossip.discovery.bind.seeds",
                "gossip.discovery.bind.addresslist",
                "gossip.discovery.services[0].prot"
            })
    void anotherUnknownPropertyIsNoSecurityProperty(String name) {
        assertThat(find(file(name + "=1")))
                .singleElement()
                .isEqualTo(new UnboundProperty(name, "file"))
                .returns(false, UnboundProperty::looksLikeSecurity);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.discovery.metadata.security.key=x",
                "gossip.discovery.metadata[tls.name]=x",
                "gossip.discovery.services[0].metadata.tls=x",
                "gossip.discovery.security=",
                "gossip.discovery.services=",
                "gossip.discovery.services[0].metadata=",
                "gossip.discovery.metadata=",
                "gossip.discovery.bind.port=not a number",
                "gossip.discovery.bind.port=${unknown}",
                "gossip.topic=x",
                "security.key=x",
                "spring.ssl.bundle.jks.gossip.key.alias=x",
                "management.health.gossip.enabled=false",
                "eureka.instance.metadata-map.gossip-id=x"
            })
    void validPropertiesAndThoseOfOthersAreNotReported(String property) {
        assertThat(find(file(property))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GOSSIP",
                "GOSSIP_DISCOVERY",
                "GOSSIP_DISCOVERY_SEEDS",
                "GOSSIP_DISCOVERY_SECURITY",
                "GOSSIP_DISCOVERY_TLS_2",
                "GOSSIP_SECURITY"
            })
    void theServiceVariablesOfKubernetesAreNotReported(String service) {
        assertThat(find(variables(
                        service + "_SERVICE_HOST=10.0.0.1",
                        service + "_SERVICE_PORT=7946",
                        service + "_SERVICE_PORT_GOSSIP_UDP=7946",
                        service + "_PORT=udp://10.0.0.1:7946",
                        service + "_PORT_7946_UDP=udp://10.0.0.1:7946",
                        service + "_PORT_7946_TCP=tcp://10.0.0.1:7946",
                        service + "_PORT_7946_TCP_PROTO=tcp",
                        service + "_PORT_7946_TCP_PORT=7946",
                        service + "_PORT_7946_TCP_ADDR=10.0.0.1")))
                .isEmpty();
    }

    @Test
    void aPortThatKubernetesHasNotSetIsReported() {
        assertThat(find(variables("GOSSIP_DISCOVERY_PORT=7946")))
                .singleElement()
                .returns("GOSSIP_DISCOVERY_PORT", UnboundProperty::name);
    }

    @Test
    void allSourcesAreSearched() {
        CompositePropertySource imported = new CompositePropertySource("imported");
        imported.addPropertySource(file("gossip.discovery.zome=c"));

        assertThat(find(variables("GOSSIP_DISCOVERY_TOKEN=a"), imported))
                .containsExactly(
                        new UnboundProperty("GOSSIP_DISCOVERY_TOKEN", "systemEnvironment"),
                        new UnboundProperty("gossip.discovery.zome", "imported"));
    }

    @Test
    void aListThatAnotherSourceOverridesIsNotReported() {
        assertThat(find(
                        variables("GOSSIP_DISCOVERY_SECURITY_KEY=a", "GOSSIP_DISCOVERY_SERVICES="),
                        file(
                                "gossip.discovery.security.key[0]=${first}",
                                "gossip.discovery.security.key[1]=${second}",
                                "gossip.discovery.services[0].name=a",
                                "gossip.discovery.services[0].port=${port}",
                                "gossip.discovery.services[1].metadata.tls=b")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {":", ".", ""})
    void aSecretInTheNameOfAPropertyOrOfItsSourceIsHidden(String separator) {
        String name = "gossip.discovery.security.key" + separator + SECRET.replace("=", "");
        PropertySource<?> source =
                new MapPropertySource("configserver:https://shop:password@git/shop", Map.of(name, ""));

        assertThat(find(source))
                .singleElement()
                .returns(true, UnboundProperty::looksLikeSecurity)
                .extracting(UnboundProperty::name, UnboundProperty::source)
                .asString()
                .doesNotContain("2Vj", "V0c2U", "password");
    }

    private static List<String> documented() throws IOException {
        List<String> names = Files.readAllLines(Path.of("../docs/reference/properties.md")).stream()
                .filter(line -> line.startsWith("| `" + PREFIX))
                .map(line -> line.split("`")[1])
                .toList();
        assertThat(names).isNotEmpty();
        return names;
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }

    private static String variable(String name) {
        return upper(name.replaceAll("[-\\]]", "").replaceAll("[.\\[]", "_"));
    }

    private static List<UnboundProperty> find(PropertySource<?>... sources) {
        return UnboundProperty.findIn(environment(sources));
    }

    private static ConfigurableEnvironment environment(PropertySource<?>... sources) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        List.of(sources).forEach(environment.getPropertySources()::addLast);
        return environment;
    }

    private static PropertySource<?> file(String... pairs) {
        return new MapPropertySource("file", map(pairs));
    }

    private static PropertySource<?> variables(String... pairs) {
        return new SystemEnvironmentPropertySource("systemEnvironment", map(pairs));
    }

    private static Map<String, Object> map(String... pairs) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (String pair : pairs) {
            String[] nameAndValue = pair.split("=", 2);
            map.put(nameAndValue[0], nameAndValue[1]);
        }
        return map;
    }
}
