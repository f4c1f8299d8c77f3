package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;

/** Tests gossip.jar, which contains its libraries. */
@Tag("slow")
class JarIT {
    private static final Path JAR = Path.of("target/gossip.jar");
    private static final String THIRD_PARTY = "META-INF/THIRD-PARTY.txt";
    private static final String PACKAGE = "  Package: ";

    @ParameterizedTest
    @CsvSource({"members, stock", "settings, probe.interval", "calls --all, callGraph"})
    void theJarReadsAClusterByItself(String verb, String expected) {
        try (TestCluster cluster = new TestCluster("")) {
            cluster.start("stock", "1.0");
            if (verb.startsWith("calls")) {
                cluster.startWithCalls("shop");
            }
            List<String> command = new ArrayList<>();
            command.addAll(List.of("-jar", JAR.toString()));
            command.addAll(List.of(cluster.withSeed((verb + " --json").split(" "))));

            ProcessBuilder java = ChildProcess.jvm(command).redirectErrorStream(true);
            // The JVM would print these options in front of the output.
            java.environment().remove("JAVA_TOOL_OPTIONS");
            ChildProcess.Result result = ChildProcess.run("", java);

            assertThat(result.exitCode()).as(result.output()).isZero();
            assertThat(result.output()).contains(expected).hasLineCount(1);
        }
    }

    @Test
    void theJarHasNothingForSpring() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName)).noneMatch(name -> name.contains("spring"));
        }
    }

    @Test
    void theJarHasOurLicense() throws IOException {
        assertThat(read(JAR, "META-INF/LICENSE")).isEqualTo(Files.readString(Path.of("../../LICENSE")));
    }

    @Test
    void theListOfLicensesNamesExactlyTheLibrariesInTheJar() throws IOException {
        List<String> listed = read(JAR, THIRD_PARTY)
                .lines()
                .filter(line -> line.startsWith(PACKAGE))
                .map(line -> line.substring(PACKAGE.length()))
                .toList();
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            List<String> found = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('/')).replace('/', '.'))
                    .filter(name -> !name.startsWith("io.gossipdiscovery"))
                    .map(name -> listed.stream()
                            .filter(it -> (name + ".").startsWith(it + "."))
                            .findFirst()
                            .orElse(name))
                    .distinct()
                    .toList();

            assertThat(found)
                    .as("each library needs its license, and its NOTICE file, in %s", THIRD_PARTY)
                    .containsExactlyInAnyOrderElementsOf(listed);
        }
    }

    @Test
    void theListOfLicensesHasTheVersionOfEachLibrary() throws IOException {
        List<String> lines = read(JAR, THIRD_PARTY).lines().toList();
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            assertThat(jar.stream().filter(it -> it.getName().endsWith("/pom.properties")))
                    .filteredOn(it -> !it.getName().contains("gossipdiscovery"))
                    .isNotEmpty()
                    .allSatisfy(entry -> {
                        Properties pom = new Properties();
                        pom.load(jar.getInputStream(entry));
                        assertThat(lines)
                                .withFailMessage("%s lacks the version of %s", THIRD_PARTY, pom)
                                .anyMatch(it -> it.endsWith(" " + pom.get("version")));
                    });
        }
    }

    @Test
    void theLicenseOfSlf4jIsThatOfTheVersionInTheJar() throws IOException, URISyntaxException {
        Path slf4j = Path.of(
                Logger.class.getProtectionDomain().getCodeSource().getLocation().toURI());

        assertThat(read(JAR, THIRD_PARTY)).containsIgnoringWhitespaces(read(slf4j, "META-INF/LICENSE.txt"));
    }

    @Test
    void theJarOffersNoServiceButItsLog() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .filteredOn(name -> name.matches("META-INF/services/.+"))
                    .containsExactly("META-INF/services/org.slf4j.spi.SLF4JServiceProvider");
        }
    }

    private static String read(Path jar, String name) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(name);
            assertThat(entry).as("%s in %s", name, jar).isNotNull();
            return new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
