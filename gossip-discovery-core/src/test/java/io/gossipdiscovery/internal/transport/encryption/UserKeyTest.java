package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.config.NodeConfig;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class UserKeyTest {
    private static final int STARTS = 8;

    @TempDir
    Path home;

    @RepeatedTest(20)
    void simultaneousStartsGetTheSameCompleteKey() throws Exception {
        CyclicBarrier start = new CyclicBarrier(STARTS);
        Callable<String> read = () -> {
            start.await();
            return keyIn(home);
        };
        Set<String> keys = new HashSet<>();
        ExecutorService threads = Executors.newFixedThreadPool(STARTS);
        try {
            for (Future<String> key : threads.invokeAll(Collections.nCopies(STARTS, read))) {
                keys.add(key.get());
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(keys).singleElement().asString().hasSize(44).isEqualTo(keyIn(home));
        assertThat(home.toFile().list()).containsExactly(UserKey.FILE_NAME);
    }

    @Test
    void eachUserHasAnotherKey(@TempDir Path otherHome) throws IOException {
        assertThat(keyIn(home)).isNotEqualTo(keyIn(otherHome));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "On Windows, a file inherits the permissions of the home")
    void onlyTheUserMayReadIt() throws IOException {
        Path file = UserKey.in(home.toString(), NodeConfig.local()).orElseThrow();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    /** The JDK reports the home "?" for a user who is not in the user database, as in many containers. */
    @Test
    void withoutAHomeThereIsNone() {
        assertThat(UserKey.in("?", NodeConfig.local())).isEmpty();
        assertThat(UserKey.in(home.resolve("absent").toString(), NodeConfig.local()))
                .isEmpty();
    }

    @Test
    void aFileSystemWithoutHardLinksGetsAKey() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(home.resolve("home.zip"), Map.of("create", "true"))) {
            Path file = zip.getPath("/", UserKey.FILE_NAME);
            UserKey.create(file);

            assertThat(Files.readString(file).strip()).hasSize(44);
        }
    }

    @Test
    void withoutAHomeOnlyThisJvmHasTheKey() {
        KeyRing keys = sourceWithHome(home.resolve("absent")).read();

        assertThat(keys.acceptsPlain()).isFalse();
        assertThat(keys.first())
                .hasToString(
                        sourceWithHome(home.resolve("other")).read().first().toString());
    }

    @Test
    void theErrorOfAnEmptyFileSaysHowToGetANewKey() throws IOException {
        Path file = Files.createFile(home.resolve(UserKey.FILE_NAME));

        assertThatThrownBy(sourceWithHome(home)::read).hasMessageContainingAll(file.toString(), "Delete it");
        Files.delete(file);
        assertThat(sourceWithHome(home).read().acceptsPlain()).isFalse();
    }

    private static KeySource sourceWithHome(Path home) {
        String before = System.setProperty("user.home", home.toString());
        try {
            return new KeySource(NodeConfig.local());
        } finally {
            System.setProperty("user.home", before);
        }
    }

    private static String keyIn(Path home) throws IOException {
        return Files.readString(UserKey.in(home.toString(), NodeConfig.local()).orElseThrow())
                .strip();
    }
}
