package io.gossipdiscovery.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Checks what {@code testing/platform-tests} cannot see when it runs the files in {@code
 * docs/deploy}, for example because its application has no call that takes as long as Spring's shutdown allows.
 */
class ManifestsTest {
    private static final Pattern SECONDS_TO_STOP =
            Pattern.compile("(?:terminationGracePeriodSeconds|stop_grace_period): (\\d+)");

    private static final Pattern PRE_STOP = Pattern.compile("sleep: \\{seconds: (\\d+)");

    /** The test cluster does not enforce policies. */
    @ParameterizedTest
    @ValueSource(strings = {"gossip-cluster", "gossip-client"})
    void aPolicyAdmitsCallsToMembersAndToClients(String label) throws IOException {
        String text = Files.readString(Path.of("../docs/deploy/network-policy.yaml"));
        List<Object> policies = new ArrayList<>();
        new Yaml().loadAll(text).forEach(policies::add);

        assertThat(JsonPath.<List<Integer>>read(
                        policies,
                        "$[?(@.spec.podSelector.matchLabels['%s'] == 'shop')].spec.ingress[?(!@.from)].ports[*].port"
                                .formatted(label)))
                .containsExactly(8080);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes.yaml", "blue-green.yaml", "compose.yaml"})
    void anApplicationHasEnoughTimeToStop(String manifest) throws IOException {
        String text = Files.readString(Path.of("../docs/deploy", manifest));
        GossipDiscoveryProperties.Shutdown shutdown = Settings.of().shutdown();
        long springSeconds = 30; // spring.lifecycle.timeout-per-shutdown-phase
        long sleepSeconds = PRE_STOP.matcher(text)
                .results()
                .mapToLong(it -> Long.parseLong(it.group(1)))
                .sum();
        long needed = sleepSeconds + shutdown.drain().plus(shutdown.grace()).toSeconds() + springSeconds;

        assertThat(SECONDS_TO_STOP.matcher(text).results().map(it -> Long.parseLong(it.group(1))))
                .isNotEmpty()
                .allMatch(seconds -> seconds > needed);
    }
}
