package io.gossipdiscovery.internal.common;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;

@Isolated // replaces System.err
class BackgroundLogTest {
    private static final Logger log = BackgroundLog.getLogger(BackgroundLogTest.class);

    private final PrintStream console = System.err;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final CompletableFuture<Void> isBlocked = new CompletableFuture<>();
    private final CompletableFuture<Void> unblock = new CompletableFuture<>();

    @BeforeEach
    void blockTheConsole() {
        System.setErr(new PrintStream(new OutputStream() {
            @Override
            public void write(int value) {
                written.write(value);
                // Lines of earlier tests may still be queued. They must pass,
                // so that the queue is empty when the log blocks.
                if (!isBlocked.isDone() && written.toString().endsWith("The first line")) {
                    isBlocked.complete(null);
                    unblock.join();
                }
            }
        }));
        log.warn("The first line");
        await("the log is blocked").until(isBlocked::isDone);
    }

    @AfterEach
    void restoreTheConsole() {
        unblock.complete(null);
        System.setErr(console);
    }

    @Test
    void linesKeepTheirOrderAndWhatTheirArgumentsWereAtTheCall() {
        StringBuilder argument = new StringBuilder("before {}");
        log.warn("Plain {}", argument, new IllegalStateException("the cause"));
        log.debug("Below the level");
        log.atError().addKeyValue("member", 7).log("Fluent {}", argument);
        argument.setLength(0);

        unblock.complete(null);

        await("all is written").until(() -> written.toString().contains("Fluent before {}"));
        assertThat(written.toString())
                .containsSubsequence("WARN", "Plain before {}", "the cause", "ERROR", "member=7")
                .doesNotContain("Below the level");
    }

    @Test
    void linesBeyondTheLimitAreDroppedAndCounted() {
        int last = BackgroundLog.MAX_WAITING_LINES;
        for (int i = 1; i <= last + 3; i++) {
            log.warn("Line {}.", i);
        }

        unblock.complete(null);

        await("all is written").until(() -> written.toString().contains("Line " + last + "."));
        assertThat(written.toString()).contains("Dropped 3 log lines").doesNotContain("Line " + (last + 1) + ".");
    }
}
