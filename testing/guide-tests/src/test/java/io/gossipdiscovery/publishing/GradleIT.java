package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.processes.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Builds and starts a WebFlux application with the guide's Gradle build and the released artifacts. */
@ExtendWith(Release.Shared.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("gradle")
class GradleIT {
    private static final String BOOT = Build.property("spring-boot.version");
    private static final String CLOUD = Build.property("spring-cloud.version");

    /** The test module depends on the core directly, which once brought a second version of Netty. */
    private static final String APPLICATION = """
            dependencies {
                implementation 'org.springframework.boot:spring-boot-starter-webflux'
                implementation 'io.gossipdiscovery:gossip-discovery-test'
            }
            bootJar { archiveFileName = 'application.jar'; destinationDirectory = file('target') }
            """;

    static Stream<Arguments> lines() throws IOException {
        String boot3 = Build.property("boot3.spring-boot.version");
        String cloud3 = Build.property("boot3.spring-cloud.version");
        return Stream.of(
                arguments(BOOT, CLOUD, "spring-boot-starter", "enforcedPlatform", "4.2."),
                arguments(oldest("boot4"), oldest("cloud4"), "spring-boot-starter", "enforcedPlatform", "4.2."),
                arguments(boot3, cloud3, "spring-boot3-starter", "enforcedPlatform", "4.1."),
                arguments(boot3, cloud3, "spring-boot3-starter", "platform", "4.1."),
                arguments(oldest("boot3"), oldest("cloud3"), "spring-boot3-starter", "enforcedPlatform", "4.1."));
    }

    private static String oldest(String library) throws IOException {
        return Pattern.compile("(?m)^oldest_" + library + "=(.*)")
                .matcher(Files.readString(Workspace.ROOT.resolve(".ci/run")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @ParameterizedTest
    @MethodSource("lines")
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
                .replace("'" + BOOT + "'", "'" + boot + "'")
                .replace(CLOUD, cloud)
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
