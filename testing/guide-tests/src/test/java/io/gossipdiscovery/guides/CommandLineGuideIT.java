package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.Build;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class CommandLineGuideIT extends GuideWalkthrough {
    /**
     * Creates a Maven repository in which this build is the latest release. All other groups are
     * shared.
     */
    private static final String REPOSITORY = """
            shared="%s" version="%s" jar="%s"
            folder=repository/io/gossipdiscovery/gossip-discovery-cli/$version
            mkdir -p $folder
            cp "$jar" $folder/gossip-discovery-cli-$version.jar
            find "$shared" -mindepth 1 -maxdepth 1 ! -name io -exec ln -s {} repository \\;
            export MAVEN_OPTS="-Dmaven.repo.local=repository -XX:TieredStopAtLevel=1"
            """;

    CommandLineGuideIT() {
        super("mvn");
    }

    /** Runs outside the namespaces, because Maven may have to download its plugin. */
    @Test
    void theCommandCanBeInstalled() throws IOException {
        String changelog = Files.readString(Path.of("../../CHANGELOG.md"));
        String release = changelog.replaceFirst("(?s).*?\n## (\\d\\S+).*", "$1");
        String script = "cd; mkdir .mvn\n"
                + REPOSITORY.formatted(Build.property("settings.localRepository"), release, Network.GOSSIP_JAR)
                + guide.block("dependency:copy").text();

        ChildProcess.Result result = ChildProcess.run(
                "", List.of("env", "HOME=" + network.directory(), "bash", "-e", "-O", "expand_aliases", "-c", script));

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains(Build.property("project.version"));
    }

    @Test
    void theCommandsShowALocalCluster() {
        Machine laptop = on("10.0.0.1");
        startService(laptop, "shop", 8080);
        Server orders = startService(laptop, "orders", 8081);

        laptop.check(guide.block("gossip services"));
        laptop.check(guide.block("gossip reach"));

        orders.kill();
        laptop.checkOutput(guide.block("explain orders"));
        laptop.checkOutput(guide.block("explain 127"));
        assertThat(laptop.attempt("gossip services").exitCode()).isOne();
    }

    @Test
    void aReadOnlyKeyShowsARemoteCluster() {
        on("10.0.0.8").run(CREATE_KEY + "; gossip read-only-key --key-file cluster.key > read-only.key");
        on("10.0.0.8").start("gossip agent --cluster shop --bind 10.0.0.8 --key-file cluster.key");

        eventually(() ->
                assertThat(on("10.0.0.1").run(guide.block("read-only.key"))).contains("10.0.0.8:7946"));
    }

    private static Server startService(Machine machine, String name, int port) {
        return machine.startApplication(
                        name, Set.of(STARTER), "spring.application.version: '1.5'", "server.port: " + port)
                .awaitOutput("Started Application");
    }
}
