package io.gossipdiscovery.spring.internal.settings;

import static io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.PREFIX;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.internal.settings.KnownSetting.Shape;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Spring Boot's binder is the control: a name is valid exactly if the binder reads it. To repeat a
 * run, use {@code -Dsettings.seed}. {@code -Dsettings.typos} makes it longer.
 */
class UnknownSettingTest {

    private static final long SEED = Long.getLong("settings.seed", new Random().nextLong());
    private static final String SECRET = "c2VjcmV0+2VjcmV0c2Vj/mV0c2VjcmV0c2VjcmV0c2U=";
    private static final int TYPOS_PER_SETTING = Integer.getInteger("settings.typos", 12);

    /** Ways to write a name. Spring Boot accepts some only in files, or only as variables. */
    private static final List<UnaryOperator<String>> SPELLINGS =
            List.of(
                    name -> name,
                    name ->
                            Pattern.compile("-(.)")
                                    .matcher(name)
                                    .replaceAll(it -> upper(it.group(1))),
                    name -> name.replace('-', '_'),
                    name -> name.replace("-", ""),
                    name -> name.replace('-', '.'),
                    name -> name.replace("[", ".").replace("]", ""),
                    UnknownSettingTest::upper,
                    UnknownSettingTest::variable,
                    name -> variable(name.replace('-', '_')),
                    name -> variable(name.replaceFirst("-", "_")),
                    name -> variable(name).toLowerCase(Locale.ROOT));

    private final Random random = new Random(SEED);

    @Test
    void theKnownSettingsAreThoseOfTheReference() throws IOException {
        List<String> documented =
                Files.readAllLines(Path.of("../docs/reference/settings.md")).stream()
                        .filter(line -> line.startsWith("| `" + PREFIX))
                        .map(line -> line.split("`")[1])
                        .toList();

        assertThat(
                        KnownSetting.ALL.stream()
                                .map(it -> PREFIX + "." + it.path().split("\\[")[0])
                                .distinct())
                .containsExactlyInAnyOrderElementsOf(documented);
    }

    @Test
    void aSpellingIsReportedExactlyIfSpringBootDoesNotBindIt() {
        int bound = 0;
        int reported = 0;
        for (KnownSetting setting : KnownSetting.ALL) {
            for (String name : namesOf(setting)) {
                for (UnaryOperator<String> spelling : SPELLINGS) {
                    String written = spelling.apply(name);
                    for (PropertySource<?> source :
                            List.of(
                                    file(written + "=" + SECRET),
                                    variables(written + "=" + SECRET))) {
                        if (isBound(setting, source)) {
                            assertThat(find(source)).as("%s in %s", written, source).isEmpty();
                            bound++;
                        } else {
                            assertReported(setting, written, source);
                            reported++;
                        }
                    }
                }
            }
        }
        assertThat(bound).isGreaterThan(500);
        assertThat(reported).isGreaterThan(200);
    }

    @Test
    void aTypoAnywhereInTheNameIsReportedWithTheRealName() {
        System.out.println("settings.seed=" + SEED);
        for (KnownSetting setting : KnownSetting.ALL) {
            for (int i = 0; i < TYPOS_PER_SETTING; i++) {
                String name =
                        withTypo(setting.name("0").toString())
                                + (setting.shape() == Shape.MAP ? ".team" : "");
                String written = SPELLINGS.get(random.nextInt(SPELLINGS.size())).apply(name);
                PropertySource<?> source =
                        random.nextBoolean()
                                ? file(written + "=" + SECRET)
                                : variables(written + "=" + SECRET);

                if (KnownSetting.ALL.stream().anyMatch(it -> isBound(it, source))) {
                    assertThat(find(source)).as("%s, seed %d", written, SEED).isEmpty();
                } else {
                    assertReported(setting, written, source);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.",
                "gossip-discovery.",
                "gossipdiscovery.",
                "discovery.",
                "spring.gossip.discovery.",
                "spring.cloud.gossip.discovery.",
                "spring.cloud.gossip.",
                "spring.cloud.discovery.",
                "gossip.discovery.gossip.discovery.",
                "gossip.discovery.bind."
            })
    void aSecuritySettingUnderAWrongPrefixIsFound(String prefix) {
        for (KnownSetting setting : KnownSetting.ALL) {
            if (setting.isSecurity()) {
                String written = prefix + setting.path().replace("*", "0");
                assertReported(setting, written, file(written + "=" + SECRET));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "gossip.discovery.verify.name=x, security.verify.name",
        "gossip.discovery.verify.bundle=x, security.verify.bundle",
        "gossip.discovery.security.name=x, security.verify.name",
        "gossip.discovery.security.verification.name=x, security.verify.name",
        "gossip.discovery.load-balancer.verify.name=x, security.verify.name",
        "gossip.discovery.key=x, security.key",
        "gossip.discovery.keys[1]=x, security.key",
        "gossip.discovery.keyFile=x, security.key-file",
        "gossip.discovery.encryption.key=x, security.key",
        "gossip.discovery.mode=none, security.mode",
        "gossip.discovery.token-file=x, bridge.token-file",
        "gossip.discovery.bridge.tls.key=x, bridge.tls-key",
        "gossip.discovery.bridge.token=x, bridge.token-file",
        "gossip.discovery.bridge.tls=true, bridge.tls-certificate",
        "gossip.discovery.bridge.tls-cert=x, bridge.tls-certificate",
        "gossip.discovery.sites.links[1].key=x, sites.links[1].key-file",
        "gossip.verify.name=x, security.verify.name",
        "gossip.secuirty.verfy.name=x, security.verify.name",
        "security.verify.name=spiffe://shop/{service}, security.verify.name"
    })
    void aMisplacedSecuritySettingIsFound(String property, String meant) {
        assertThat(find(file(property)))
                .singleElement()
                .returns(true, UnknownSetting::isSecurity)
                .returns(PREFIX + "." + meant, UnknownSetting::nearest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.discovery.security=none",
                "gossip.discovery.security.verify=true",
                "gossip.discovery.security.new-in-the-next-version=x",
                "gossip.discovery.security.key.current=x",
                "gossip.security.anything=x"
            })
    void anythingElseInTheSecurityGroupIsASecuritySetting(String property) {
        assertThat(find(file(property))).singleElement().returns(true, UnknownSetting::isSecurity);
    }

    @ParameterizedTest
    @CsvSource({
        "gossip.discovery.ejection-time=1s, load-balancer.ejection-time",
        "gossip.discovery.bind.seeds=x, seeds",
        "gossip.discovery.metdata.security.key=x, metadata.*",
        "gossip.discovery.services[2].prot=1, services[2].port"
    })
    void anotherUnknownSettingIsNoSecuritySetting(String property, String meant) {
        assertThat(find(file(property)))
                .singleElement()
                .returns(false, UnknownSetting::isSecurity)
                .returns(PREFIX + "." + meant, UnknownSetting::nearest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.discovery.metadata.security.key=x",
                "gossip.discovery.metadata[verify.name]={service}",
                "gossip.discovery.services[1].metadata.tls=x",
                "gossip.discovery.security=",
                "gossip.discovery.security.verify=",
                "gossip.discovery.services=",
                "gossip.discovery.services[0].metadata=",
                "gossip.discovery.metadata=",
                "gossip.topic=x",
                "security.key=x",
                "shop.verify.name=x",
                "shop.discovery.security.mode=x",
                "shop.gossip.security.key=x",
                "discovery.security.enabled=x",
                "logging.level.io.gossipdiscovery.internal.encryption=debug",
                "logging.level.io.gossipdiscovery.spring.verifiednames=debug",
                "spring.ssl.bundle.jks.gossip.key.alias=x",
                "management.health.gossip.enabled=false",
                "eureka.instance.metadata-map.gossip-id=x"
            })
    void validSettingsAndThoseOfOthersAreNotReported(String property) {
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
        assertThat(
                        find(
                                variables(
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
                .returns("GOSSIP_DISCOVERY_BIND_PORT", UnknownSetting::nearest);
    }

    @Test
    void aVariableThatASettingReachesThroughSeveralPlaceholdersIsNotReported() {
        assertThat(
                        find(
                                file(
                                        "gossip.discovery.security.key=${shop.key}",
                                        "shop.key=${GOSSIP_SECURITY_KEY:${shop.key}}"),
                                variables("GOSSIP_SECURITY_KEY=" + SECRET)))
                .isEmpty();
    }

    @Test
    void aVariableThatASettingRefersToIsNotReported() {
        PropertySource<?> variables =
                variables("GOSSIP_KEY=a", "GOSSIP_SECURITY_KEY=b", "GOSSIP_DISCOVERY_NEXT_KEY=c");

        assertThat(find(variables)).hasSize(2);
        assertThat(
                        find(
                                variables,
                                file(
                                        "gossip.discovery.security.key=${GOSSIP_SECURITY_KEY},${gossip.discovery.next-key:}")))
                .isEmpty();
    }

    @Test
    void aSettingIsReportedOnceForAllItsSourcesSpellingsAndElements() {
        CompositePropertySource imported = new CompositePropertySource("imported");
        imported.addPropertySource(
                file(
                        "gossip.discovery.evntTypes[0]=a",
                        "gossip.discovery.evntTypes[1]=b",
                        "gossip.discovery.zome=c"));

        assertThat(find(variables("GOSSIP_DISCOVERY_EVNT_TYPES=a"), imported))
                .extracting(UnknownSetting::name)
                .containsExactly("GOSSIP_DISCOVERY_EVNT_TYPES", "gossip.discovery.zome");
    }

    @ParameterizedTest
    @ValueSource(strings = {":", ".", ""})
    void aSecretInTheNameOfASettingOrOfItsSourceIsHidden(String separator) {
        String name = "gossip.discovery.security.key" + separator + SECRET.replace("=", "");
        PropertySource<?> source =
                new MapPropertySource(
                        "configserver:https://shop:password@git/shop", Map.of(name, ""));

        assertThat(find(source))
                .singleElement()
                .returns(true, UnknownSetting::isSecurity)
                .extracting(UnknownSetting::name, UnknownSetting::source)
                .asString()
                .doesNotContain("2Vj", "V0c2U", "password");
    }

    /** The suggested name must be one that the binder reads from the same kind of source. */
    private static void assertReported(
            KnownSetting meant, String written, PropertySource<?> source) {
        String what = "%s in %s, seed %d".formatted(written, source.getName(), SEED);
        List<UnknownSetting> found = find(source);
        assertThat(found).as(what).hasSize(1);
        UnknownSetting unknown = found.get(0);
        assertThat(unknown.isSecurity()).as(what).isEqualTo(meant.isSecurity());
        assertThat(unknown.name()).as(what).isEqualTo(written);
        assertThat(unknown.toString()).as(what).doesNotContain(SECRET);

        String fixed = unknown.nearest().replace("*", "TEAM") + "=x";
        boolean isVariable = source instanceof SystemEnvironmentPropertySource;
        PropertySource<?> corrected = isVariable ? variables(fixed) : file(fixed);
        assertThat(KnownSetting.ALL)
                .as("%s for %s", fixed, what)
                .filteredOn(it -> withoutLookAlikes(it).equals(withoutLookAlikes(meant)))
                .anyMatch(it -> isBound(it, corrected));
    }

    /** A typo such as {@code rjoin} or {@code emport} is equally near to two settings. */
    private static String withoutLookAlikes(KnownSetting setting) {
        return setting.path().replace("rejoin", "join").replace("export", "import");
    }

    private static boolean isBound(KnownSetting setting, PropertySource<?> source) {
        Binder binder = Binder.get(environment(source));
        ConfigurationPropertyName name = setting.name("0");
        return switch (setting.shape()) {
            case VALUE -> binder.bind(name, Bindable.of(String.class)).isBound();
            case LIST -> binder.bind(name, Bindable.listOf(String.class)).isBound();
            case MAP -> binder.bind(name, Bindable.mapOf(String.class, String.class)).isBound();
        };
    }

    private static List<String> namesOf(KnownSetting setting) {
        String name = setting.name("0").toString();
        return switch (setting.shape()) {
            case VALUE -> List.of(name);
            case LIST -> List.of(name, name + "[0]");
            case MAP -> List.of(name + ".team", name + ".management.context-path");
        };
    }

    /** Removes, doubles or replaces one letter, or swaps two. */
    private String withTypo(String name) {
        int at;
        do {
            at = random.nextInt(name.length() - 1);
        } while (!name.substring(at, at + 2).matches("[a-z]{2}"));
        StringBuilder typo = new StringBuilder(name);
        switch (random.nextInt(4)) {
            case 0 -> typo.deleteCharAt(at + random.nextInt(2));
            case 1 -> typo.insert(at, name.charAt(at));
            case 2 -> typo.setCharAt(at + random.nextInt(2), (char) ('a' + random.nextInt(26)));
            default -> typo.deleteCharAt(at).insert(at + 1, name.charAt(at));
        }
        return typo.toString();
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }

    private static String variable(String name) {
        return upper(name.replaceAll("[-\\]]", "").replaceAll("[.\\[]", "_"));
    }

    private static List<UnknownSetting> find(PropertySource<?>... sources) {
        return UnknownSetting.findIn(environment(sources));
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
