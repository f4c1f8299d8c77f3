package io.gossipdiscovery.routing;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the choice of instances in this package. */
class OnePlaceDecidesTest {
    private static final List<String> PRODUCT =
            List.of("gossip-discovery-core", "gossip-discovery-spring-boot-starter", "extensions");

    /** Reading one of these facts is the first step to a rule about who gets calls. */
    private static final Pattern FACTS =
            Pattern.compile(
                    "(\\.|::)(isUp|isDraining|isFlapping|isUnresponsive|isSilent)\\b"
                            + "|atalog(\\(\\))?\\s*\\.(all|dead)\\(");

    @Test
    void otherClassesReadTheFactsOnlyToRecordOrShowThem() throws IOException {
        Set<String> readers = new TreeSet<>();
        for (String module : PRODUCT) {
            try (Stream<Path> files = Files.walk(Path.of("..", module))) {
                for (Path file : files.filter(OnePlaceDecidesTest::isOutsideRouting).toList()) {
                    if (FACTS.matcher(Files.readString(file)).find()) {
                        readers.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(readers)
                .as("If a class needs to know who gets calls, let it ask a Router")
                .containsExactlyInAnyOrder(
                        "CallLog", // finds the entry of a failed call
                        "ServiceCaller", // tells why a service has no instance with TLS
                        "InstanceDisplayState",
                        "CatalogKeeper", // counts the peers that reply
                        "ClusterRegistrations", // finds what clients have registered at other
                        // bridges
                        "ClusterDescriber",
                        "ClusterDescriptor",
                        "ExportReadiness", // tells whether an exporter may be cut off
                        "ShutdownDrain", // looks for a replacement that is starting
                        "EndedInstances", // records whether an instance was ever UP
                        "ExplainCommand", // looks whether a name is that of a service
                        "FixedAddressService", // looks whether a live agent holds it
                        "GossipMeters",
                        "HeldCatalog",
                        "SiteImports", // compares its copies with those of another link node
                        "MemberCatalog",
                        "MemberHistory",
                        "TrackedMember",
                        "MemoryCluster", // compares what the nodes list
                        "MonitoredInstance", // shows the status to Admin and Prometheus
                        "OwnAddresses", // asks whether a network interface is up
                        "InitialViewWaiter", // looks whether a service is known at all
                        "EurekaResponseCache", // shows the status to Eureka's clients
                        "ImportRepair", // compares the imports of a link with the catalog
                        "ProblemTracker", // asks the Router only about services that may be in
                        // trouble
                        "ServicesCommand",
                        "SiteMeters",
                        "SitesCommand",
                        "SitesDescriptor",
                        "ClusterView");
    }

    @Test
    void routingHasNoClockNoThreadAndNoLibrary() {
        noClasses()
                .should()
                .callMethodWhere(target(nameMatching("nanoTime|currentTimeMillis|now|random")))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(".*(Thread|Executor|Random|Clock).*|java\\.(net|io|nio)\\..*")
                .orShould()
                .dependOnClassesThat()
                .resideOutsideOfPackages("java..", "io.gossipdiscovery..", "org.jspecify..")
                .check(
                        new ClassFileImporter()
                                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                                .importPackagesOf(Router.class));
    }

    private static boolean isOutsideRouting(Path file) {
        String name = file.toString().replace('\\', '/');
        return name.contains("src/main/java")
                && name.endsWith(".java")
                && !name.endsWith("package-info.java")
                && !name.contains("/routing/");
    }
}
