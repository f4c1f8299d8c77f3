package io.gossipdiscovery.grpc;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlainJavaTest {
    @Test
    @Tag("slow")
    void theProgramOfTheGuideRunsWithoutSpring(@TempDir Path folder) throws Exception {
        String guide = Files.readString(Path.of("../../docs/extensions/grpc.md"));
        int start = guide.indexOf("import ", guide.indexOf("## Plain Java"));
        Path program = folder.resolve("Example.java");
        Files.writeString(program, guide.substring(start, guide.indexOf("```", start)));
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(it -> !it.matches(".*(springframework|spring-boot-starter).*"))
                .collect(Collectors.joining(File.pathSeparator));
        Path output = folder.resolve("output.txt");

        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Duser.home=" + System.getProperty("user.home"),
                "-XX:TieredStopAtLevel=1",
                program.toString());
        java.environment().put("CLASSPATH", classPath);
        Process process =
                java.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(output).content().contains("orders is SERVING");
        assertThat(process.exitValue()).isZero();
    }

    @Test
    void thisModuleUsesNoInternalsOfTheStarterOrOfGrpc() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.gossipdiscovery.spring.internal..", "io.grpc.internal..")
                .check(new ClassFileImporter().importUrl(location()));
    }

    private static URL location() {
        return GossipChannels.class.getProtectionDomain().getCodeSource().getLocation();
    }
}
