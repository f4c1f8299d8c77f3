package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node drops an instance that callers must not use, and keeps all else of its member. */
class RegisteredInstancesTest {
    private static final NodeId OTHER = nodeId(2, 100);
    private static final String HOST = "10.0.0.2";

    private final TestNode node = TestNode.withMembers(OTHER);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.9/admin?x=",
                "user@10.0.0.9",
                "10.0.0.9:81",
                "10.0.0.9#",
                "a_b",
                "a b",
                "{x}",
                "[::2]",
                "fd00::1%eth0",
                "%31.0.0.1",
                "2130706433",
                "0x7f000001",
                "0X7F000001.",
                "0177.0.0.1",
                "127.1",
                "0x7f.0.0.1",
                "127.0.0.1.",
                "0",
                "１２７.0.0.1",
                "a\nb",
                ""
            })
    void aHostMustBeANameOrAPlainIpAddress(String host) {
        assertDropped(instance("bad", "1", host));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a(", "a/b", "**", "a@b", "..", "[::1]", "-a", "a\u001bc", " "})
    void aServiceNameMustFitIntoAUrl(String service) {
        assertDropped(instance(service, "1", HOST));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\nb", "a\u009bb", "a\u2028b", "a\u202eb"})
    void anIdMustBePrintable(String id) {
        assertDropped(instance("bad", id, HOST));
    }

    @Test
    void anIdMustBeUniqueInItsService() {
        assertDropped(instance("FIRST", "1", "10.0.0.66"));
    }

    @ParameterizedTest
    @CsvSource({
        "scheme, http://10.0.0.9/admin?x=",
        "scheme, ''",
        "scheme, forward",
        "scheme, LB",
        "scheme, file",
        "management.scheme, http://10.0.0.9/#",
        "management.port, 80/admin",
        "management.port, 65536",
        "management.address, 10.0.0.9/admin",
        "management.address, 169.254.169.254",
        "management.address, localhost",
        "zone, a\u001bc"
    })
    void metadataThatCallersPutIntoAUrlIsChecked(String name, String value) {
        assertDropped(instance("bad", "1", HOST, name, value));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.9.9.9",
                "0.0.0.0",
                "0.0.0.1",
                "169.254.169.254",
                "localhost",
                "LocalHost.",
                "a.localhost",
                "localhost.localdomain",
                "localhost6",
                "ip6-localhost",
                "ip6-loopback",
                "::1",
                "0:0:0:0:0:0:0:1",
                "::",
                "224.0.0.1",
                "ff02::1",
                "fe80::1",
                "FEBF::1",
                "fd00:ec2::254",
                "255.255.255.255",
                "::ffff:127.0.0.1",
                "::ffff:a9fe:a9fe",
                "::127.0.0.1"
            })
    void aMemberOnAnotherMachineCannotNameThisMachineOrItsLink(String host) {
        assertDropped(instance("bad", "1", host));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.2, 10.0.0.3, true",
        "10.0.0.1, 10.0.0.2, orders.shop.svc., true",
        "10.0.0.1, 10.0.0.2, 3f9c2a1b7d4e, true",
        "10.0.0.1, 10.0.0.2, localhost.example.org, true",
        "10.0.0.1, 10.0.0.2, fd00::7, true",
        "10.0.0.1, 10.0.0.1, 127.0.0.1, false",
        "127.0.0.1, 127.0.0.2, localhost, true",
        "169.254.0.1, 169.254.0.2, 169.254.0.2, true",
        "169.254.0.1, 169.254.0.2, 169.254.169.254, false",
        "10.0.0.1, 169.254.169.254, 169.254.169.254, false",
        "10.0.0.1, 10.0.0.1, 169.254.169.254, false",
        "10.0.0.1, 127.0.0.1, 127.0.0.1, false",
        "127.0.0.1, 10.0.0.2, 127.0.0.1, false"
    })
    void theAddressesOfBothNodesDecide(String here, String there, String host, boolean isKept) {
        NodeId caller = new NodeId(Address.of(here, 7946), 1);
        NodeId owner = new NodeId(Address.of(there, 7947), 1);
        TestCluster cluster = TestCluster.of(caller, owner);

        cluster.register(owner, Instance.of("orders", "1", host, 8080));
        cluster.run(1);

        assertThat(instances(cluster, caller, owner)).hasSize(isKept ? 1 : 0);
        assertThat(instances(cluster, owner, owner)).hasSize(1);
        assertThat(cluster.node(caller).viewHash())
                .isEqualTo(cluster.node(owner).viewHash());
    }

    @Test
    void aNodePassesOnWhatItDrops() {
        NodeId owner = new NodeId(Address.of("127.0.0.1", 7946), 1);
        NodeId neighbor = new NodeId(Address.of("127.0.0.1", 7947), 1);
        TestCluster cluster = TestCluster.of(TestNode.SELF, owner);
        cluster.register(owner, Instance.of("orders", "1", "127.0.0.1", 8080));
        cluster.run(1);
        cluster.crash(owner);

        cluster.start(neighbor, TestNode.SELF);
        cluster.run(1);

        assertThat(instances(cluster, neighbor, owner)).hasSize(1);
    }

    @Test
    void invalidLabelsAreDroppedWithoutTheInstances() {
        node.receive(OTHER, metadata(List.of("zone", "a\nb"), instance("first", "1", HOST)));

        assertThat(node.member(OTHER).instances()).hasSize(1);
        assertThat(node.member(OTHER).metadata().orElseThrow().labels()).isEmpty();
        assertThat(node.rejections).hasSize(1);
    }

    private void assertDropped(byte[] bad) {
        Rumor rumor = metadata(List.of(), instance("first", "1", HOST), bad, instance("last", "1", HOST));

        node.receive(OTHER, rumor);
        node.receive(OTHER, rumor);

        assertThat(node.member(OTHER).instances()).extracting(Instance::service).containsExactly("first", "last");
        assertThat(node.rejections).extracting(Enum::name).containsExactly("INVALID_INSTANCE");
    }

    private static List<Instance> instances(TestCluster cluster, NodeId observer, NodeId owner) {
        return cluster.members(observer).stream()
                .filter(member -> member.id().equals(owner))
                .map(Member::instances)
                .findFirst()
                .orElseThrow();
    }

    /** Writes the bytes as docs/internals/wire-format.md describes them, without any check. */
    private static Rumor metadata(List<String> labels, byte[]... instances) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {1, 1}); // the wire versions
        ByteArrayOutputStream entries = new ByteArrayOutputStream();
        writeTexts(entries, labels.toArray(String[]::new));
        writeRecord(out, 0, entries.toByteArray());
        for (int i = 0; i < instances.length; i++) {
            writeRecord(out, 32 * i + 1, instances[i]);
        }
        return new Rumor.Metadata(OTHER, 1, out.toByteArray());
    }

    private static void writeRecord(ByteArrayOutputStream out, int key, byte[] value) {
        out.write(key);
        out.write(value.length);
        out.writeBytes(value);
    }

    private static byte[] instance(String service, String id, String host, String... metadata) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeTexts(out, service, id);
        writeTexts(out, host);
        out.writeBytes(new byte[] {0, 80, 0, 0, 0}); // port 80, no TLS, UP, no version
        out.write(metadata.length / 2);
        writeTexts(out, metadata);
        return out.toByteArray();
    }

    private static void writeTexts(ByteArrayOutputStream out, String... texts) {
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            out.write(bytes.length);
            out.writeBytes(bytes);
        }
    }
}
