package io.gossipdiscovery;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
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
import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Keeps the rules of ARCHITECTURE.md, such as which package may use which. */
class ArchitectureTest {
    /** The top-level packages. Each may use only those further down in this list. */
    private static final List<String> PACKAGES = List.of(
            "",
            "internal.node",
            "internal.client",
            "internal.join",
            "internal.callbacks",
            "internal.report",
            "internal.catalog",
            "internal.calls",
            "internal.balancer",
            "internal.transport",
            "internal.swim",
            "internal.config",
            "diagnostics",
            "catalog",
            "routing",
            "messaging",
            "config",
            "model",
            "internal.common",
            "annotation");

    /** The parts of the protocol. A part may use only those further down in this list. */
    private static final List<String> LAYERS = Stream.of(
                    "", ".sync", ".failuredetector", ".events", ".gossip", ".membership", ".runtime", ".message")
            .map(it -> "io.gossipdiscovery.internal.swim" + it)
            .toList();

    /** These packages get time and randomness as arguments, and have no threads. */
    private static final String[] PURE = {
        "io.gossipdiscovery.model..",
        "io.gossipdiscovery.config..",
        "io.gossipdiscovery.internal.config",
        "io.gossipdiscovery.internal.swim..",
    };

    /** These methods start a JDK thread that keeps the class loader of the first application. */
    private static final String JDK_TIMEOUTS = "completeOnTimeout|orTimeout|delayedExecutor";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.gossipdiscovery");

    @Test
    void dependenciesRunDownwards() {
        assertThat(CLASSES.stream().map(ArchitectureTest::topLevelOf).distinct())
                .containsExactlyInAnyOrderElementsOf(PACKAGES);
        assertThat(CLASSES.stream().flatMap(it -> it.getDirectDependenciesFromSelf().stream()))
                .filteredOn(it -> it.getTargetClass().getPackageName().startsWith("io.gossipdiscovery"))
                .filteredOn(it -> PACKAGES.indexOf(topLevelOf(it.getTargetClass()))
                        < PACKAGES.indexOf(topLevelOf(it.getOriginClass())))
                .map(it -> it.getOriginClass().getSimpleName()
                        + " uses "
                        + it.getTargetClass().getSimpleName())
                .as("only the object that the API's factory method returns")
                .containsOnly("Node uses GossipDiscovery");
    }

    private static String topLevelOf(JavaClass type) {
        return type.getPackageName().replaceFirst("^io\\.gossipdiscovery\\.?((internal\\.)?\\w*).*", "$1");
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching("io.gossipdiscovery.internal.(**)")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void nothingWalksTheStackOrReadsAPrivateField() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(StackWalker.class, java.lang.reflect.Field.class)
                .check(CLASSES);
    }

    @Test
    void thePartsOfTheProtocolHaveLayers() {
        for (int i = 1; i < LAYERS.size(); i++) {
            noClasses()
                    .that()
                    .resideInAPackage(LAYERS.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(LAYERS.subList(0, i).toArray(new String[0]))
                    .check(CLASSES);
        }
    }

    @Test
    void theProtocolDoesNotKnowWhatItCarries() {
        classes()
                .that()
                .resideInAPackage("io.gossipdiscovery.internal.swim..")
                .should()
                .onlyDependOnClassesThat(resideOutsideOfPackage("io.gossipdiscovery..")
                        .or(resideInAnyPackage("..internal.swim..", "..internal.config..", "..internal.common.."))
                        .or(belongToAnyOf(
                                Address.class,
                                NodeId.class,
                                MemberStatus.class,
                                Visibility.class,
                                UserEvent.class,
                                EventsLost.class,
                                DisseminationMode.class)))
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
                .haveNameMatching("java\\.util\\.concurrent\\.(?!TimeUnit).*|java\\.util\\.Timer.*"
                        + "|java\\.security\\.SecureRandom|org\\.slf4j\\..*")
                .check(CLASSES);
    }

    @Test
    void theCatalogAndTheBalancerHaveNoClockNoThreadAndNoIo() {
        noClasses()
                .that()
                .resideInAnyPackage("..internal.catalog", "..internal.calls", "..internal.balancer")
                .should()
                .callMethodWhere(target(nameMatching("nanoTime|currentTimeMillis|now|random")))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(".*(Thread|Executor|Random|Clock).*|java\\.(net|io|nio)\\..*")
                .orShould()
                .dependOnClassesThat()
                .resideOutsideOfPackages("java..", "io.gossipdiscovery..", "org.jspecify..", "org.pcollections")
                .check(CLASSES);
    }

    @Test
    void theBalancerOnlyChooses() {
        classes()
                .that()
                .resideInAPackage("..internal.balancer")
                .should()
                .onlyDependOnClassesThat(resideOutsideOfPackage("io.gossipdiscovery..")
                        .or(resideInAnyPackage("..internal.balancer", "io.gossipdiscovery.model")))
                .check(CLASSES);
    }

    /** The order of a hash table may differ between two runs of one seed. */
    @Test
    void theProtocolDoesNotIterateInHashOrder() {
        assertThat(CLASSES.stream())
                .filteredOn(type -> type.getPackageName().startsWith("io.gossipdiscovery.internal.swim"))
                .filteredOn(type -> type.getConstructorCallsFromSelf().stream()
                        .map(call -> call.getTargetOwner().getName())
                        .anyMatch("java.util.HashMap"::equals))
                .isNotEmpty()
                .flatMap(JavaClass::getMethodCallsFromSelf)
                .noneMatch(call -> call.getTargetOwner().isAssignableTo(java.util.Map.class)
                        && call.getTarget().getName().matches("values|keySet|entrySet"));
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
}
