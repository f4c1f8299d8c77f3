package io.gossipdiscovery.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Compares the released jars with their software bills of materials. */
@ExtendWith(Release.Shared.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("publishing")
class SbomIT {
    private final Release release;

    private record Sbom(List<Component> components) {}

    private record Component(String name, String version, String scope, String purl) {}

    private record NpmPackage(Map<String, String> dependencies) {}

    SbomIT(Release release) {
        this.release = release;
    }

    @Test
    void theCommandLineContainsExactlyWhatItsSbomRequires() throws IOException {
        assertThat(required("cli"))
                .containsExactlyInAnyOrderElementsOf(contained("cli"))
                .extracting(Component::name)
                .contains("dnsjava", "gson", "picocli", "netty-common", "jctools-core");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring-boot-starter", "spring-boot3-starter"})
    void aStarterRequiresTheScriptLibrariesThatGitHubWatches(String module) throws IOException {
        Map<String, String> watched = parse(
                        Workspace.ROOT.resolve(".github/cluster-page/package.json"), NpmPackage.class)
                .dependencies();
        List<String> required = required(module).stream().map(Component::purl).toList();

        assertThat(watched)
                .containsOnlyKeys("htm", "preact")
                .allSatisfy((name, version) -> assertThat(required).contains("pkg:npm/" + name + "@" + version));
    }

    private List<Component> required(String module) throws IOException {
        return parse(file(module, "-cyclonedx.json"), Sbom.class).components().stream()
                .filter(it -> it.scope().equals("required"))
                .toList();
    }

    /** Returns the libraries that a scanner finds in the jar by their Maven metadata. */
    private List<Component> contained(String module) throws IOException {
        Path jar = file(module, ".jar");
        List<Component> libraries = new ArrayList<>();
        for (String entry : ReleaseIT.entries(jar)) {
            if (entry.endsWith("/pom.properties") && !entry.contains("/gossip-discovery-" + module + "/")) {
                Properties pom = new Properties();
                pom.load(new StringReader(ReleaseIT.read(jar, entry)));
                String name = pom.getProperty("artifactId");
                String version = pom.getProperty("version");
                String purl = "pkg:maven/%s/%s@%s?type=jar".formatted(pom.get("groupId"), name, version);
                libraries.add(new Component(name, version, "required", purl));
            }
        }
        return libraries;
    }

    private Path file(String module, String ending) {
        String artifact = "gossip-discovery-" + module;
        return release.repository.resolve(
                Path.of("io/gossipdiscovery", artifact, Release.VERSION, artifact + "-" + Release.VERSION + ending));
    }

    private static <T> T parse(Path json, Class<T> type) throws IOException {
        return new JsonMapper().readValue(Files.readString(json), type);
    }
}
