package io.gossipdiscovery;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.shared.BackgroundLog;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Keeps the rules of ARCHITECTURE.md, such as which package may use which. */
class ArchitectureTest {
    /** A package may use only packages further down in this list. */
    private static final List<String> LAYERS =
            List.of(
                    "io.gossipdiscovery.internal.shared.node",
                    "io.gossipdiscovery",
                    "io.gossipdiscovery.internal.shared.client",
                    "io.gossipdiscovery.internal.node",
                    "io.gossipdiscovery.internal.callbacks",
                    "io.gossipdiscovery.internal.engine",
                    "io.gossipdiscovery.internal.seeds",
                    "io.gossipdiscovery.internal.transport",
                    "io.gossipdiscovery.internal.encryption",
                    "io.gossipdiscovery.internal.history",
                    "io.gossipdiscovery.internal.metrics",
                    "io.gossipdiscovery.internal.swim",
                    "io.gossipdiscovery.internal.swim.sync",
                    "io.gossipdiscovery.internal.swim.failuredetector",
                    "io.gossipdiscovery.internal.swim.events",
                    "io.gossipdiscovery.internal.swim.gossip",
                    "io.gossipdiscovery.internal.swim.membership",
                    "io.gossipdiscovery.internal.swim.runtime",
                    "io.gossipdiscovery.internal.swim.message",
                    "io.gossipdiscovery.internal.shared.diagnostics",
                    "io.gossipdiscovery.diagnostics",
                    "io.gossipdiscovery.routing",
                    "io.gossipdiscovery.internal.catalog",
                    "io.gossipdiscovery.catalog",
                    "io.gossipdiscovery.messaging",
                    "io.gossipdiscovery.internal.shared.config",
                    "io.gossipdiscovery.config",
                    "io.gossipdiscovery.model",
                    "io.gossipdiscovery.internal.common",
                    "io.gossipdiscovery.internal.shared",
                    "io.gossipdiscovery.annotation");

    /** These packages get time and randomness as arguments, and have no threads. */
    private static final String[] PURE = {
        "io.gossipdiscovery.model..",
        "io.gossipdiscovery.config..",
        "io.gossipdiscovery.internal.shared.config",
        "io.gossipdiscovery.internal.common",
        "io.gossipdiscovery.internal.swim..",
    };

    /** These methods start a JDK thread that keeps the class loader of the first application. */
    private static final String JDK_TIMEOUTS = "completeOnTimeout|orTimeout|delayedExecutor";

    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .importPackages("io.gossipdiscovery");

    @Test
    void dependenciesRunDownwards() {
        for (int i = 1; i < LAYERS.size(); i++) {
            noClasses()
                    .that()
                    .resideInAPackage(LAYERS.get(i))
                    .and()
                    .doNotBelongToAnyOf(RunningNode.class) // implements the API
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(LAYERS.subList(0, i).toArray(new String[0]))
                    .check(CLASSES);
        }
    }

    @Test
    void eachPackageHasALayer() {
        assertThat(CLASSES.stream().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(LAYERS);
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching("io.gossipdiscovery.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(RunningNode.class, GossipDiscovery.class)
                .check(CLASSES);
    }

    @Test
    void onlyTheTransportUsesNetty() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.gossipdiscovery.internal.transport..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty..")
                .check(CLASSES);
    }

    @Test
    void theProtocolUsesOnlyTheJdk() {
        classes()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "io.gossipdiscovery..", "org.jspecify.annotations")
                .check(CLASSES);
    }

    @Test
    void theProtocolHasNoClockNoRandomnessAndNoThreadsOfItsOwn() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(java.util.UUID.class, "randomUUID")
                .orShould()
                .callMethod(java.util.Collections.class, "shuffle", List.class)
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.util\\.concurrent\\.(?!TimeUnit).*|java\\.util\\.Timer.*"
                                + "|java\\.security\\.SecureRandom|org\\.slf4j\\..*")
                .check(CLASSES);
    }

    @Test
    void routingHasNoClockNoThreadAndNoLibrary() {
        noClasses()
                .that()
                .resideInAPackage("io.gossipdiscovery.routing..")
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

    /** The order of a hash table may differ between two runs of one seed. */
    @Test
    void theProtocolDoesNotIterateInHashOrder() {
        assertThat(CLASSES.stream())
                .filteredOn(
                        type ->
                                type.getPackageName()
                                        .startsWith("io.gossipdiscovery.internal.swim"))
                .filteredOn(
                        type ->
                                type.getConstructorCallsFromSelf().stream()
                                        .map(call -> call.getTargetOwner().getName())
                                        .anyMatch("java.util.HashMap"::equals))
                .isNotEmpty()
                .flatMap(JavaClass::getMethodCallsFromSelf)
                .noneMatch(
                        call ->
                                call.getTargetOwner().isAssignableTo(java.util.Map.class)
                                        && call.getTarget()
                                                .getName()
                                                .matches("values|keySet|entrySet"));
        noClasses()
                .that()
                .resideInAPackage("io.gossipdiscovery.internal.swim..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.HashSet")
                .check(CLASSES);
    }

    @Test
    void thereIsNoJavaSerialization() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.io\\.Object(In|Out)putStream")
                .check(CLASSES);
    }

    @Test
    void nobodyUsesTheTimeoutThreadOfTheJdk() {
        noClasses().should().callMethodWhere(target(nameMatching(JDK_TIMEOUTS))).check(CLASSES);
    }

    /** Writing to SLF4J's own loggers may block the thread, for example an event loop. */
    @Test
    void allLoggersWriteInTheBackground() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(BackgroundLog.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(LoggerFactory.class)
                .check(CLASSES);
    }

    @Test
    void publishedModulesUseOnlyTheSharedInternalsOfTheCore() throws IOException {
        assertThat(sources().stream().filter(ArchitectureTest::isMain))
                .filteredOn(file -> file.getName(1).toString().matches("extensions|.*-starter"))
                .isNotEmpty()
                .allSatisfy(
                        file ->
                                assertThat(
                                                Files.readString(file)
                                                        .replace(
                                                                "io.gossipdiscovery.internal.shared.",
                                                                "")
                                                        .contains("io.gossipdiscovery.internal."))
                                        .as("%s names an internal class", file)
                                        .isFalse());
    }

    private static boolean isMain(Path file) {
        return file.toString().replace('\\', '/').contains("src/main/java");
    }

    /** All Java files of all modules. */
    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.toString().contains("target"))
                    .toList();
        }
    }

    /** The application may have filled the common pool, which these calls would use. */
    @Test
    void nothingRunsInTheCommonPool() {
        noClasses()
                .should()
                .callMethodWhere(
                        DescribedPredicate.<JavaMethodCall>describe(
                                "an asynchronous method without an executor",
                                call ->
                                        call.getName().endsWith("Async")
                                                && call.getTarget().getRawParameterTypes().stream()
                                                        .noneMatch(
                                                                type ->
                                                                        type.isEquivalentTo(
                                                                                Executor.class))))
                .orShould()
                .callMethodWhere(target(nameMatching("commonPool|parallel|parallelStream")))
                .check(CLASSES);
    }
}
