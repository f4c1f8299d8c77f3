package io.gossipdiscovery.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ExplanationDescriptor;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistryConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.ReflectionHintsPredicates;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ContextAotProcessor;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Processes an application with the starter ahead of time and checks the result. The sample shows
 * that the generated code runs: {@code .ci/run aot}.
 */
@Tag("slow")
class AheadOfTimeTest {
    @TempDir
    Path generated;

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private RuntimeHints hints = new RuntimeHints();

    @BeforeEach
    void process() {
        new Processor().process();
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void generatedCodeCreatesTheBeans() throws IOException {
        assertThat(source(GossipDiscoveryAutoConfiguration.class)).contains("gossipNode(", "gossipDiscoveryClient(");
        assertThat(source(GossipServiceRegistryConfiguration.class)).contains("gossipServiceRegistry(", "gossipDrain(");
    }

    @Test
    void processingStartsNoNode() {
        assertThat(context.getBeanFactory().getSingletonNames()).doesNotContain("gossip.node", "gossipDiscoveryClient");
        assertThat(context.getBeanFactory().getBeanNamesForType(GossipNode.class, true, false))
                .containsExactly("gossip.node");
    }

    @Test
    void hintsForNativeImagesCoverPropertiesAndEndpoint() throws NoSuchMethodException {
        ReflectionHintsPredicates reflection = RuntimeHintsPredicates.reflection();

        for (Class<?> bound :
                new Class<?>[] {GossipDiscoveryProperties.Probe.class, GossipDiscoveryProperties.LoadBalancer.class}) {
            assertThat(reflection.onConstructorInvocation(bound.getDeclaredConstructors()[0]))
                    .as("constructor of %s", bound)
                    .accepts(hints);
        }
        assertThat(reflection.onMethodInvocation(GossipEndpoint.class, "explain"))
                .accepts(hints);
        assertThat(reflection.onMethodInvocation(ExplanationDescriptor.class, "steps"))
                .accepts(hints);
        assertThat(reflection.onMethodInvocation(ClusterDescriptor.class, "members"))
                .accepts(hints);
        assertThat(reflection.onMethodInvocation(ClusterDescriptor.MemberDescriptor.class, "status"))
                .accepts(hints);
    }

    @Test
    void hintsForNativeImagesCoverTheFilesOfTheClusterPage() {
        String directory = "io/gossipdiscovery/spring/internal/actuator/page/";
        for (String file : new String[] {"page.html", "bundle.js", "lib/preact.js"}) {
            assertThat(RuntimeHintsPredicates.resource().forResource(directory + file))
                    .as(file)
                    .accepts(hints);
        }
    }

    @Test
    void hintsForNativeImagesCoverEventsAndTheirParts() {
        ReflectionHintsPredicates reflection = RuntimeHintsPredicates.reflection();
        for (Class<?> type : new Class<?>[] {PriceChanged.class, Price.class}) {
            assertThat(reflection.onConstructorInvocation(type.getDeclaredConstructors()[0]))
                    .accepts(hints);
            assertThat(reflection.onMethodInvocation(type.getRecordComponents()[0].getAccessor()))
                    .accepts(hints);
        }
    }

    @Test
    void hintsForNativeImagesCoverTheDnsProviderOfSrvSeeds() throws ReflectiveOperationException {
        Class<?> provider = Class.forName("com.sun.jndi.url.dns.dnsURLContextFactory");

        assertThat(RuntimeHintsPredicates.reflection().onConstructorInvocation(provider.getConstructor()))
                .accepts(hints);
    }

    record PriceChanged(Price price) {}

    record Price(int cents) {}

    private String source(Class<?> configuration) throws IOException {
        String path = configuration.getName().replace('.', '/') + "__BeanDefinitions.java";
        return Files.readString(generated.resolve(path));
    }

    /** Writes sources to {@link #generated} and keeps the hints instead of writing them. */
    private final class Processor extends ContextAotProcessor {
        Processor() {
            super(
                    Application.class,
                    Settings.builder()
                            .sourceOutput(generated)
                            .classOutput(generated.resolve("classes"))
                            .resourceOutput(generated.resolve("resources"))
                            .groupId("io.gossipdiscovery")
                            .artifactId("ahead-of-time-test")
                            .build());
        }

        @Override
        protected GenericApplicationContext prepareApplicationContext(Class<?> application) {
            TestPropertyValues.of(
                            "spring.application.name=aot",
                            "eureka.client.enabled=false",
                            "gossip.discovery.event-types=" + PriceChanged.class.getName(),
                            "spring.cloud.gateway.server.webflux.enabled=false",
                            "management.endpoints.web.exposure.include=gossip")
                    .applyTo(context);
            context.register(application);
            return context;
        }

        @Override
        protected void writeHints(RuntimeHints hints) {
            AheadOfTimeTest.this.hints = hints;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
