package io.gossipdiscovery.sites.internal;

import static io.gossipdiscovery.bridge.internal.runtime.Nodes.await;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.awaitIds;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.ids;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.instances;
import static io.gossipdiscovery.sites.internal.Sites.awaitMore;
import static io.gossipdiscovery.sites.internal.Sites.awaitProblem;
import static io.gossipdiscovery.sites.internal.Sites.awaitState;
import static io.gossipdiscovery.sites.internal.Sites.count;
import static io.gossipdiscovery.sites.internal.Sites.instance;
import static io.gossipdiscovery.sites.internal.Sites.register;
import static io.gossipdiscovery.sites.internal.Sites.url;
import static io.gossipdiscovery.sites.internal.Sites.us;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.bridge.internal.readiness.ReadinessTracker;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.SiteLink.State;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.LinkCipher;
import io.gossipdiscovery.sites.internal.link.LinkKeys;
import io.gossipdiscovery.sites.internal.link.PollRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("slow")
class LinksTest {
    private Sites sites;
    private RunningNode eu;
    private RunningNode us;

    @BeforeEach
    void startNodes(@TempDir Path folder) {
        sites = new Sites(folder);
        eu = sites.node();
        us = sites.node();
        register(us, instance("orders", 1));
    }

    @AfterEach
    void stop() {
        sites.close();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void afterTheLastLinkNodeHasStoppedCallsStayWithTheSiteThatWorked() {
        List<String> orders = List.of("orders");
        RunningNode ap = sites.node();
        register(ap, instance("orders", 2));
        Path apKey = sites.file(Sites.newKey());
        LinkNode ofAp = sites.start(
                ap,
                SiteText.of("ap")
                        .withListen("0")
                        .withLink(LinkText.of("eu", apKey).withExport(orders)));
        LinkNode ofUs = sites.exportOrders(us);
        LinkNode ofEu = sites.start(
                eu,
                SiteText.of("eu")
                        .withLink(sites.link("us", url(ofUs)).withFailover(orders))
                        .withLink(LinkText.of("ap", apKey)
                                .withUrls(List.of(url(ofAp)))
                                .withFailover(orders)));
        awaitState(eu, "us", State.LINKED);
        ofUs.close();
        awaitState(eu, "us", State.DISCONNECTED);
        awaitState(eu, "ap", State.LINKED);

        ofEu.close();

        awaitState(eu, "ap", State.DISCONNECTED);
        assertThat(eu.select("orders").instances()).extracting(Instance::name).containsExactly("orders--ap/orders-2");
    }

    @Test
    void bothSitesFollowTheWeightFileAndTheWeightOutlivesTheLink() throws IOException {
        Path file = sites.file("0");
        SiteText drained =
                Sites.us(sites.link("eu").withExport(List.of("orders"))).withWeightFile(file);
        LinkNode exporter = sites.start(us, drained);
        sites.importOrders(eu, url(exporter));
        awaitIds(eu, "orders--us", "orders-1");
        assertThat(eu.catalog().weightOf("us")).isZero();

        Files.writeString(file, "25 %\n");
        await().until(() -> eu.catalog().weightOf("us") == 25 && us.catalog().weightOf("us") == 25);

        exporter.close();
        awaitState(eu, "us", State.DISCONNECTED);
        assertThat(eu.catalog().weightOf("us")).isEqualTo(25);
        assertThat(eu.catalog().weightOf("eu")).isEqualTo(100);

        Files.writeString(file, "101");
        assertThatThrownBy(() -> sites.start(us, drained)).hasMessageContainingAll("weight-file", "0 to 100");
    }

    @Test
    void importsFollowTheOtherSiteAndOutliveTheLink() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        LinkNode exporter = sites.exportOrders(us);
        int port = url(exporter).getPort();
        LinkNode importer = sites.importOrders(eu, URI.create("http://localhost:" + port + "/a/path"));
        awaitState(eu, "us", State.LINKED);
        assertThat(ids(eu, "orders--us")).containsExactly("orders-1");
        awaitState(us, "eu", State.EXPORT_ONLY);

        register(us, instance("orders", 2).withStatus(InstanceStatus.DRAINING), instance("orders", 3));
        awaitIds(eu, "orders--us", "orders-1", "orders-3");
        us.externalInstances().deregister(instance("orders", 1).key());
        us.externalInstances().deregister(instance("orders", 3).key());
        awaitIds(eu, "orders--us", "orders-2");
        assertThat(instances(eu, "orders--us").get(0).status()).isEqualTo(InstanceStatus.DRAINING);

        importer.close();
        exporter.close();
        awaitProblem(eu, "us", "link node has stopped");
        assertThat(eu.catalog().sites().get(0).state()).isEqualTo(State.DISCONNECTED);
        assertThat(ids(eu, "orders--us")).containsExactly("orders-2");
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .filter(it -> !before.contains(it))
                .noneMatch(it -> it.getName().startsWith("gossip-links")));
    }

    @Test
    void onlyServicesThatBothSitesNameAreImported() {
        register(us, instance("Stock", 2), instance("secret", 3), instance("unwanted", 4));
        LinkNode exporter = sites.start(us, us(sites.link("eu").withExport(List.of("orders", "stock", "unwanted"))));
        LinkText link = sites.link("us", url(exporter))
                .withImport(List.of("STOCK", "secret"))
                .withFailover(List.of("orders", "stock"));
        sites.start(eu, SiteText.of("eu").withLink(link));

        awaitProblem(eu, "us", "us does not export secret");
        assertThat(eu.catalog().sites().get(0).services()).containsExactly("orders--us", "Stock--us");
        assertThat(eu.catalog().services()).containsExactly("orders", "Stock", "Stock--us");
        assertThat(eu.select("orders").instances()).map(Instance::name).containsExactly("orders--us/orders-1");
    }

    @Test
    void importsAreNotPassedOn() {
        var middle = sites.cluster();
        RunningNode importing = middle.start();
        RunningNode exporting = middle.start();
        List<String> orders = List.of("orders");
        LinkText toUs = sites.link("us", url(sites.exportOrders(us))).withFailover(orders);
        sites.start(importing, SiteText.of("eu").withLink(toUs));
        awaitIds(exporting, "orders--us", "orders-1");

        List<String> both = List.of("orders", "orders--us");
        LinkText toAp = sites.link("ap").withExport(both);
        LinkNode exporter =
                sites.start(exporting, SiteText.of("eu").withListen("0").withLink(toAp));
        RunningNode ap = sites.node();
        sites.start(
                ap, SiteText.of("ap").withLink(sites.link("eu", url(exporter)).withImport(both)));

        awaitProblem(ap, "eu", "eu does not export orders--us");
        assertThat(ap.externalInstances().all()).isEmpty();
    }

    @Test
    void anIngressStandsForAllInstancesAndHidesTheirAddresses() {
        Map<String, String> metadata =
                Map.of("team", "a", "gRPC_port", "9090", "scheme", "http", "docs", "http://192.0.2.1/");
        register(
                us,
                instance("orders", 1).withVersion("2").withMetadata(metadata),
                instance("orders", 2).withVersion("2").withMetadata(metadata));
        SiteText config = us(sites.link("eu").withExport(List.of("orders")));
        sites.importOrders(eu, url(sites.start(us, config.withAddress("https://{service}.us.test"))));

        awaitIds(eu, "orders--us", "ingress");
        assertThat(instances(eu, "orders--us"))
                .containsExactly(Instance.of("orders", "ingress", "orders.us.test", 443)
                        .withRemote(new Instance.Remote("us", true, false, 2))
                        .withSecure(true)
                        .withVersion("2")
                        .withMetadata(Map.of("team", "a", "gRPC_port", "443")));

        us.externalInstances().deregister(instance("orders", 1).key());
        us.externalInstances().deregister(instance("orders", 2).key());
        awaitIds(eu, "orders--us");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anImportWithTheAddressOfALocalInstanceIsLeftOut() {
        register(us, instance("orders", 2));
        sites.importOrders(eu, url(sites.exportOrders(us)));
        awaitIds(eu, "orders--us", "orders-1", "orders-2");

        eu.register(instance("payments", 1));

        awaitProblem(eu, "us", "us has addresses that this site uses too (set --site-address there): orders");
        assertThat(ids(eu, "orders--us")).containsExactly("orders-2");
    }

    @Test
    void anAddressThatRefusesOrIsSilentIsSkipped() throws Exception {
        ServerSocket silent = sites.closing(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        LinkNode first = sites.exportOrders(us);
        RunningNode other = sites.node();
        register(other, instance("orders", 1));
        LinkNode second = sites.exportOrders(other);
        sites.importOrders(eu, url(first), URI.create("http://127.0.0.1:" + silent.getLocalPort()), url(second));
        awaitIds(eu, "orders--us", "orders-1");

        first.close();
        awaitMore(second, "requests.answered", 1);
        register(other, instance("orders", 2));

        awaitIds(eu, "orders--us", "orders-1", "orders-2");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anExporterThatFindsNoMemberRemovesNothing() {
        LinkNode first = sites.exportOrders(us);
        NodeConfig config = NodeConfig.local().cluster("lonely").bind("127.0.0.1", 0);
        RunningNode lonely = sites.closing(RunningNode.start(config.seeds("127.0.0.1:1")));
        LinkNode withoutCluster = sites.exportOrders(lonely);
        LinkNode importer = sites.importOrders(eu, url(first), url(withoutCluster));
        awaitIds(eu, "orders--us", "orders-1");

        first.close();

        awaitProblem(
                eu,
                "us",
                "the link node of us has not found the applications of its cluster yet, or is cut off from them");
        assertThat(ids(eu, "orders--us")).containsExactly("orders-1");
        assertThat(count(withoutCluster, "requests.answered")).isZero();
        assertThat(count(importer, "polls.failed")).isPositive();

        register(lonely, instance("orders", 1)); // on loopback, it is now a site of its own
        awaitState(eu, "us", State.LINKED);
    }

    @Test
    void aRestartedSeedWaitsForItsMembersBeforeItRemovesImports() throws IOException {
        RunningNode seed = sites.node();
        LinkCipher cipher = new LinkKeys(
                        "eu",
                        SiteText.of("eu")
                                .withLink(sites.link("us"))
                                .parse()
                                .links()
                                .get(0))
                .ciphers()
                .ownPolls();
        InstanceBatches imported = InstanceBatches.of(List.of(new InstanceBatches.Entry(instance("orders", 1))));
        long startNanos = System.nanoTime();
        URI url = url(sites.exportOrders(seed));
        List<Integer> statuses = new ArrayList<>();

        for (InstanceBatches has : List.of(imported, InstanceBatches.EMPTY)) {
            PollRequest poll = new PollRequest(
                    "eu", "us", statuses.size(), 1, false, List.of("orders"), has.hash(), has.shortHashes());
            statuses.add(Proxy.post(url, cipher.encrypt(poll.write())).status());
        }

        assumeTrue(System.nanoTime() - startNanos < ReadinessTracker.REUNION_NANOS, "the seed is still new");
        assertThat(statuses).containsExactly(503, 200);
    }

    @Test
    void aServiceThatDoesNotFitIsLeftOutAsAWhole() {
        register(us, many("large", 1500));
        register(us, many("last", 500));
        for (Instance it : many("local", 100)) {
            eu.externalInstances().register(it.withHost("192.0.2.2"), ExternalState.ELSEWHERE);
        }
        List<String> all = List.of("large", "last", "orders");
        LinkNode exporter = sites.start(us, us(sites.link("eu").withExport(all)));
        sites.start(
                eu, SiteText.of("eu").withLink(sites.link("us", url(exporter)).withImport(all)));

        awaitProblem(eu, "us", "the link node has no room for last");
        assertThat(ids(eu, "large--us")).hasSize(1500);
        assertThat(ids(eu, "last--us")).isEmpty();
        assertThat(ids(eu, "orders--us")).hasSize(1);
    }

    private static Instance[] many(String service, int count) {
        return IntStream.range(0, count).mapToObj(i -> instance(service, i)).toArray(Instance[]::new);
    }
}
