package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds and starts a WebFlux application with the guide's Gradle build and the released artifacts. */
@ExtendWith(Release.Shared.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("gradle")
class GradleIT {
    /** The test module depends on the core directly, which once brought a second version of Netty. */
    private static final String APPLICATION = """
            dependencies {
                implementation 'org.springframework.boot:spring-boot-starter-webflux'
                implementation 'io.gossipdiscovery:gossip-discovery-test'
            }
            bootJar { archiveFileName = 'application.jar'; destinationDirectory = file('target') }
            """;

    @ParameterizedTest
    @CsvSource({
        "4.2.0, 2026.0.0, spring-boot-starter, enforcedPlatform, 4.2.",
        "4.0.10, 2025.1.5, spring-boot-starter, enforcedPlatform, 4.2.",
        "3.5.16, 2025.0.1, spring-boot3-starter, enforcedPlatform, 4.1.",
        "3.5.16, 2025.0.1, spring-boot3-starter, platform, 4.1.",
        "3.4.13, 2024.0.2, spring-boot3-starter, enforcedPlatform, 4.1."
    })
    void anApplicationGetsOneSpringBootAndOneNettyAndAnswers(
            String boot, String cloud, String starter, String platform, String netty, Release release)
            throws Exception {
        Path project = release.workspace.folder.resolve("gradle-" + boot + "-" + platform);
        String build = Pattern.compile("```groovy\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Workspace.ROOT.resolve("docs/guide/start.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace("'4.2.0'", "'" + boot + "'")
                .replace("2026.0.0", cloud)
                .replace("discovery-spring-boot-starter", "discovery-" + starter)
                .replaceFirst("discovery-bom:[^']*", "discovery-bom:" + Release.VERSION)
                .replace("enforcedPlatform", platform);
        Workspace.write(project.resolve("build.gradle"), build + APPLICATION);
        Workspace.write(project.resolve("settings.gradle"), "pluginManagement { repositories { mavenCentral() } }");
        Workspace.write(
                project.resolve("src/main/java/example/Empty.java"),
                Files.readString(Path.of("src/test/resources/example/Empty.java")));

        release.workspace
                .shell(
                        project,
                        "JAVA_HOME='%s' gradle --no-daemon -Dmaven.repo.local='%s' bootJar"
                                .formatted(System.getProperty("java.home"), release.repository))
                .assertSuccess();

        List<String> jars = ReleaseIT.entries(project.resolve("target/application.jar")).stream()
                .filter(it -> it.endsWith(".jar"))
                .map(it -> Path.of(it).getFileName().toString())
                .toList();
        BootLinesIT.assertVersions(jars, "spring-boot", boot);
        BootLinesIT.assertVersions(jars, "netty-", netty);
        try (Program program = new Program(
                project,
                "--spring.application.name=orders",
                "--gossip.discovery.bind.port=0",
                "--gossip.discovery.seeds=",
                "--management.endpoints.web.exposure.include=gossip")) {
            assertThat(program.get("/actuator/gossip")).contains("members");
        }
    }
}
