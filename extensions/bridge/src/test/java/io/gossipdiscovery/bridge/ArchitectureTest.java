package io.gossipdiscovery.bridge;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;

import io.gossipdiscovery.spi.BackgroundLog;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Keeps the rules of ARCHITECTURE.md for the bridge. */
class ArchitectureTest {
    private static final String SPRING = "io.gossipdiscovery.spring.bridge";
    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .importUrl(Bridge.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void theBridgeUsesOnlyTheApiOfTheCoreAndTheStarter() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.gossipdiscovery.internal..", "io.gossipdiscovery.spring.internal..")
                .check(CLASSES);
    }

    @Test
    void plainJavaNeedsNoSpring() {
        noClasses()
                .that()
                .resideOutsideOfPackage(SPRING)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.springframework..", "io.micrometer..", "io.gossipdiscovery.spring..")
                .check(CLASSES);
    }

    @Test
    void theInternalPackagesFormNoCycle() {
        slices().matching("io.gossipdiscovery.bridge.internal.(*)..")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void noPublicSignatureNamesAnInternalTypeOrALibrary() {
        assertThat(
                        CLASSES.stream()
                                .filter(type -> !type.getName().contains(".internal."))
                                .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                                .flatMap(type -> type.getMembers().stream())
                                .filter(
                                        member ->
                                                member.getModifiers().contains(JavaModifier.PUBLIC))
                                .flatMap(member -> member.getAllInvolvedRawTypes().stream())
                                .map(JavaClass::getName))
                .contains(BridgeConfig.class.getName())
                .allMatch(
                        name ->
                                !name.contains(".")
                                        || name.matches("(\\[L)?(java|io\\.gossipdiscovery)\\..*"))
                .noneMatch(name -> name.contains(".internal."));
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
    void constructorsAreShort() {
        assertThat(CLASSES.stream().filter(type -> !type.isRecord()))
                .flatMap(JavaClass::getConstructors)
                .noneMatch(it -> it.getRawParameterTypes().size() > 6);
    }
}
