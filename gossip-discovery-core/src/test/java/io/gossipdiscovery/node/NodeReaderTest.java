package io.gossipdiscovery.node;

import static io.gossipdiscovery.node.Nodes.awaitListed;
import static io.gossipdiscovery.node.Nodes.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.NodeReader;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberReport;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.transport.Await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.util.Map;

class NodeReaderTest {
    private static final String KEY = EncryptionKey.generate();

    @RegisterExtension final Nodes nodes = new Nodes();

    private final NodeReader reader = new NodeReader(config(KEY));

    @Test
    void eachNodeAnswersWithItsOwnView() throws IOException {
        GossipDiscovery one = encrypted();
        GossipDiscovery two = encrypted();
        one.register(instance("cart", "1"));
        Nodes.awaitListed(one, "cart", "1");
        assertThat(reader.members(one.self().address()).get(0).name()).isEqualTo("cart/1");
        assertThat(reader.members(two.self().address()))
                .singleElement()
                .satisfies(member -> assertThat(member.id()).isEqualTo(two.self()));
    }

    @Test
    void aNodeExplainsADeath() throws IOException {
        GossipDiscovery one = encrypted();
        GossipDiscovery killed = encrypted(one.self().address().toString());
        Address address = killed.self().address();
        Nodes.awaitAllKnown(one, killed);
        killed.close();
        Nodes.awaitStatus(one, address, MemberStatus.DEAD);

        MemberReport report = reader.report(one.self().address(), address).orElseThrow();
        assertThat(report.status()).isEqualTo(MemberStatus.DEAD);
        assertThat(report.history()).last().asString().contains("declared dead by this node");
        assertThat(reader.reports(one.self().address())).hasSize(1);
    }

    @Test
    void aNodeDescribesItselfWithoutItsKey() throws IOException {
        Address node = encrypted().self().address();
        assertThat(reader.report(node, node).orElseThrow().history())
                .anyMatch(line -> line.equals("probe.interval=0.5s"))
                .noneMatch(line -> line.contains(KEY));
    }

    @Test
    void anotherKeyIsTold() {
        Address node = encrypted().self().address();
        assertThatExceptionOfType(NodeReader.WrongKeyException.class)
                .isThrownBy(() -> new NodeReader(config(EncryptionKey.generate())).members(node));
    }

    private GossipDiscovery encrypted(String... seeds) {
        return nodes.start("127.0.0.1", config -> config.key(KEY).seeds(seeds));
    }

    private static GossipConfig config(String key) {
        return GossipConfig.lan().cluster("test").key(key);
    }

    @Test
    void theFirstSeedThatAnswersKnowsTheServices() throws IOException {
        GossipDiscovery node = encrypted();
        node.register(instance("cart", "1"));
        awaitListed(node, "cart", "1");
        String seed = node.self().address().toString();
        NodeReader reader = new NodeReader(config(KEY).seeds("127.0.0.9:1", seed));
        assertThat(reader.catalog().services()).containsExactly("cart");
        assertThatIOException()
                .isThrownBy(this.reader::catalog)
                .withMessage("the seeds lead to no address");
    }

    @Test
    void aViewMayNeedSeveralPackets() throws IOException {
        GossipDiscovery seed = nodes.at("127.0.0.1");
        Map<String, String> large = Map.of("a", "x".repeat(1000), "b", "y".repeat(1000));
        for (int node = 2; node < 12; node++) {
            GossipDiscovery other = nodes.at("127.0.0." + node, seed);
            for (int i = 0; i < 25; i++) {
                other.register(instance("large", node + "-" + i).withMetadata(large));
            }
        }
        Await.until("registered", () -> seed.catalog().all("large").size() == 250);
        NodeReader reader = new NodeReader(GossipConfig.lan().cluster("test"));
        assertThat(reader.members(seed.self().address())).hasSize(11);
    }
}
