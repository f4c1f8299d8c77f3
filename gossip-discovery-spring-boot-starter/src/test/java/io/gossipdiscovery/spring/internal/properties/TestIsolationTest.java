package io.gossipdiscovery.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.applications.SmallApplication;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** A {@code @SpringBootTest} without discovery properties finds no other node. */
@Tag("slow")
class TestIsolationTest {
    private static final String REQUIRED = "gossip.discovery.join.required";
    private static final Map<String, Object> DEPLOYED =
            Map.of("gossip.discovery.cluster", "deployed", "gossip.discovery.seeds", "127.0.0.1:3");

    private final List<TestContext> opened = new ArrayList<>();

    @AfterEach
    void close() {
        opened.forEach(test -> test.markApplicationContextDirty(null));
    }

    @Test
    void eachContextHasItsOwnCluster() {
        NodeConfig one = config(Silent.class);
        NodeConfig other = config(Other.class);

        assertThat(List.of(one, other)).allSatisfy(config -> {
            assertThat(config.cluster()).startsWith("test-");
            assertThat(config.seeds()).isEmpty();
            assertThat(config.bind().firstPort()).isZero();
            assertThat(config.bind().lastPort()).isZero();
            assertThat(config.security().usesUserKey()).isFalse();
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
                .run(context -> {
                    assertThat(context.getBean(NodeLifecycle.class).config().cluster())
                            .startsWith("test-");
                    assertThat(context.getBean(NodeLifecycle.class).config().seeds())
                            .isEmpty();
                });
    }

    @Test
    void equalTestsShareTheirContext() {
        assertThat(context(SameAsSilent.class)).isSameAs(context(Silent.class));
    }

    @Test
    void propertiesOfTheTestWin() {
        NodeConfig config = config(Explicit.class);

        assertThat(config.cluster()).isEqualTo("shop");
        assertThat(config.seeds()).containsExactly("127.0.0.1:1", "127.0.0.1:2");
    }

    @Test
    void argumentsAndDynamicPropertiesOfTheTestWin() {
        assertThat(config(WithArguments.class).cluster()).isEqualTo("shop");
        assertThat(config(WithDynamicProperties.class).cluster()).isEqualTo("shop");
    }

    @Test
    void theClusterOfTheTestWinsOverASourceThatIsAddedLater() {
        assertThat(config(ExplicitWithLateSource.class).cluster()).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(classes = {WithConfigTree.class, WithLateSource.class, WithDefaults.class, PlainWithVariables.class})
    void noOtherSourceEndsTheIsolation(Class<?> test) {
        NodeConfig config = config(test);

        assertThat(config.cluster()).startsWith("test-");
        assertThat(config.seeds()).isEmpty();
    }

    @Test
    void anIsolatedTestDoesNotWaitForOtherNodes() {
        Environment alone = context(Patient.class).getEnvironment();

        assertThat(alone.getProperty(REQUIRED)).isEqualTo("false");
        assertThat(alone.getProperty("gossip.discovery.join.timeout")).isEqualTo("0s");
        assertThat(alone.getProperty("gossip.discovery.registration.health-check-path"))
                .isEmpty();
        assertThat(context(Explicit.class).getEnvironment().getProperty(REQUIRED))
                .isNull();
    }

    @Test
    void withoutAClusterNameThePropertiesForProductionDoNotMatter() {
        NodeConfig config = config(Deployed.class);

        assertThat(config.bind()).isEqualTo(NodeConfig.lan().bind());
        assertThat(config.seeds()).isEmpty();
        assertThat(config.security().hasKey()).isFalse();
    }

    @Test
    void theClusterInAConfigurationFileIsNotJoinedAndItsKeyIsNotNeeded() {
        NodeConfig config = config(WithDeploymentFile.class);

        assertThat(context(WithDeploymentFile.class).getEnvironment().getProperty("spring.application.name"))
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
        return context(test).getBean(NodeLifecycle.class).config();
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
            classes = Application.class,
            webEnvironment = WebEnvironment.NONE,
            args = {"--eureka.client.enabled=false", "--gossip.discovery.cluster=shop"})
    static class WithArguments {}

    static class WithDynamicProperties extends Silent {
        @DynamicPropertySource
        static void addCluster(DynamicPropertyRegistry registry) {
            registry.add("gossip.discovery.cluster", () -> "shop");
        }
    }

    /**
     * Imports its properties from a source that is not a file, as it would from Consul or Vault.
     */
    @TestPropertySource(properties = "spring.config.import=configtree:target/test-classes/deployed/")
    static class WithConfigTree extends Silent {}

    @ContextConfiguration(initializers = LateSource.class)
    static class WithLateSource extends Silent {}

    @ContextConfiguration(initializers = LateSource.class)
    static class ExplicitWithLateSource extends Explicit {}

    @ContextConfiguration(initializers = Variables.class)
    static class PlainWithVariables extends Plain {}

    /** Overrides all other sources, as Spring Cloud's bootstrap context does with remote ones. */
    static class LateSource implements ApplicationContextInitializer<ConfigurableApplicationContext> {
        @Override
        public void initialize(ConfigurableApplicationContext context) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("bootstrapProperties-remote", DEPLOYED));
        }
    }

    static class Variables implements ApplicationContextInitializer<ConfigurableApplicationContext> {
        @Override
        public void initialize(ConfigurableApplicationContext context) {
            String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
            Map<String, Object> variables = Map.of(
                    "GOSSIP_DISCOVERY_CLUSTER", "deployed",
                    "GOSSIP_DISCOVERY_SEEDS", "127.0.0.1:3");
            context.getEnvironment()
                    .getPropertySources()
                    .replace(name, new SystemEnvironmentPropertySource(name, variables));
        }
    }

    @SpringBootTest(
            classes = WithMain.class,
            webEnvironment = WebEnvironment.NONE,
            properties = "eureka.client.enabled=false",
            useMainMethod = UseMainMethod.ALWAYS)
    static class WithDefaults {}

    @Configuration(proxyBeanMethods = false)
    @Import(SmallApplication.class)
    static class Application {}

    @SpringBootConfiguration(proxyBeanMethods = false)
    @Import(SmallApplication.class)
    static class WithMain {
        public static void main(String[] arguments) {
            SpringApplication application = new SpringApplication(WithMain.class);
            application.setDefaultProperties(DEPLOYED);
            application.run(arguments);
        }
    }

    @SpringJUnitConfig(SmallApplication.class)
    @TestPropertySource(locations = "classpath:application.properties", properties = "eureka.client.enabled=false")
    static class Plain {}
}
