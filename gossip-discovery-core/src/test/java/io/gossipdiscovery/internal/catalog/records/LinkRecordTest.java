package io.gossipdiscovery.internal.catalog.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state of a link in the metadata of a node. */
class LinkRecordTest {
    private final List<String> dropped = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0165" + "0165" + "0000000000", // the other site is this one
                "0165" + "0155" + "0000000000", // the other site is in upper case
                "00" + "0175" + "0000000000", // this site has no name
                "0165" + "0175" + "ffffffff0f" + "00000000", // the order is no int
                "0165" + "0175" + "000000" + "ffffffffffffffff7f" + "00", // the round trip is endless
                "0165" + "0175" + "00" // the record ends too early
            })
    void anInvalidLinkIsDropped(String fields) {
        String record = "03%02x%s".formatted(fields.length() / 2, fields);

        NodeMetadata metadata = TestRecords.decode(1, HexFormat.of().parseHex("0101" + record), dropped::add);

        assertThat(metadata.links()).isEmpty();
        assertThat(dropped).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\ud83d\ude00", "\ud83d"})
    void theMetadataFitsAllLinksAndExternalInstancesEvenWithLongProblemTexts(String piece) {
        List<ExternalInstance> external = IntStream.range(1000, 1000 + Limits.EXTERNAL_INSTANCES)
                .mapToObj(i -> new ExternalInstance(
                        Instance.of("orders", "" + i, "host", 80), ExternalState.ELSEWHERE, 1, false))
                .toList();
        var metadata = new NodeMetadata(
                1, new TreeMap<>(), List.of(), external, links(SiteLink.MAX_LINKS, piece.repeat(5000)));

        assertThat(TestRecords.decode(1, TestRecords.encode(metadata), dropped::add))
                .isEqualTo(metadata);
    }

    @Test
    void aNodeHasAtMost64Links() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NodeMetadata(1, new TreeMap<>(), List.of(), List.of(), links(65, "")))
                .withMessageContaining("limit of 64");
    }

    private static List<SiteLink> links(int count, String problem) {
        return IntStream.range(10, 10 + count)
                .mapToObj(i -> new SiteLink(
                        "eu", "site" + i, i, SiteLink.State.DISCONNECTED, Instant.EPOCH, Duration.ZERO, problem))
                .toList();
    }
}
