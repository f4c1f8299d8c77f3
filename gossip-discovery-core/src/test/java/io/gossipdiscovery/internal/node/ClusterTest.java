package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.awaitStatus;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static io.gossipdiscovery.internal.node.Nodes.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.report.history.Explanation;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Several nodes over real sockets. */
class ClusterTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void nodesFindEachOtherAndTheirServices() {
        Node one = nodes.start();
        one.register(instance("cart", "1"));
        Node two = nodes.start(one);
        Node three = nodes.start(one);
        two.joined().join();
        two.register(instance("cart", "2"));
        three.register(instance("stock", "3"));
        awaitAllKnown(one, two, three);
        for (Node node : List.of(one, two, three)) {
            awaitListed(node, "cart", "1", "2");
            awaitListed(node, "stock", "3");
            assertThat(node.members().get(0).id()).as("itself first").isEqualTo(node.self());
        }
    }

    @Test
    void changesOfAnInstanceArriveEverywhere() {
        Node one = nodes.start();
        Node two = nodes.start(one);
        Instance cart = instance("cart", "1");
        one.register(cart);
        awaitListed(two, "cart", "1");
        one.register(cart.withStatus(InstanceStatus.DRAINING));
        await("draining").until(() -> two.catalog().all("cart").stream().allMatch(CatalogEntry::isDraining));
        awaitListed(two, "cart", "1");
        assertThat(one.deregister(cart)).isTrue();
        assertThat(one.deregister(cart)).isFalse();
        awaitListed(two, "cart");
        awaitListed(one, "cart");
    }

    @Test
    void metadataTooLargeForUdpIsSentByTcp() {
        Node one = nodes.start();
        Node two = nodes.start(one);
        Map<String, String> much = new TreeMap<>();
        for (int i = 0; i < 4; i++) {
            much.put("key" + i, "v".repeat(1000));
        }
        String[] ids = IntStream.range(0, 10).mapToObj(Integer::toString).toArray(String[]::new);
        for (String id : ids) {
            one.register(instance("cart", id).withMetadata(much));
        }
        awaitListed(two, "cart", ids);
        assertThat(two.diagnostics().counters().get("tcp.received")).isPositive();
    }

    @Test
    void aNodeThatLeavesIsRemovedFromTheCatalog() {
        Node one = nodes.start();
        Node two = nodes.start(one);
        two.register(instance("cart", "2"));
        awaitAllKnown(one, two);
        awaitListed(one, "cart", "2");
        two.leave(Duration.ofSeconds(30)).join();
        assertThat(two.isRunning()).isFalse();
        awaitStatus(one, two.self().address(), MemberStatus.LEFT);
        awaitListed(one, "cart");
    }

    @Test
    void aWatcherOfMembersGetsTheLatestMembers() {
        Node one = nodes.start();
        AtomicReference<List<Member>> latest = new AtomicReference<>();
        one.watch(one::members, latest::set, task -> new Thread(task).start());
        Node two = nodes.start(one);
        Node three = nodes.start(one);
        awaitAllKnown(one, two, three);
        three.leave(Duration.ofSeconds(30)).join();
        awaitStatus(one, three.self().address(), MemberStatus.LEFT);
        await("the watcher has it").until(() -> one.members().equals(latest.get()));
    }

    @Test
    void aNodeThatStopsWithoutLeavingIsDeclaredDead() {
        Node one = nodes.start();
        Node two = nodes.start(one);
        Node three = nodes.start(one);
        two.register(instance("cart", "2"));
        awaitAllKnown(one, two, three);
        awaitListed(one, "cart", "2");
        two.close();
        awaitStatus(one, two.self().address(), MemberStatus.DEAD);
        awaitStatus(three, two.self().address(), MemberStatus.DEAD);
        awaitListed(one, "cart");
        Explanation why = one.history().explain(two.self().address());
        assertThat(why.steps())
                .extracting(Explanation.Step::kind)
                .contains(Explanation.Kind.SUSPECTED, Explanation.Kind.DECLARED_DEAD);
        assertThat(why.member().orElseThrow())
                .returns(two.self(), Member::id)
                .returns(MemberStatus.DEAD, Member::status);
        assertThat(one.history().explain(three.self().address()).steps()).isEmpty();
    }

    @Test
    void aRestartAtTheSamePortHasAHigherGeneration() {
        Node one = nodes.start();
        Node two = nodes.start(one);
        two.register(instance("cart", "before"));
        awaitListed(one, "cart", "before");
        NodeId before = two.self();
        two.close();
        Node again = nodes.startWith(
                config -> config.bind("127.0.0.1", before.address().port())
                        .seeds(one.self().address().toString()));
        again.register(instance("cart", "after"));
        awaitListed(one, "cart", "after");
        await("the members follow the catalog")
                .until(() -> one.members().stream().noneMatch(it -> it.id().equals(before)));
        assertThat(again.self().address()).isEqualTo(before.address());
        assertThat(again.self().generation()).isGreaterThan(before.generation());
        assertThat(member(one, before.address()).orElseThrow().id()).isEqualTo(again.self());
        assertThat(one.members()).hasSize(2);
    }

    @Test
    void nodesOfAnotherClusterAreIgnored() {
        Node one = nodes.start();
        Node other = nodes.startWith(
                config -> config.cluster("other").seeds(one.self().address().toString()));
        other.register(instance("cart", "other"));
        await("refused").until(() -> one.diagnostics().counters().get("rejected.cluster") >= 2);
        assertThat(one.members()).extracting(Member::id).containsExactly(one.self());
        assertThat(one.catalog().services()).isEmpty();
        assertThat(other.joined()).isNotDone();
    }

    @Test
    void seedsMayIncludeTheNodeItself() {
        Node one = nodes.start();
        Address own =
                new Address(one.self().address().high(), one.self().address().low(), 1);
        Node two = nodes.add(Node.start(
                one.config(), List.of(() -> List.of(one.self().address(), own.withPort(2))), Network.SOCKETS));
        awaitAllKnown(one, two);
    }

    @Test
    void manyNodesRunInOneJvm() {
        Node first = nodes.start();
        first.register(instance("cart", "0"));
        Node[] all = new Node[24];
        String[] ids = new String[all.length];
        all[0] = first;
        ids[0] = "0";
        for (int i = 1; i < all.length; i++) {
            ids[i] = "" + i;
            all[i] = nodes.start(first);
            all[i].register(instance("cart", ids[i]));
        }
        awaitAllKnown(all);
        for (Node node : all) {
            awaitListed(node, "cart", ids);
        }
    }

    @Test
    void afterAPauseANodeReadsPacketsBeforeItSuspectsOthers() {
        Stall stall = new Stall();
        Node one = nodes.start();
        Node two = nodes.start(one, stall);
        awaitAllKnown(one, two);
        stall.asked = true;
        awaitStatus(one, two.self().address(), MemberStatus.SUSPECT);
        assertThat(stall.accused).isEmpty();
        stall.over.countDown();
        awaitStatus(one, two.self().address(), MemberStatus.ALIVE);
        assertThat(stall.accused).isEmpty();
    }

    /** Pauses the event loop of a node at its next probe, and records which members it suspects. */
    private static final class Stall implements MemberListener {
        final CountDownLatch over = new CountDownLatch(1);
        final List<Member> accused = new CopyOnWriteArrayList<>();
        volatile boolean asked;

        @Override
        public void probeEnded(ProbeResult report) {
            if (asked) {
                try {
                    over.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void memberChanged(Member before, Member after) {
            if (after != null && after.status() == MemberStatus.SUSPECT) {
                accused.add(after);
            }
        }
    }
}
