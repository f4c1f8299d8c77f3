package io.gossipdiscovery.spring;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.gossipdiscovery.spring.actuator.GossipActuatorAutoConfiguration;
import io.gossipdiscovery.spring.internal.properties.TestIsolation;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistryConfiguration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ReflectionUtils;

/** Keeps the rules for the packages of the starter. */
class ArchitectureTest {
    private static final String ROOT = "io.gossipdiscovery.spring.";

    /**
     * A package may use only packages further down. Packages in one line do not use each other. A
     * package of the API and the internal one of the same name count as one.
     */
    private static final List<List<String>> LAYERS = List.of(
            List.of("autoconfigure"),
            List.of("actuator"),
            List.of("monitoring", "serviceregistry"),
            List.of("configserver"),
            List.of("loadbalancer"),
            List.of("discovery", "events"),
            List.of("node"),
            List.of("network"),
            List.of("properties"),
            List.of("spi"));

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .importPackages("io.gossipdiscovery.spring");

    /** These classes belong to the top layer, but lie beside the beans whose package-private constructors they call. */
    private static final DescribedPredicate<JavaClass> CONFIGURATIONS = JavaClass.Predicates.belongToAnyOf(
            GossipActuatorAutoConfiguration.class, GossipServiceRegistryConfiguration.class);

    /** The only classes that may use the core's internal packages. */
    private static final List<String> ADAPTERS = List.of(
            "ConfigMapping SecurityMapping BindMapping", // configure the node
            "NodeLifecycle NodeStarter SwitchedOffNode", // run it
            "ClientNode ClientHealthIndicator", // replace it in client mode
            "InitialViewWaiter StartupJoin ConfigServerLookup GossipReactiveDiscoveryClient", // wait for its cluster
            "GossipDiscoveryClient ApplicationRouting ChangePublisher HeartbeatThrottle", // read its catalog
            "CalledService Balancers BalancerLog CallingNode", // connect it to load balancers
            "CallReporter ClientExceptions ResponseOutcome", // report calls to it
            "GossipHealthIndicator GossipMeters AlarmMeters NodeMonitoredInstances", // monitor it
            "ClusterReporter ClusterDescriber ServiceDescriber RoutingDecisions", // answer the endpoint
            "ClusterDescriptor SelfDescriptor ServiceDescriptor ExplanationDescriptor"); // shape its JSON

    /** The helpers in {@code internal.common}, such as that for threads, know nothing of a node, so any class may use them. */
    @Test
    void onlyNamedClassesUseTheInternalsOfTheCore() {
        assertThat(CLASSES.stream()
                        .filter(type -> type.getDirectDependenciesFromSelf().stream()
                                .map(it -> it.getTargetClass()
                                        .getBaseComponentType()
                                        .getPackageName())
                                .anyMatch(it -> it.matches("io\\.gossipdiscovery\\.internal\\.(?!common).*")))
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(ADAPTERS.stream()
                        .flatMap(it -> Stream.of(it.split(" ")))
                        .toList());
    }

    @Test
    void dependenciesRunDownwards() {
        for (int i = 0; i < LAYERS.size(); i++) {
            List<String> upToHere =
                    LAYERS.subList(0, i + 1).stream().flatMap(List::stream).toList();
            for (String name : LAYERS.get(i)) {
                noClasses()
                        .that()
                        .resideInAPackage(ROOT + "." + name)
                        .and(not(CONFIGURATIONS))
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(upToHere.stream()
                                .filter(other -> !other.equals(name))
                                .map(other -> ROOT + "." + other)
                                .toArray(String[]::new))
                        .check(CLASSES);
            }
        }
    }

    @Test
    void eachPackageHasALayer() {
        assertThat(CLASSES.stream()
                        .map(type ->
                                type.getPackageName().replace(".internal", "").replace(ROOT, ""))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(
                        LAYERS.stream().flatMap(List::stream).toList());
    }

    @Test
    void onlyAutoConfigurationsDefineBeans() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "autoconfigure")
                .and(not(CONFIGURATIONS))
                .and()
                .haveNameNotMatching(".*Condition(alOn)?.*")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.springframework.boot.autoconfigure..", "org.springframework.context.annotation")
                .check(CLASSES);
    }

    @Test
    void everyBeanCanBeReplaced() {
        methods()
                .that()
                .areDeclaredInClassesThat()
                .areAnnotatedWith(AutoConfiguration.class)
                .or()
                .areDeclaredIn(GossipServiceRegistryConfiguration.class)
                .and()
                .doNotHaveModifier(JavaModifier.SYNTHETIC)
                .and()
                .doNotHaveName("gossipAutoServiceRegistration") // nobody else can construct it
                .should()
                .beAnnotatedWith(Bean.class)
                .andShould()
                .beAnnotatedWith(ConditionalOnMissingBean.class)
                .check(CLASSES);
    }

    @Test
    void everyAutoConfigurationIsListed() {
        assertThat(ImportCandidates.load(AutoConfiguration.class, ArchitectureTest.class.getClassLoader()))
                .filteredOn(name -> name.startsWith(ROOT))
                .containsExactlyInAnyOrderElementsOf(CLASSES.stream()
                        .filter(type -> type.isAnnotatedWith(AutoConfiguration.class))
                        .map(JavaClass::getName)
                        .toList());
    }

    @Test
    void theStarterDoesNotUseNetty() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty..")
                .check(CLASSES);
    }

    /** Several applications in one JVM would share a static variable. */
    @Test
    void thereAreNoStaticVariables() {
        fields().that().areStatic().should().beFinal().check(CLASSES);
    }

    /** The timeout thread of the JDK keeps the class loader of an application that has ended. */
    @Test
    void nobodyUsesTheTimeoutThreadOfTheJdkOrSleeps() {
        noClasses()
                .should()
                .callMethodWhere(target(nameMatching("completeOnTimeout|orTimeout|delayedExecutor|sleep")))
                .check(CLASSES);
    }

    /** The application may have filled the common pool, which these calls would use. */
    @Test
    void nothingRunsInTheCommonPool() {
        noClasses()
                .should()
                .callMethodWhere(DescribedPredicate.<JavaMethodCall>describe(
                        "an asynchronous method without an executor",
                        call -> call.getName().endsWith("Async")
                                && call.getTarget().getRawParameterTypes().stream()
                                        .noneMatch(type -> type.isEquivalentTo(Executor.class))))
                .orShould()
                .callMethodWhere(target(nameMatching("commonPool|parallel|parallelStream")))
                .check(CLASSES);
    }

    /** Such details change without notice. The frames of exceptions are allowed, because their types are ambiguous. */
    @Test
    void nothingInspectsAStackOrAPrivateField() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(TestIsolation.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        StackWalker.class,
                        java.lang.reflect.Field.class,
                        ReflectionUtils.class,
                        DirectFieldAccessor.class)
                .orShould()
                .callMethod(Thread.class, "getStackTrace")
                .orShould()
                .callMethod(Thread.class, "getAllStackTraces")
                .check(CLASSES);
    }

    @Test
    void theHandlingOfCallsReadsNoDescriptionOfAForeignObject() {
        noClasses()
                .that()
                .resideInAnyPackage("..internal.discovery", "..internal.loadbalancer")
                .should()
                .callMethodWhere(DescribedPredicate.<JavaMethodCall>describe(
                        "toString() of a Spring object, or of one whose type is unknown",
                        call -> call.getName().equals("toString")
                                && call.getTargetOwner()
                                        .getName()
                                        .matches("org.springframework.*|java.util.*|java.lang.Object")))
                .check(CLASSES);
    }
}
