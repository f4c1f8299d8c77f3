package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Spring Boot Devtools restarts an application within its process. Another node watches. */
@Tag("slow")
@Tag("integration")
@Tag("boot3-release")
class DevtoolsTest {
    private static final int RESTARTS = 3;

    /** On a busy machine, a process needs long to start. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Applications applications = new Applications();
    private final Set<NodeId> left = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> died = ConcurrentHashMap.newKeySet();
    private GossipNode watcher;
    private Process process;

    @BeforeEach
    void start() {
        watcher = applications.start("watcher", ShopApplication.class).getBean(GossipNode.class);
        GossipDiscovery node = watcher.discovery();
        node.watch(node::members, this::recordStatuses, Runnable::run);
    }

    @AfterEach
    void end() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        applications.close();
    }

    @Test
    void aRestartedApplicationLeavesTheClusterAndItsMemoryIsFreed() throws Exception {
        checkRestarts(Applications.WITHOUT_CALLS);
    }

    @Test
    @Tag("release")
    void theSameHoldsWithTheModuleForCalls() throws Exception {
        checkRestarts(Applications.CALLS);
    }

    private void checkRestarts(String module) throws Exception {
        process = startInDevelopment(module);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        CatalogEntry previous = awaitInstanceAfter(null);
        DocumentContext state = state(previous);
        assertThat(state.<Boolean>read("$.sharesLoader")).isFalse();
        // The Devtools of Spring Boot 3 take no default values from libraries.
        assertThat(state.<String>read("$.drain")).isEqualTo(BootLine.IS_BOOT_3 ? "" : "300ms");

        for (int restart = 1; restart <= RESTARTS; restart++) {
            Http.get(port(previous), "/restart");
            CatalogEntry current = awaitInstanceAfter(previous.node());

            assertThat(state(current).<Integer>read("$.starts")).isEqualTo(restart + 1);
            previous = current;
        }

        assertThat(died).isEmpty();
        assertThat(left).hasSize(RESTARTS);
        CatalogEntry last = previous;
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(state(last).<List<String>>read("$.leaked")).isEmpty());
        await().atMost(LIMIT).until(() -> isSecondStartFreed(state(last)));
    }

    private void recordStatuses(List<Member> members) {
        for (Member member : members) {
            if (member.status() == MemberStatus.LEFT) {
                left.add(member.id());
            } else if (member.status() == MemberStatus.DEAD) {
                died.add(member.id());
            }
        }
    }

    private CatalogEntry awaitInstanceAfter(@Nullable NodeId previous) {
        return await().atMost(LIMIT)
                .until(
                        () -> watcher.discovery().select("shop").entries().stream()
                                .filter(shop -> !shop.node().equals(previous))
                                .toList(),
                        shops -> !shops.isEmpty())
                .get(0);
    }

    /**
     * Spring Boot keeps the class loader of the first start in memory. Later ones must be freed.
     */
    private static boolean isSecondStartFreed(DocumentContext state) {
        return state.read("$.freed[1]");
    }

    private static DocumentContext state(CatalogEntry shop) throws IOException, InterruptedException {
        return JsonPath.parse(Http.get(port(shop), "/state").body());
    }

    private static String port(CatalogEntry shop) {
        return String.valueOf(shop.instance().port());
    }

    private Process startInDevelopment(String module) throws IOException {
        Path output = Files.createDirectories(Path.of("target", "devtools")).resolve("shop.log");
        File file = output.toFile();
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Duser.home=" + System.getProperty("user.home"),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:SoftRefLRUPolicyMSPerMB=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RestartingApplication.class.getName(),
                        "--" + module,
                        "--spring.application.name=shop",
                        "--spring.main.web-application-type=servlet",
                        "--spring.devtools.livereload.enabled=false",
                        "--server.port=0",
                        "--eureka.client.enabled=false",
                        "--spring.cloud.gateway.server.webflux.enabled=false",
                        "--gossip.discovery.cluster=" + watcher.cluster(),
                        "--gossip.discovery.bind.port=0",
                        "--gossip.discovery.seeds=" + watcher.discovery().self().address())
                .redirectErrorStream(true)
                .redirectOutput(file)
                .start();
    }
}
