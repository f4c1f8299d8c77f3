package io.gossipdiscovery.spring.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.spring.Applications;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A {@code @SpringBootTest} without discovery settings finds no other node. */
@Tag("slow")
class TestIsolationTest {
    private static final String REQUIRED = "gossip.discovery.join.required";

    private final List<TestContext> opened = new ArrayList<>();

    @AfterEach
    void close() {
        opened.forEach(test -> test.markApplicationContextDirty(null));
    }

    @Test
    void eachContextHasItsOwnCluster() {
        NodeConfig one = config(Silent.class);
        NodeConfig other = config(Other.class);

        assertThat(List.of(one, other))
                .allSatisfy(
                        config -> {
                            assertThat(config.cluster()).startsWith("test-");
                            assertThat(config.seeds()).isEmpty();
                            assertThat(config.bind().firstPort()).isZero();
                            assertThat(config.bind().lastPort()).isZero();
                        });
        assertThat(one.cluster()).isNotEqualTo(other.cluster());
    }

    @Test
    void aTestWithoutSpringApplicationHasItsOwnCluster() {
        assertThat(config(Plain.class).cluster()).startsWith("test-");
        assertThat(config(Plain.class).seeds()).isEmpty();
    }

    @Test
    void aContextRunnerHasItsOwnClusterAndNeedsNoName() {
        new WebApplicationContextRunner()
                .withInitializer(new ConfigDataApplicationContextInitializer())
                .withUserConfiguration(Applications.WebApplication.class)
                .withPropertyValues("eureka.client.enabled=false")
                .run(
                        context -> {
                            assertThat(context.getBean(NodeConfig.class).cluster())
                                    .startsWith("test-");
                            assertThat(context.getBean(NodeConfig.class).seeds()).isEmpty();
                        });
    }

    @Test
    void equalTestsShareTheirContext() {
        assertThat(context(SameAsSilent.class)).isSameAs(context(Silent.class));
    }

    @Test
    void settingsOfTheTestWin() {
        NodeConfig config = config(Explicit.class);

        assertThat(config.cluster()).isEqualTo("shop");
        assertThat(config.seeds()).containsExactly("127.0.0.1:1", "127.0.0.1:2");
    }

    @Test
    void defaultPropertiesOfTheApplicationWin() {
        NodeConfig config = config(WithDefaults.class);

        assertThat(config.cluster()).isEqualTo("by-default");
        assertThat(config.seeds()).containsExactly("127.0.0.1:3");
    }

    @Test
    void anIsolatedTestDoesNotWaitForOtherNodes() {
        Environment alone = context(Patient.class).getEnvironment();

        assertThat(alone.getProperty(REQUIRED)).isEqualTo("false");
        assertThat(alone.getProperty("gossip.discovery.join.timeout")).isEqualTo("0s");
        assertThat(context(Explicit.class).getEnvironment().getProperty(REQUIRED)).isNull();
    }

    @Test
    void withoutAClusterNameTheSettingsForProductionDoNotMatter() {
        NodeConfig config = config(Deployed.class);

        assertThat(config.bind()).isEqualTo(NodeConfig.lan().bind());
        assertThat(config.seeds()).isEmpty();
        assertThat(config.security().hasKey()).isFalse();
    }

    @Test
    void theClusterInAConfigurationFileIsNotJoinedAndItsKeyIsNotNeeded() {
        NodeConfig config = config(WithDeploymentFile.class);

        assertThat(
                        context(WithDeploymentFile.class)
                                .getEnvironment()
                                .getProperty("spring.application.name"))
                .isEqualTo("deployed");
        assertThat(config.cluster()).startsWith("test-");
        assertThat(config.seeds()).isEmpty();
        assertThat(config.security().hasKey()).isFalse();
    }

    @Test
    void anApplicationOutsideOfTestsIsNotIsolated() {
        StandardEnvironment environment = new StandardEnvironment();
        new TestIsolation().postProcessEnvironment(environment, new SpringApplication());

        assertThat(environment.containsProperty("gossip.discovery.cluster")).isFalse();
    }

    private NodeConfig config(Class<?> test) {
        return context(test).getBean(NodeConfig.class);
    }

    private ApplicationContext context(Class<?> test) {
        TestContext context = new TestContextManager(test).getTestContext();
        opened.add(context);
        return context.getApplicationContext();
    }

    @SpringBootTest(
            classes = Application.class,
            webEnvironment = WebEnvironment.NONE,
            properties = "eureka.client.enabled=false")
    static class Silent {}

    @SpringBootTest(
            classes = Application.class,
            webEnvironment = WebEnvironment.NONE,
            properties = "eureka.client.enabled=false")
    static class SameAsSilent {}

    @SpringBootTest(
            classes = Application.class,
            webEnvironment = WebEnvironment.NONE,
            properties = {
                "eureka.client.enabled=false",
                "gossip.discovery.join.required=true",
                "gossip.discovery.join.timeout=1h"
            })
    static class Patient {}

    @SpringBootTest(
            classes = Application.class,
            webEnvironment = WebEnvironment.NONE,
            properties = {
                "eureka.client.enabled=false",
                "gossip.discovery.bind.address=0.0.0.0",
                "gossip.discovery.bind.port=7946",
                "gossip.discovery.seeds=192.0.2.77:7946",
                "gossip.discovery.security.key=${THIS_VARIABLE_IS_NOT_SET}"
            })
    static class Deployed {}

    @ActiveProfiles("deployed")
    static class WithDeploymentFile extends Silent {}

    @ActiveProfiles("other")
    static class Other extends Silent {}

    @SpringBootTest(
            classes = Application.class,
            webEnvironment = WebEnvironment.NONE,
            properties = {
                "eureka.client.enabled=false",
                "gossip.discovery.cluster=shop",
                "gossip.discovery.seeds[0]=127.0.0.1:1",
                "gossip.discovery.seeds[1]=127.0.0.1:2"
            })
    static class Explicit {}

    @SpringBootTest(
            classes = WithMain.class,
            webEnvironment = WebEnvironment.NONE,
            properties = "eureka.client.enabled=false",
            useMainMethod = UseMainMethod.ALWAYS)
    static class WithDefaults {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithMain {
        public static void main(String[] arguments) {
            SpringApplication application = new SpringApplication(WithMain.class);
            application.setDefaultProperties(
                    Map.of(
                            "gossip.discovery.cluster",
                            "by-default",
                            "gossip.discovery.seeds[0]",
                            "127.0.0.1:3"));
            application.run(arguments);
        }
    }

    @SpringJUnitConfig(Applications.WebApplication.class)
    @TestPropertySource(
            locations = "classpath:application.properties",
            properties = "eureka.client.enabled=false")
    static class Plain {}
}
