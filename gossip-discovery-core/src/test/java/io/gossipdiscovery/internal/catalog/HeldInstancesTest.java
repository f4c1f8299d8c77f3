package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Nodes;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.internal.transport.Await;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Held instances on real nodes. */
class HeldInstancesTest {
    private static final Instance DB =
            Instance.of("db", "db-1", "127.0.0.9", 5432)
                    .withMetadata(Map.of(Instance.PROBE, "false"));

    @RegisterExtension final Nodes nodes = new Nodes();

    private final RunningNode holder = start(config());
    private final RunningNode other = start(withHolderAsSeed());

    @Test
    void anInstanceOutlivesItsHolderAndIsNotDrainedWithIt() {
        holder.held().hold(DB, Holding.ELSEWHERE);
        awaitListed(other, "db", "db-1");

        holder.drain(Duration.ofSeconds(30)).join();
        holder.leave(Duration.ofSeconds(30)).join();

        Await.until(
                "it is an orphan",
                () -> other.catalog().all("db").stream().anyMatch(entry -> !entry.isAnnounced()));
        assertThat(other.route("db").instances()).containsExactly(DB);
        assertThat(other.diagnostics().endedInstances()).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> holder.held().hold(DB, Holding.BESIDE));
    }

    @Test
    void otherNodesLearnALink() {
        SiteLink link = Sites.link("us", SiteLink.State.LINKED);
        holder.held().announce(link);
        Await.until("the site is known", () -> !other.catalog().sites().isEmpty());
        assertThat(other.catalog().sites().get(0).links())
                .containsExactly(new Site.Link(holder.self(), true, link));
        assertThat(holder.held().all()).isEmpty();
    }

    @Test
    void aKeyInUpperCaseWithdrawsTheInstanceAndLaterChangesStillSpread() {
        holder.held().hold(DB.withService("DB"), Holding.ELSEWHERE);
        awaitListed(other, "db", "db-1");

        holder.held().withdraw(new Instance.Key("DB", "db-1"));
        awaitListed(other, "db");

        holder.register(DB.withService("cart"));
        awaitListed(other, "cart", "db-1");
    }

    @Test
    void aNodeRefusesAnInstanceThatAllOthersWouldDrop() {
        Instance cloudMetadata = DB.withHost("169.254.169.254");
        Instance imported = DB.withRemote(new Instance.Remote("us", true, false, 0));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> holder.held().hold(cloudMetadata, Holding.ELSEWHERE))
                .withMessageContaining("link-local");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> holder.register(cloudMetadata))
                .withMessageContaining("link-local");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> holder.register(imported))
                .withMessageContaining("another site");
        assertThat(holder.held().all()).isEmpty();
        assertThat(holder.registered()).isEmpty();
    }

    @Test
    void anotherNodeWithdrawsAnInstanceAndItsHolderDropsIt() {
        holder.held().hold(DB, Holding.ELSEWHERE);
        awaitListed(other, "db", "db-1");

        other.held().withdraw(DB.key());

        Await.until("the holder has dropped it", () -> holder.held().all().isEmpty());
        awaitListed(holder, "db");
        Await.until("the end is recorded", () -> !holder.diagnostics().endedInstances().isEmpty());
        assertThat(holder.diagnostics().endedInstances())
                .extracting(EndedInstance::instance)
                .containsExactly(DB);

        holder.held().hold(DB, Holding.ELSEWHERE);

        awaitListed(other, "db", "db-1");
        Await.until("it runs again", () -> holder.diagnostics().endedInstances().isEmpty());
    }

    @Test
    void aNewNodeAndAReaderGetAllThatANodeCanHold() throws IOException {
        for (int i = 0; i < 2048; i++) {
            holder.held()
                    .hold(
                            DB.withId("db-" + i).withMetadata(Map.of("k", "v".repeat(180))),
                            Holding.ELSEWHERE);
        }
        awaitAllKnown(holder, other);
        RunningNode late = start(withHolderAsSeed());

        Await.until("it has all", () -> late.catalog().all("db").size() == 2048);
        assertThat(new NodeClient(withHolderAsSeed()).catalog().all("db")).hasSize(2048);
    }

    private RunningNode start(NodeConfig config) {
        return nodes.add(RunningNode.start(config));
    }

    private NodeConfig withHolderAsSeed() {
        return config().seeds(holder.self().address().toString());
    }

    private static NodeConfig config() {
        return NodeConfig.local().cluster("held").bind("127.0.0.1", 0);
    }
}
