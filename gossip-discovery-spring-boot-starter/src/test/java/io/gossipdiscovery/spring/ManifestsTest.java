package io.gossipdiscovery.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.internal.encryption.EncryptionKey;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks the example files in {@code docs/deploy}. */
class ManifestsTest {
    private static final Path DIRECTORY = Path.of("../docs/deploy");
    private static final Set<String> VARIABLES = new HashSet<>();
    private static final String KEY_FILE = "GOSSIP_DISCOVERY_SECURITY_KEYFILE";

    /** Value of {@code status.podIP} in a pod. */
    private static final String POD_IP = "10.244.1.7";

    @BeforeAll
    static void readMetadata() throws IOException {
        try (InputStream in =
                GossipDiscoveryProperties.class.getResourceAsStream(
                        "/META-INF/spring-configuration-metadata.json")) {
            String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Object properties = JsonParserFactory.getJsonParser().parseMap(json).get("properties");
            for (Object property : (List<?>) properties) {
                String name = (String) ((Map<?, ?>) property).get("name");
                VARIABLES.add(name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "kubernetes.yaml"})
    void everyVariableIsAValidSetting(String manifest, @TempDir Path directory) throws IOException {
        Path file = directory.resolve("key");
        List<Map<String, Object>> environments = environments(documents(manifest));

        assertThat(environments).isNotEmpty();
        for (Map<String, Object> environment : environments) {
            assertThat(environment.keySet())
                    .filteredOn(name -> name.startsWith("GOSSIP_"))
                    .hasSizeGreaterThan(3)
                    .isSubsetOf(VARIABLES);
            Map<String, Object> settings = new TreeMap<>(environment);
            settings.putIfAbsent("GOSSIP_DISCOVERY_ADVERTISE_ADDRESS", POD_IP);
            settings.put("GOSSIP_KEY", EncryptionKey.generate());
            Files.writeString(file, EncryptionKey.generate());
            settings.replace(KEY_FILE, file.toString());
            GossipConfig config = ConfigMapping.toConfig(bound(settings));
            assertThat(config.security().hasKey()).isTrue();
            assertThat(config.cluster()).isEqualTo("shop");
            assertThat(config.bind().firstPort()).isEqualTo(7946);
            assertThat(config.seeds())
                    .isNotEmpty()
                    .allSatisfy(seed -> assertThat(seed).endsWith(":7946"));
        }
    }

    @Test
    void theSeedsAreTheHeadlessService() throws IOException {
        List<Object> documents = documents("kubernetes.yaml");
        Object service = documents.get(0);

        assertThat(at(service, "kind")).isEqualTo("Service");
        assertThat(at(service, "spec", "clusterIP")).isEqualTo("None");
        assertThat(at(service, "spec", "publishNotReadyAddresses")).isEqualTo(true);
        assertThat((List<?>) at(service, "spec", "ports"))
                .extracting(port -> at(port, "protocol") + " " + at(port, "port"))
                .containsExactly("UDP 7946", "TCP 7946");
        assertThat(environments(documents).get(0))
                .containsEntry("GOSSIP_DISCOVERY_SEEDS", "dns:" + at(service, "metadata", "name"));
        assertThat(at(documents.get(1), "spec", "template", "metadata", "labels", "gossip-cluster"))
                .isEqualTo(at(service, "spec", "selector", "gossip-cluster"))
                .isEqualTo("shop");
    }

    @Test
    void theKeyIsAFileOfTheSecret() throws IOException {
        List<Object> documents = documents("kubernetes.yaml");
        Object pod = at(documents.get(1), "spec", "template", "spec");
        Object container = ((List<?>) at(pod, "containers")).get(0);
        Object mount = ((List<?>) at(container, "volumeMounts")).get(0);
        Object volume = ((List<?>) at(pod, "volumes")).get(0);

        assertThat(at(mount, "name")).isEqualTo(at(volume, "name"));
        assertThat(at(volume, "secret", "secretName")).isEqualTo("shop-gossip");
        assertThat(environments(documents).get(0))
                .containsEntry(KEY_FILE, at(mount, "mountPath") + "/key");
    }

    @Test
    void aPodHasEnoughTimeToStop() throws IOException {
        Object pod = at(documents("kubernetes.yaml").get(1), "spec", "template", "spec");
        GossipDiscoveryProperties.Shutdown shutdown = Settings.of().shutdown();
        long springSeconds = 30; // spring.lifecycle.timeout-per-shutdown-phase

        assertThat(((Integer) at(pod, "terminationGracePeriodSeconds")).longValue())
                .isGreaterThan(shutdown.drain().plus(shutdown.grace()).toSeconds() + springSeconds);
    }

    private static GossipDiscoveryProperties bound(Map<String, Object> variables) {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
        ConfigurationPropertySources.attach(environment);
        return Binder.get(environment)
                .bindOrCreate(GossipDiscoveryProperties.PREFIX, GossipDiscoveryProperties.class);
    }

    /** Returns the variables of all containers: a map in Compose, a list in Kubernetes. */
    private static List<Map<String, Object>> environments(List<Object> documents) {
        List<Map<String, Object>> environments = new ArrayList<>();
        for (Object document : documents) {
            if (at(document, "services") instanceof Map<?, ?> services) {
                for (Object service : services.values()) {
                    Map<String, Object> environment = new TreeMap<>();
                    ((Map<?, ?>) at(service, "environment"))
                            .forEach((name, value) -> environment.put("" + name, value));
                    environments.add(environment);
                }
            } else if ("Deployment".equals(at(document, "kind"))) {
                for (Object container :
                        (List<?>) at(document, "spec", "template", "spec", "containers")) {
                    Map<String, Object> environment = new TreeMap<>();
                    for (Object entry : (List<?>) at(container, "env")) {
                        Object value = at(entry, "value");
                        environment.put("" + at(entry, "name"), value == null ? POD_IP : value);
                    }
                    environments.add(environment);
                }
            }
        }
        return environments;
    }

    private static Object at(Object node, String... path) {
        Object at = node;
        for (String name : path) {
            at = at == null ? null : ((Map<?, ?>) at).get(name);
        }
        return at;
    }

    private static List<Object> documents(String file) throws IOException {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(Files.readString(DIRECTORY.resolve(file))).forEach(documents::add);
        return documents;
    }
}
