package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossipdiscovery.cli.internal.DefaultPort;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each command with an encrypted cluster of three nodes. Tests that change it use another one. */
class CommandsTest {
    private static final String KEY = EncryptionKey.generate();
    private static final TestCluster cluster = new TestCluster(KEY);

    @BeforeAll
    static void start() {
        cluster.start("cart", "1.4");
        cluster.start("stock", "1.4");
        cluster.start("stock", "1.5");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void membersAreListed() {
        Result members = cluster.run("members");
        assertThat(members.code()).isZero();
        assertThat(members.out().lines())
                .hasSize(4)
                .anyMatch(line -> line.matches(cluster.address(0) + " +alive +cart-1 .*"));
    }

    @Test
    void servicesAreListedAsJson() {
        Result services = cluster.run("services", "--json");
        assertThat(services.code()).isZero();
        assertThat(JsonParser.parseString(services.out()).getAsJsonArray())
                .extracting(it -> it.getAsJsonObject().get("instance").getAsString())
                .containsExactlyInAnyOrder("cart-1", "stock-2", "stock-3");
    }

    @Test
    void withoutTheModuleForCallsServicesAreOnlyOneTable() {
        assertThat(cluster.run("services").out().lines())
                .hasSize(4)
                .first()
                .asString()
                .matches("SERVICE +INSTANCE +ADDRESS +STATUS +VERSION +NODE +CALLED");
        assertThat(cluster.run("services", "--json").out()).doesNotContain("sampled", "lastMinute");
    }

    @ParameterizedTest
    @ValueSource(strings = {"calls", "calls stock", "calls --all", "calls --mermaid", "calls --json"})
    void withoutTheModuleCallsSaysWhatToAdd(String command) {
        Result calls = cluster.run(command.split(" "));
        assertThat(calls.out())
                .contains("add io.gossipdiscovery:gossip-discovery-calls")
                .hasLineCount(1);
        assertThat(calls.code()).isEqualTo(3);
    }

    @Test
    void anInstanceThatGetsNoCallsHasItsReason() {
        try (TestCluster other = new TestCluster(KEY)) {
            Node node = other.start("orders", "");
            Instance up = node.registered().get(0);
            node.register(up.withId("old").withStatus(InstanceStatus.DRAINING));
            TestCluster.await(() -> node.members().get(0).instances().size() == 2);
            assertThat(other.run("services").out()).containsPattern("old .* no: it is about to stop");

            node.deregister(up);
            TestCluster.await(() -> node.members().get(0).instances().size() == 1);
            assertThat(other.run("services").out()).containsPattern("old .* yes: there is no better one");
        }
    }

    @Test
    void aServiceWithoutInstancesIsANo() {
        assertThat(cluster.run("services", "stock").code()).isZero();
        Result unknown = cluster.run("services", "orders");
        assertThat(unknown.code()).isEqualTo(1);
        assertThat(unknown.out().lines()).containsExactly("No service is called orders.");
    }

    @Test
    void nodesThatAgreeHaveNoDifferences() {
        Result diff = cluster.run("diff", text(1), text(2));
        assertThat(diff.out()).contains("know the same");
        assertThat(diff.code()).isZero();
    }

    @Test
    void differencesAreListed() {
        try (TestCluster other = new TestCluster(KEY)) {
            other.start("orders", "");
            Result diff = cluster.run("diff", text(0), other.address(0).toString());
            assertThat(diff.code()).isEqualTo(1);
            assertThat(diff.out()).containsPattern("instance orders-1 at 127.0.0.1:8001 +unknown +up");
        }
    }

    @Test
    void equalSettingsNeedOneLine() {
        Result settings = cluster.run("settings");
        assertThat(settings.out()).startsWith("3 nodes have version").hasLineCount(1);
        assertThat(settings.code()).isZero();
    }

    @Test
    void aNodeWithOtherSettingsIsNamed() {
        try (TestCluster other = new TestCluster("")) {
            other.start("cart", "").addSetting("library", "1");
            other.start("cart", "").addSetting("library", "1");
            other.start("stock", "").addSetting("library", "2");
            Result settings = other.run("settings");
            assertThat(settings.code()).isEqualTo(1);
            assertThat(settings.out()).containsPattern("library +2 +1 +" + other.address(2));

            JsonObject json = JsonParser.parseString(
                            other.run("settings", "--json").out())
                    .getAsJsonObject();
            assertThat(json.getAsJsonArray("members")).hasSize(3);
            assertThat(json.getAsJsonArray("differences")).hasSize(1);
        }
    }

    @Test
    void aDeploymentWaitsUntilAllNodesKnowTheNewVersion() {
        try (TestCluster other = new TestCluster("")) {
            other.start("cart", "1.4");
            Result tooEarly = other.run("wait", "cart", "--version", "1.5", "--timeout", "0");
            assertThat(tooEarly.code()).isEqualTo(1);
            assertThat(tooEarly.out()).contains(other.address(0) + " knows 0 of 1 healthy instances");

            CompletableFuture<Result> waiting = CompletableFuture.supplyAsync(
                    () -> other.run("wait", "cart", "--version", "1.5", "--seen-by", "all"));
            other.start("cart", "1.5");
            assertThat(waiting.join().code()).isZero();
        }
    }

    @Test
    void aDeathIsExplained() {
        try (TestCluster other = new TestCluster("")) {
            Node first = other.start("cart", "");
            other.start("cart", "");
            Node killed = other.start("stock", "");
            Address address = killed.self().address();
            assertThat(other.run("explain", "stock-3").code()).isZero();

            killed.close();
            TestCluster.await(() ->
                    first.history().explain(address).member().orElseThrow().status() == MemberStatus.DEAD);
            Result explanation = other.run("explain", address.toString());
            assertThat(explanation.code()).isEqualTo(1);
            assertThat(explanation.out()).contains("is dead for", "connection refused");
        }
    }

    @Test
    void reachNeedsOneLineIfAllIsWell() {
        Result reach = cluster.run("reach");
        assertThat(reach.out()).startsWith("All packets between 3 nodes arrive").hasLineCount(1);
        assertThat(reach.code()).isZero();
    }

    @Test
    void reachFindsBlockedUdp() {
        try (TestCluster other = new TestCluster("")) {
            other.start("cart", "");
            Address blocked = other.start("cart", "").self().address();
            Address sender = other.startWithoutUdpTo(blocked, "cart").self().address();
            TestCluster.await(() -> other.run("reach").code() == 1);
            assertThat(other.run("reach").out().lines())
                    .contains("No UDP from " + sender + " to " + blocked)
                    .noneMatch(line -> line.startsWith("No TCP"));
        }
    }

    @Test
    void watchPrintsChanges() throws InterruptedException {
        try (TestCluster other = new TestCluster("")) {
            other.start("cart", "");
            StringWriter out = new StringWriter();
            Thread watch = new Thread(
                    () -> TestCluster.commandLine("", out, new StringWriter()).execute(other.withSeed("watch")));
            watch.start();
            TestCluster.await(() -> out.toString().contains("cluster: 1 nodes"));
            other.start("stock", "");
            TestCluster.await(() -> out.toString().contains("instance stock-2 at 127.0.0.1:8002: up"));
            watch.interrupt();
            watch.join();
        }
    }

    @Test
    void theFileForABugReportHasNoKey(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("debug.txt");
        assertThat(cluster.run("debug", "--file", file.toString()).code()).isZero();
        assertThat(Files.readString(file))
                .contains("== node " + text(2), "address=127.0.0.1", "security.has-key=true")
                .contains("All packets between 3 nodes arrive")
                .doesNotContain(KEY);
    }

    @Test
    void theKeyMayComeFromAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("key"), KEY);
        assertThat(cluster.runWithKey("", "members", "--key-file", file.toString())
                        .code())
                .isZero();
    }

    @Test
    void withoutAnAnswerOneLineSaysWhatToDo() {
        Result noKey = cluster.runWithKey("", "members");
        assertThat(noKey.code()).isEqualTo(3);
        assertThat(noKey.err()).contains(Gossip.KEY_VARIABLE, "--key-file").hasLineCount(1);

        Address unused = Address.parse("127.0.0.1:1"); // never assigned as a free port
        Result refused = cluster.run("members", "--seed", unused.toString());
        assertThat(refused.code()).isEqualTo(3);
        assertThat(refused.err())
                .startsWith("No node answers at " + unused + ": connection refused")
                .hasLineCount(1);
    }

    @Test
    void withoutACommandTheHelpIsPrinted() {
        StringWriter err = new StringWriter();
        assertThat(TestCluster.commandLine("", new StringWriter(), err).execute())
                .isEqualTo(2);
        assertThat(err.toString()).contains("Usage: gossip", "members", "Exit codes");
    }

    @Test
    void aMisspelledCommandOrOptionGetsASuggestion() {
        assertThat(cluster.run("membres").err()).contains("Did you mean members?");
        assertThat(cluster.run("members", "--jsno").err()).contains("Did you mean --json?");
    }

    @Test
    void aSeedMayHaveTheFormsOfTheStarter() {
        String seeds = "dns:127.0.0.1:" + cluster.address(0).port() + "," + text(1);
        assertThat(cluster.run("members", "--seed", seeds).code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.8, 10.0.0.8",
        "10.0.0.8:80, 10.0.0.8:80",
        "shop, shop",
        "dns:shop-gossip, shop-gossip:7946",
        "fd00::8, [fd00::8]",
        "[fd00::8], [fd00::8]",
        "[fd00::8]:80, [fd00::8]:80",
        "srv:_gossip._tcp.shop, srv:_gossip._tcp.shop",
        "file:seeds, file:seeds"
    })
    void onlyADnsSeedGetsTheFirstDefaultPort(String given, String seed) {
        assertThat(Seeds.parse(List.of(DefaultPort.seed(given)))
                        .answers()
                        .get(0)
                        .source())
                .isEqualTo(seed);
    }

    @Test
    void watchPrintsTheSecondsOfAFullMinute() {
        assertThat(WatchCommand.TIME.format(LocalTime.of(19, 10))).isEqualTo("19:10:00");
    }

    @Test
    void theReadOnlyKeyIsEnoughForEveryCommand(@TempDir Path folder) {
        String key = cluster.run("read-only-key").out();
        assertThat(key).startsWith("read-").hasLineCount(1).doesNotContain(KEY);
        for (String command : List.of("members", "services", "explain stock", "settings", "wait cart")) {
            assertThat(cluster.runWithKey(key, command.split(" ")).code())
                    .as(command)
                    .isZero();
        }
        Path file = folder.resolve("debug.txt");
        assertThat(cluster.runWithKey(key, "debug", "--file", file.toString()).code())
                .isZero();
        assertThat(file).content().contains("== node " + text(2)).doesNotContain(key.strip());
    }

    @Test
    void eachKeyOfARotationHasItsReadOnlyKey() {
        String keys =
                cluster.runWithKey(EncryptionKey.generate(), "read-only-key").out();
        assertThat(cluster.runWithKey(keys, "members").code()).isEqualTo(3);

        keys += cluster.runWithKey(KEY + ",plain", "read-only-key").out();
        assertThat(keys).hasLineCount(2);
        assertThat(cluster.runWithKey(keys, "members").code()).isZero();
    }

    @Test
    void theReadOnlyKeyNeedsAKey(@TempDir Path home) {
        String before = System.setProperty("user.home", home.toString());
        Result none;
        try {
            none = cluster.runWithKey("", "read-only-key");
        } finally {
            System.setProperty("user.home", before);
        }
        assertThat(home).isEmptyDirectory();
        assertThat(none.code()).isEqualTo(2);
        assertThat(none.err()).contains(Gossip.KEY_VARIABLE);
    }

    @Test
    void wrongUsageIsExplained() {
        assertThat(cluster.run("diff", "a", "b").code()).isEqualTo(2);
        Result badKey = cluster.runWithKey("secret", "members");
        assertThat(badKey.code()).isEqualTo(2);
        assertThat(badKey.err()).contains(Gossip.KEY_VARIABLE).doesNotContain("secret");
    }

    private static String text(int node) {
        return cluster.address(node).toString();
    }
}
