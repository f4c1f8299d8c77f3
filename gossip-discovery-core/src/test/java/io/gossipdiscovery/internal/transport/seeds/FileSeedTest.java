package io.gossipdiscovery.internal.transport.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileSeedTest {
    private static final Address EIGHT = Address.parse("127.0.0.8:7946");
    private static final Address NINE = Address.parse("127.0.0.9:7946");

    @TempDir
    Path directory;

    @Test
    void eachLineIsASeedAndTheRestIsComment() throws IOException {
        SeedSource seed = seeds(write("# ours\n\n 127.0.0.8:7946 # the first\n[::1]:7946\r\nlocalhost:7\n"));

        assertThat(seed.resolve()).contains(EIGHT, Address.parse("[::1]:7946"), Address.parse("127.0.0.1:7"));
    }

    @Test
    void aChangeIsRead() throws IOException {
        SeedSource seed = seeds(write("127.0.0.8:7946"));
        assertThat(seed.resolve()).containsExactly(EIGHT);

        write("127.0.0.8:7946\n127.0.0.9:7946");

        assertThat(seed.resolve()).containsExactly(EIGHT, NINE);
    }

    /**
     * Kubernetes mounts a ConfigMap like this: {@code seeds -> ..data/seeds}, {@code ..data ->
     * ..1}.
     */
    @Test
    @Tag("linux")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege on Windows")
    void aReplacedConfigMapIsRead() throws IOException {
        content("..1", "127.0.0.8:7946");
        content("..2", "127.0.0.9:7946");
        Path data = directory.resolve("..data");
        Files.createSymbolicLink(data, Path.of("..1"));
        Path file = directory.resolve("seeds");
        Files.createSymbolicLink(file, Path.of("..data/seeds"));
        SeedSource seed = seeds(file);
        assertThat(seed.resolve()).containsExactly(EIGHT);

        Path next = directory.resolve("..data_tmp");
        Files.createSymbolicLink(next, Path.of("..2"));
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);

        assertThat(seed.resolve()).containsExactly(NINE);
    }

    @Test
    void aFileThatIsNotThereYetIsFoundLater() throws IOException {
        Seeds seed = seeds(directory.resolve("seeds"));
        assertThat(seed.resolve()).isEmpty();
        assertThat(failure(seed)).contains("Cannot read the seeds file", "NoSuchFile");

        write("127.0.0.8:7946");

        assertThat(seed.resolve()).containsExactly(EIGHT);
        assertThat(failure(seed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no where", "10.77.3", "10.77.0.256:7946", "127.0.0.1:70000", "file:/x", "srv:", "7946"})
    void aBadLineCostsOnlyItself(String bad) throws IOException {
        Seeds seed = seeds(write("127.0.0.8:7946\n" + bad + "\n127.0.0.9:7946\n"));

        assertThat(seed.resolve()).containsExactly(EIGHT, NINE);
        assertThat(failure(seed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"127.0.0.8", "127.0.0.8:1, 127.0.0.9,", "dns:localhost", "localhost", "[::1]", "dns:localhost:7"
            })
    void aLineMeansWhatItMeansInTheSetting(String line) throws IOException {
        NodeConfig config = NodeConfig.lan().bind("127.0.0.1", 7000);
        List<SeedLookup> setting = Seeds.lookUpEach(config.seeds(line.split(",")));
        List<SeedLookup> file = Seeds.lookUpEach(config.seeds("file:" + write(line)));

        assertThat(file.get(0).missingGroups(any -> false))
                .isNotEmpty()
                .isEqualTo(setting.stream()
                        .flatMap(it -> it.missingGroups(any -> false).stream())
                        .toList());
    }

    @Test
    void aKeyFileIsNotShownAndTheLastAddressesStay() throws IOException {
        Seeds seed = seeds(write("127.0.0.8:7946"));
        seed.resolve();
        String key = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

        write("# ours\n" + key + "\n");

        assertThat(seed.resolve()).containsExactly(EIGHT);
        assertThat(failure(seed)).contains("line 2").doesNotContain(key.substring(0, 8));
    }

    @Test
    void aFileNeedsAName() {
        assertThatThrownBy(() -> Seeds.parse(List.of("file:")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("file:path");
    }

    private static Seeds seeds(Path file) {
        return Seeds.parse(List.of("file:" + file));
    }

    private static String failure(Seeds seeds) {
        return seeds.answers().get(0).failure();
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("seeds"), text);
    }

    private void content(String name, String text) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("seeds"), text);
    }
}
