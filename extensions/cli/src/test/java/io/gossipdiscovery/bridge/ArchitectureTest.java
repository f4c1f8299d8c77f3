package io.gossipdiscovery.bridge;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.internal.common.BackgroundLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Keeps the rules of ARCHITECTURE.md for the bridge. */
@Tag("slow")
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Bridge.class.getProtectionDomain().getCodeSource().getLocation())
            .that(resideInAPackage("io.gossipdiscovery.bridge.."));

    @Test
    void theInternalPackagesFormNoCycle() {
        slices().matching("io.gossipdiscovery.bridge.internal.(*)..")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void theBridgeDoesNotUseTheCommandLine() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.gossipdiscovery.cli..", "picocli..")
                .check(CLASSES);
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
}
