package io.gossipdiscovery.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.serviceregistry.GossipAutoServiceRegistration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.NestedExceptionUtils;

/**
 * A property that kept an application out of its old registry does not silently lose its effect.
 */
@ExtendWith(OutputCaptureExtension.class)
class OldRegistryOptOutCheckTest {
    private static final String ENABLED = "gossip.discovery.enabled";
    private static final String REGISTERS = "gossip.discovery.registration.enabled";

    private final ApplicationContextRunner onLoopback = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(GossipDiscoveryAutoConfiguration.class))
            .withPropertyValues(
                    "spring.application.name=shop",
                    "gossip.discovery.cluster=test-" + UUID.randomUUID(),
                    "gossip.discovery.shutdown.drain=0s",
                    "gossip.discovery.registration.port=8080");

    /** The node claims the address of another machine, but listens on loopback and has no seeds. */
    private final ApplicationContextRunner inProduction = onLoopback.withPropertyValues(
            "gossip.discovery.bind.address=127.0.0.1",
            "gossip.discovery.advertise.address=192.0.2.7",
            "gossip.discovery.security.key=" + EncryptionKey.generate());

    @ParameterizedTest
    @CsvSource({
        "eureka.client.enabled, " + ENABLED,
        "spring.cloud.consul.enabled, " + ENABLED,
        "spring.cloud.consul.discovery.enabled, " + ENABLED,
        "spring.cloud.nacos.discovery.enabled, " + ENABLED,
        "spring.cloud.zookeeper.enabled, " + ENABLED,
        "spring.cloud.zookeeper.discovery.enabled, " + ENABLED,
        "eureka.client.register-with-eureka, " + REGISTERS,
        "eureka.client.registerWithEureka, " + REGISTERS,
        "spring.cloud.consul.discovery.register, " + REGISTERS,
        "spring.cloud.consul.service-registry.enabled, " + REGISTERS,
        "spring.cloud.consul.service-registry.auto-registration.enabled, " + REGISTERS,
        "spring.cloud.nacos.discovery.register-enabled, " + REGISTERS,
        "spring.cloud.nacos.discovery.instance-enabled, " + REGISTERS,
        "spring.cloud.zookeeper.discovery.register, " + REGISTERS
    })
    void theStartFailsAndNamesBothChoices(String leftover, String matching) {
        inProduction.withPropertyValues(leftover + "=false").run(context -> assertAsksFor(matching, context));
    }

    @ParameterizedTest
    @CsvSource({
        "eureka.instance.initial-status=STARTING",
        "spring.cloud.zookeeper.discovery.initial-status=DOWN",
        "spring.cloud.nacos.discovery.weight=0.0"
    })
    void aStatusOrWeightWithoutCallsNeedsAnExplicitInitialStatus(String leftover) {
        String status = "gossip.discovery.registration.initial-status";
        ApplicationContextRunner runner = inProduction.withPropertyValues(leftover);

        runner.run(
                context -> assertThat(context).getFailure().hasStackTraceContaining("would still get calls at once"));
        runner.withPropertyValues(status + "=up")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @CsvSource({
        "EUREKA_CLIENT_ENABLED, " + ENABLED,
        "EUREKA_CLIENT_REGISTERWITHEUREKA, " + REGISTERS,
        "EUREKA_CLIENT_REGISTER_WITH_EUREKA, " + REGISTERS
    })
    void environmentVariablesCount(String variable, String matching) {
        inProduction
                .withInitializer(context -> TestPropertyValues.of(variable + "=FALSE")
                        .applyTo(context.getEnvironment(), TestPropertyValues.Type.SYSTEM_ENVIRONMENT))
                .run(context -> assertAsksFor(matching, context));
    }

    @Test
    void theMatchingPropertyDecides() {
        ApplicationContextRunner leftovers = inProduction.withPropertyValues(
                "eureka.client.enabled=false", "eureka.client.register-with-eureka=false");

        leftovers
                .withPropertyValues(ENABLED + "=false")
                .run(context -> assertThat(context).doesNotHaveBean(GossipNode.class));
        leftovers.withPropertyValues(ENABLED + "=true").run(context -> assertAsksFor(REGISTERS, context));
        leftovers
                .withPropertyValues(ENABLED + "=true", REGISTERS + "=false")
                .run(context -> assertThat(context)
                        .hasSingleBean(GossipNode.class)
                        .doesNotHaveBean(GossipAutoServiceRegistration.class));
        leftovers
                .withPropertyValues(ENABLED + "=true", REGISTERS + "=true")
                .run(context -> assertThat(context).hasSingleBean(GossipAutoServiceRegistration.class));
    }

    @Test
    void aSwitchThatIsOnMeansNothing() {
        inProduction
                .withPropertyValues("eureka.client.enabled=true")
                .run(context -> assertThat(context).hasSingleBean(GossipAutoServiceRegistration.class));
    }

    @Test
    void onLoopbackItOnlyWarns(CapturedOutput output) {
        onLoopback
                .withPropertyValues("eureka.client.enabled=false")
                .run(context -> assertThat(context).hasSingleBean(GossipAutoServiceRegistration.class));

        assertThat(output)
                .containsOnlyOnce("eureka.client.enabled is false")
                .contains(ENABLED + "=false", ENABLED + "=true");
    }

    @Test
    void aTestInItsOwnClusterGetsNoWarning(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(GossipDiscoveryAutoConfiguration.class))
                .withPropertyValues("eureka.client.enabled=false")
                .run(context -> assertThat(context).hasSingleBean(GossipNode.class));

        assertThat(output).doesNotContain("eureka.client.enabled is false");
    }

    private static void assertAsksFor(String matching, AssertableApplicationContext context) {
        assertThat(context).hasFailed();
        assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                .isInstanceOfSatisfying(
                        InvalidGossipPropertyException.class,
                        it -> assertThat(it.fix()).contains(matching + "=false", matching + "=true"));
    }
}
