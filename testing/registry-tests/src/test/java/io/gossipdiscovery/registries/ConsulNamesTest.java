package io.gossipdiscovery.registries;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.internal.properties.LeftoverProperties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.consul.serviceregistry.ConsulAutoRegistration;
import org.springframework.mock.env.MockEnvironment;

/** The control is the method with which Consul's client turns the name of an application into that of its service. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("registry")
class ConsulNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"spring.application.name", "spring.cloud.consul.discovery.service-name"})
    void theWarningLastsUntilTheServiceHasTheNameThatItsCallersUse(String property, CapturedOutput output) {
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            String name = random.ints(random.nextInt(6), 0, 7)
                    .mapToObj(it -> "aB7.-_ ".substring(it, it + 1))
                    .collect(Collectors.joining("", "s", "z"));
            String called = ConsulAutoRegistration.normalizeForDns(name);
            MockEnvironment environment = new MockEnvironment()
                    .withProperty("spring.application.name", name)
                    .withProperty(property, name);

            assertThat(warns(environment, output)).as(name).isEqualTo(!called.equals(name));
            assertThat(warns(environment.withProperty("gossip.discovery.service-name", called), output))
                    .as(name)
                    .isFalse();
        }
    }

    private static boolean warns(MockEnvironment environment, CapturedOutput output) {
        int start = output.length();
        LeftoverProperties.check(environment, false);
        return output.toString().substring(start).contains("-> service-name");
    }
}
