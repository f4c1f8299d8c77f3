package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.report.answers.MemberDetails;
import io.gossipdiscovery.internal.report.answers.NodeReport;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command line prints contains no key, and no control character that a node has sent. */
class TerminalTest {
    private static final String HOSTILE = "1\u001b[2J\u009b2J\u202e\r\nforged line";
    private static final String[] RAW = {"\u001b", "\u009b", "\u202e", "\nforged line"};

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final NodeId node = new NodeId(Address.of(server.getInetAddress(), server.getLocalPort()), 1);
    private volatile boolean sendsOnlyDetails;

    private volatile WireVersions versions = WireVersions.CURRENT;

    TerminalTest() throws IOException {
        new Thread(this::answerAll, "hostile node").start();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void textIsEscaped() {
        assertThat(run("settings").out()).contains("\\u000aforged line").doesNotContain(RAW);
    }

    @Test
    void jsonIsEscapedAndKeepsItsMeaning() {
        String json = run("settings", "--json").out();

        assertThat(json).doesNotContain(RAW);
        assertThat(JsonParser.parseString(json)
                        .getAsJsonObject()
                        .getAsJsonObject("common")
                        .get("version")
                        .getAsString())
                .isEqualTo(HOSTILE);
    }

    @Test
    void anErrorIsEscaped() {
        sendsOnlyDetails = true;

        assertThat(run("members").err()).contains("unexpected answer").doesNotContain(RAW);
    }

    @Test
    void aVersionConflictIsOneSentence() {
        versions = new WireVersions(2, 3);

        assertThat(run("members").err().lines())
                .containsExactly(
                        "Cannot read the node at "
                                + node.address()
                                + ": it speaks wire versions 2 to 3 and this client speaks version 1, so upgrade gossip-discovery here.");
    }

    @Test
    @Tag("linux")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void theDebugFileIsEscapedAndOnlyItsOwnerCanReadIt(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("debug.txt");

        run("debug", "--file", file.toString());

        assertThat(Files.readString(file)).contains("forged line").doesNotContain(RAW);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--key-file=", "--key=", ""})
    void aKeyInTheArgumentsIsNotRepeated(String option) {
        String key = EncryptionKey.generate();

        Result result = run("members", option + key);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).doesNotContain(key);
    }

    private Result run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--seed", node.address().toString(), "--no-encryption"));
        return new TestCluster("").run(all.toArray(String[]::new));
    }

    private void answerAll() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                DataInputStream in = new DataInputStream(client.getInputStream());
                in.readInt(); // the kind of frame
                ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                Packet request = new PacketReader("test").read(TransportKind.TCP, node.address(), bytes);
                client.getOutputStream()
                        .write(Frame.PACKET.wrap(answer(request)).array());
            } catch (IOException e) {
                // the test has ended
            }
        }
    }

    private ByteBuffer answer(Packet request) {
        Message answer = request.message() instanceof Message.ViewRequest && !sendsOnlyDetails
                ? new Message.View(0, true)
                : new Message.ReadResponse(0, true, hostileAnswer(request.message()));
        PacketWriter writer = new PacketWriter("test", 4096);
        int version = versions.highestCommon(request.header().spoken());
        writer.begin(new Packet.Header(version, versions, node, request.sender().generation()), answer);
        writer.add(RumorCodec.encode(new Rumor.Alive(node, 1)));
        return writer.finish();
    }

    private byte[] hostileAnswer(Message message) {
        ReadOnlyRequest<?> request = message instanceof Message.ReadRequest it
                ? ReadOnlyRequest.decode(it.content()).orElseThrow()
                : null;
        if (request instanceof ReadOnlyRequest.Details it) {
            MemberDetails.Step step = new MemberDetails.Step(Instant.EPOCH, false, HOSTILE);
            return it.encodeResponse(Optional.of(new MemberDetails(node, MemberStatus.ALIVE, List.of(step))));
        }
        if (request instanceof ReadOnlyRequest.Selections it && !sendsOnlyDetails) {
            return it.encodeResponse(it.anyResponse());
        }
        if (request instanceof ReadOnlyRequest.Terminated it) {
            return it.encodeResponse(List.of());
        }
        if (request instanceof ReadOnlyRequest.Report it) {
            return it.encodeResponse(
                    new NodeReport(new TreeMap<>(Map.of("version", HOSTILE)), List.of(), List.of(HOSTILE)));
        }
        return HOSTILE.getBytes(StandardCharsets.UTF_8);
    }
}
