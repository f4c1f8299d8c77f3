package io.gossipdiscovery.sites;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.sites.internal.LinkNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Keeps the rules of ARCHITECTURE.md for the links between sites. */
@Tag("slow")
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(LinkNode.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void theInternalPackagesFormNoCycle() {
        slices().matching("io.gossipdiscovery.sites.internal.(*)..")
                .should()
                .beFreeOfCycles()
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
