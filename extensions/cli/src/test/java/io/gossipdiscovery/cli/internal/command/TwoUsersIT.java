package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs agents and commands without a configured key, as users who have different home directories. */
@Tag("slow")
class TwoUsersIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern STARTED = Pattern.compile("Node (\\S+) started");

    private final List<ChildProcess> agents = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        agents.forEach(ChildProcess::close);
    }

    @Test
    @Tag("release")
    void eachUserSeesOnlyTheirOwnServices() throws IOException {
        Path one = Files.createDirectory(folder.resolve("one"));
        Path two = Files.createDirectory(folder.resolve("two"));
        String first = address(agent(one, "orders", "127.0.0.1:1"));
        ChildProcess stranger = agent(two, "stock", first);
        String seeds = address(stranger) + "," + first;
        agent(one, "billing", seeds);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(services(one, seeds)).contains("orders", "billing"));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(stranger.output())
                        .contains("To share a cluster, set the same GOSSIP_DISCOVERY_SECURITY_KEY", "--no-encryption"));
        assertThat(services(one, seeds)).doesNotContain("stock");
        assertThat(services(two, seeds)).contains("stock").doesNotContain("orders", "billing");
    }

    @Test
    void withoutAHomeANodeAdmitsNobodyAndSaysSo() {
        ChildProcess homeless = agent(folder.resolve("absent"), "orders", "127.0.0.1:1");
        String seed = address(homeless);

        assertThat(homeless.output())
                .contains("uses a key of its own", "GOSSIP_DISCOVERY_SECURITY_KEY", "--no-encryption");
        assertThat(services(folder, seed)).doesNotContain("orders");
        assertThat(services(folder.resolve("absent"), seed)).doesNotContain("orders");
        assertThat(services(folder, seed + " --no-encryption")).doesNotContain("orders");
    }

    private ChildProcess agent(Path home, String service, String seeds) {
        String options =
                "agent --bind-port 0 --service %s=%d --no-probe --seed %s".formatted(service, agents.size() + 1, seeds);
        ChildProcess agent = ChildProcess.start(gossip(home, options), folder.resolve(service + ".log"));
        agents.add(agent);
        return agent;
    }

    private static String address(ChildProcess agent) {
        await().atMost(LIMIT).until(() -> STARTED.matcher(agent.output()).find());
        return STARTED.matcher(agent.output())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String services(Path home, String seeds) {
        return ChildProcess.run("", gossip(home, "services --seed " + seeds).redirectErrorStream(true))
                .output();
    }

    private static ProcessBuilder gossip(Path home, String options) {
        ProcessBuilder builder = ChildProcess.jvm(List.of("-Duser.home=" + home, "-jar", "target/gossip.jar"));
        builder.command().addAll(List.of(options.split(" ")));
        return builder;
    }
}
