package io.gossipdiscovery.spring.calls;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ReflectionUtils;

/** Keeps the rules for the packages of this module. */
class ArchitectureTest {
    private static final String ROOT = "io.gossipdiscovery.spring.calls";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .importPackages("io.gossipdiscovery.calls", ROOT);

    @Test
    void onlyAutoConfigurationsDefineBeans() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT)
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
                .and()
                .doNotHaveModifier(JavaModifier.SYNTHETIC)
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
    void nothingUsesNetty() {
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
                .resideInAnyPackage("..loadbalancer")
                .should()
                .callMethodWhere(DescribedPredicate.<JavaMethodCall>describe(
                        "toString() of a Spring object, or of one whose type is unknown",
                        call -> call.getName().equals("toString")
                                && call.getTargetOwner()
                                        .getName()
                                        .matches("org.springframework.*|java.util.*|java.lang.Object")))
                .check(CLASSES);
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching("io.gossipdiscovery.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** The gRPC module and the command line run without Spring. */
    @Test
    void onlyTheAdaptersUseSpring() {
        noClasses()
                .that()
                .resideInAPackage("io.gossipdiscovery.calls..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework..", "io.gossipdiscovery.spring..", "io.micrometer..")
                .check(CLASSES);
    }

    @Test
    void theBalancerKnowsNoCatalog() {
        noClasses()
                .that()
                .resideInAPackage("..internal.balancer")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("..catalog..")
                        .and(DescribedPredicate.not(
                                JavaClass.Predicates.belongToAnyOf(Target.class, PriorityOrder.class))))
                .check(CLASSES);
    }

    @Test
    void theBalancerHasNoClockNoThreadAndNoIo() {
        noClasses()
                .that()
                .resideInAPackage("..internal.balancer")
                .should()
                .callMethodWhere(target(nameMatching("nanoTime|currentTimeMillis|now|random")))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(".*(Thread|Executor|Random|Clock).*|java\\.(net|io|nio)\\..*")
                .orShould()
                .dependOnClassesThat()
                .resideOutsideOfPackages("java..", "io.gossipdiscovery..", "org.jspecify..")
                .check(CLASSES);
    }
}
