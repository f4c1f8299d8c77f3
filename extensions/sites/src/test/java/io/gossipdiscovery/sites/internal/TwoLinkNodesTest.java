package io.gossipdiscovery.sites.internal;

import static io.gossipdiscovery.bridge.internal.runtime.Nodes.await;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.awaitIds;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.ids;
import static io.gossipdiscovery.bridge.internal.runtime.Nodes.instances;
import static io.gossipdiscovery.sites.internal.Sites.awaitMore;
import static io.gossipdiscovery.sites.internal.Sites.instance;
import static io.gossipdiscovery.sites.internal.Sites.register;
import static io.gossipdiscovery.sites.internal.Sites.site;
import static io.gossipdiscovery.sites.internal.Sites.url;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.bridge.internal.runtime.Nodes;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each link node of eu polls an exporter of its own, so a test can make these disagree. */
@Tag("slow")
class TwoLinkNodesTest {
    private static final String ORDERS = "orders--us";

    private Sites sites;
    private RunningNode caller;
    private End one;
    private End two;

    private record End(RunningNode exporter, RunningNode node, LinkNode links) {}

    @BeforeEach
    void start(@TempDir Path folder) {
        sites = new Sites(folder);
        Nodes eu = sites.cluster();
        caller = eu.start();
        one = end(eu);
        two = end(eu);
        await().until(() -> site(caller, "us").map(Site::workingLinks).orElse(0) == 2);
    }

    private End end(Nodes eu) {
        RunningNode exporter = sites.node();
        register(exporter, instance("orders", 1), instance("orders", 2));
        RunningNode node = eu.start();
        return new End(exporter, node, sites.importOrders(node, url(sites.exportOrders(exporter))));
    }

    @AfterEach
    void stop() {
        sites.close();
    }

    @Test
    void eitherNodeCanBeKilled() {
        Set<Integer> sizes = ConcurrentHashMap.newKeySet();
        caller.watch(catalog -> sizes.add(catalog.all(ORDERS).size()));
        assertThat(one.node.externalInstances().all())
                .hasSize(2)
                .isEqualTo(two.node.externalInstances().all());

        one.node.close();
        await().until(() -> site(caller, "us").orElseThrow().workingLinks() == 1);
        await().until(() -> !sizes.isEmpty());

        assertThat(sizes).containsExactly(2);
        assertThat(caller.select(ORDERS).isLastResort()).isFalse();
        two.exporter.externalInstances().deregister(instance("orders", 2).key());
        awaitIds(caller, ORDERS, "orders-1");
    }

    @Test
    void linkNodesWithDifferentSettingsSaySo() {
        two.links.close();
        LinkText other = sites.link("us", url(sites.exportOrders(two.exporter))).withFailover(List.of("orders"));

        sites.start(two.node, SiteText.of("eu").withLink(other));

        Sites.awaitProblem(caller, "us", "the link nodes differ in import or failover: orders");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theCatalogComesToRestIfExportersDisagree() {
        one.exporter.externalInstances().deregister(instance("orders", 2).key());
        register(one.exporter, instance("orders", 1).withVersion("one"), instance("orders", 3));
        // The first node has deregistered orders-2. The second one still gets it, and registers it
        // again.
        await().until(() -> Sites.count(two.links, "imports.repaired") > 0);
        awaitIds(caller, ORDERS, "orders-1", "orders-2", "orders-3");
        await().until(() -> instances(caller, ORDERS).get(0).version().equals("one"));

        await().pollInSameThread().until(() -> {
            var before = caller.catalog().all(ORDERS);
            awaitMore(two.links, "polls.answered", 3);
            return before.equals(caller.catalog().all(ORDERS));
        });
        assertThat(ids(caller, ORDERS)).hasSize(3);

        one.links.close();

        Instance.Remote fromUs = new Instance.Remote("us", true, false, 0);
        List<Instance> ofTwo = List.of(
                instance("orders", 1).withRemote(fromUs), instance("orders", 2).withRemote(fromUs));
        await().until(() -> instances(caller, ORDERS), ofTwo::equals);
    }
}
