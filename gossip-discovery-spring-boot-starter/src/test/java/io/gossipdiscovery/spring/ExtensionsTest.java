package io.gossipdiscovery.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the boundary between the starter and its extensions, by reading their sources. */
class ExtensionsTest {

    private static final Path STARTER = Path.of("../gossip-discovery-spring-boot-starter");
    private static final Path EXTENSIONS = Path.of("../extensions");

    @ParameterizedTest
    @ValueSource(strings = {"migration", "spring-boot-admin"})
    void anExtensionUsesOnlyTheApiAndTheExtensionPoints(String module) throws IOException {
        Path directory = EXTENSIONS.resolve(module);

        try (Stream<Path> files = Files.walk(directory.resolve("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.UTF_8)
                            .doesNotContain(
                                    "io.gossipdiscovery.spring.internal",
                                    "io.netty",
                                    "StackWalker",
                                    "getStackTrace",
                                    "etAccessible",
                                    "ReflectionUtils"));
        }
        assertThat(STARTER.resolve("pom.xml")).content().doesNotContain("gossip-discovery-" + module);
        // Otherwise, an application on Spring Boot 3 would get the starter for Spring Boot 4.
        assertThat(directory.resolve("pom.xml"))
                .content()
                .containsPattern("gossip-discovery-spring-boot-starter</artifactId>\\s*<optional>true");
    }

    @Test
    void theCoreAndTheStarterDoNotDependOnTheModuleForCalls() {
        for (Path it :
                List.of(STARTER, Path.of("../gossip-discovery-core"), EXTENSIONS.resolve("spring-boot3-starter"))) {
            assertThat(it.resolve("pom.xml")).content().doesNotContain("gossip-discovery-calls");
        }
        assertThat(EXTENSIONS.resolve("calls/pom.xml"))
                .content()
                .containsPattern("gossip-discovery-spring-boot-starter</artifactId>\\s*<optional>true");
    }
}
