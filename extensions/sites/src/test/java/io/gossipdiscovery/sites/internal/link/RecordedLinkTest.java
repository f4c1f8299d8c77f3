package io.gossipdiscovery.sites.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads the encrypted poll and answer that link nodes of each release have exchanged.
 *
 * <p>A recording never changes after its release. To add one, run this test with {@code
 * -Dwire.record=VERSION}.
 */
@Tag("slow")
class RecordedLinkTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/wire");
    private static final HexFormat HEX = HexFormat.of();
    private static final List<byte[]> KEYS = List.of(new byte[32]);
    private static final LinkCipher POLLS = LinkCipher.forPolls(KEYS, "east", "west");
    private static final LinkCipher ANSWERS = LinkCipher.forAnswers(KEYS, "west", "east");
    private static final Instance EXPORTED = Instance.of("orders", "orders-1", "10.2.0.1", 8443)
            .withSecure(true)
            .withMetadata(Map.of("zone", "a"))
            .withRemote(new Instance.Remote("west", true, false, 4, 50));
    private static final PollRequest POLL = new PollRequest(
            "east",
            "west",
            11,
            12,
            true,
            List.of("orders", "stock", "reports"),
            InstanceBatches.EMPTY.hash(),
            InstanceBatches.EMPTY.shortHashes());

    static List<Path> recordings() throws IOException {
        String version = System.getProperty("wire.record");
        if (version != null) {
            InstanceBatches groups = InstanceBatches.of(List.of(new InstanceBatches.Entry(EXPORTED)));
            PollResponse answer = new PollResponse(
                    11,
                    12,
                    13,
                    true,
                    false,
                    List.of("stock"),
                    List.of("reports"),
                    groups.hash(),
                    groups.missingIn(POLL));
            Files.write(
                    RECORDINGS.resolve(version + ".txt"),
                    List.of(HEX.formatHex(POLLS.encrypt(POLL.write())), HEX.formatHex(ANSWERS.encrypt(answer.write()))),
                    StandardOpenOption.CREATE_NEW);
        }
        try (Stream<Path> files = Files.list(RECORDINGS)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void aLinkNodeUnderstandsWhatTheReleaseSent(Path recording) throws Exception {
        List<byte[]> messages =
                Files.readAllLines(recording).stream().map(HEX::parseHex).toList();

        PollRequest poll = PollRequest.read(POLLS.decrypt(messages.get(0)));
        PollResponse answer = PollResponse.read(ANSWERS.decrypt(messages.get(1)));

        InstanceBatches imported = InstanceBatches.EMPTY.with(answer.groups());
        assertThat(poll).isEqualTo(POLL);
        assertThat(answer)
                .isEqualTo(new PollResponse(
                        11,
                        12,
                        13,
                        true,
                        false,
                        List.of("stock"),
                        List.of("reports"),
                        imported.hash(),
                        answer.groups()));
        assertThat(imported.all()).flatMap(it -> it.content().instances()).containsExactly(EXPORTED);
    }
}
