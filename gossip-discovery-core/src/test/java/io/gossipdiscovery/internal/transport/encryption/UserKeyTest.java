package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashSet;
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
        Path file = UserKey.in(home.toString()).orElseThrow();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    /** The JDK reports the home "?" for a user who is not in the user database, as in many containers. */
    @Test
    void withoutAHomeThereIsNone() {
        assertThat(UserKey.in("?")).isEmpty();
        assertThat(UserKey.in(home.resolve("absent").toString())).isEmpty();
    }

    private static String keyIn(Path home) throws IOException {
        return Files.readString(UserKey.in(home.toString()).orElseThrow()).strip();
    }
}
