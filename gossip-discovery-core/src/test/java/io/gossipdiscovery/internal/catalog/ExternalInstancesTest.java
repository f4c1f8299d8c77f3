package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.common.Waiting.await;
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
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** External instances on real nodes. */
class ExternalInstancesTest {
    private static final Instance DB =
            Instance.of("db", "db-1", "127.0.0.9", 5432).withMetadata(Map.of(Instance.PROBE, "false"));

    @RegisterExtension
    final Nodes nodes = new Nodes();

    private final RunningNode registrar = start(config());
    private final RunningNode other = start(withRegistrarAsSeed());

    @Test
    void anInstanceOutlivesItsRegistrarAndIsNotDrainedWithIt() {
        registrar.externalInstances().register(DB, ExternalState.ELSEWHERE);
        awaitListed(other, "db", "db-1");

        registrar.drain(Duration.ofSeconds(30)).join();
        registrar.leave(Duration.ofSeconds(30)).join();

        await("it is an orphan")
                .until(() -> other.catalog().all("db").stream().anyMatch(entry -> !entry.isRegistered()));
        assertThat(other.select("db").instances()).containsExactly(DB);
        assertThat(other.diagnostics().terminatedInstances()).isEmpty();
        assertThatIllegalStateException()
                .isThrownBy(() -> registrar.externalInstances().register(DB, ExternalState.BESIDE));
    }

    @Test
    void otherNodesLearnALink() {
        SiteLink link = Sites.link("us", SiteLink.State.LINKED);
        registrar.externalInstances().announce(link);
        await("the site is known").until(() -> !other.catalog().sites().isEmpty());
        assertThat(other.catalog().sites().get(0).links()).containsExactly(new Site.Link(registrar.self(), true, link));
        assertThat(registrar.externalInstances().all()).isEmpty();
    }

    @Test
    void aKeyInUpperCaseDeregistersTheInstanceAndLaterChangesStillSpread() {
        registrar.externalInstances().register(DB.withService("DB"), ExternalState.ELSEWHERE);
        awaitListed(other, "db", "db-1");

        registrar.externalInstances().deregister(new Instance.Key("DB", "db-1"));
        awaitListed(other, "db");

        registrar.register(DB.withService("cart"));
        awaitListed(other, "cart", "db-1");
    }

    @Test
    void aNodeRefusesAnInstanceThatAllOthersWouldDrop() {
        Instance cloudMetadata = DB.withHost("169.254.169.254");
        Instance imported = DB.withRemote(new Instance.Remote("us", true, false, 0));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> registrar.externalInstances().register(cloudMetadata, ExternalState.ELSEWHERE))
                .withMessageContaining("link-local");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> registrar.register(cloudMetadata))
                .withMessageContaining("link-local");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> registrar.register(imported))
                .withMessageContaining("another site");
        assertThat(registrar.externalInstances().all()).isEmpty();
        assertThat(registrar.registered()).isEmpty();
    }

    @Test
    void anotherNodeDeregistersAnInstanceAndItsRegistrarDropsIt() {
        registrar.externalInstances().register(DB, ExternalState.ELSEWHERE);
        awaitListed(other, "db", "db-1");

        other.externalInstances().deregister(DB.key());

        await("the registrar has dropped it")
                .until(() -> registrar.externalInstances().all().isEmpty());
        awaitListed(registrar, "db");
        await("the end is recorded")
                .until(() -> !registrar.diagnostics().terminatedInstances().isEmpty());
        assertThat(registrar.diagnostics().terminatedInstances())
                .extracting(TerminatedInstance::instance)
                .containsExactly(DB);

        registrar.externalInstances().register(DB, ExternalState.ELSEWHERE);

        awaitListed(other, "db", "db-1");
        await("it runs again")
                .until(() -> registrar.diagnostics().terminatedInstances().isEmpty());
    }

    @Test
    void aNewNodeAndAReadOnlyClientReceiveThousandsOfExternalInstances() throws IOException {
        for (int i = 0; i < 2048; i++) {
            registrar
                    .externalInstances()
                    .register(DB.withId("db-" + i).withMetadata(Map.of("k", "v".repeat(180))), ExternalState.ELSEWHERE);
        }
        awaitAllKnown(registrar, other);
        RunningNode late = start(withRegistrarAsSeed());

        await("it has all").until(() -> late.catalog().all("db").size() == 2048);
        assertThat(new NodeClient(withRegistrarAsSeed()).catalog().all("db")).hasSize(2048);
    }

    private RunningNode start(NodeConfig config) {
        return nodes.add(RunningNode.start(config));
    }

    private NodeConfig withRegistrarAsSeed() {
        return config().seeds(registrar.self().address().toString());
    }

    private static NodeConfig config() {
        return NodeConfig.local().cluster("external").bind("127.0.0.1", 0);
    }
}
