package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.ChildProcess;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A command that keeps running, together with the processes that it starts. */
final class Server {
    /** The number of consecutive calls that show where the load goes. */
    private static final int WINDOW = 30;

    private final StringBuffer output = new StringBuffer();
    private final ChildProcess process;

    Server(List<String> command, Consumer<String> transcript) {
        process = ChildProcess.startGuarded(
                Stream.concat(Stream.of("setsid"), command.stream()).toList(), line -> {
                    output.append(line + "\n");
                    transcript.accept(line);
                });
    }

    String output() {
        return output.toString();
    }

    Server awaitOutput(String text) {
        eventually(() -> assertThat(output()).contains(text));
        return this;
    }

    /** Waits until exactly these origins answer the new calls of this {@link Application}. */
    void awaitAnswersFrom(String... origins) {
        int before = calls().size();
        eventually(() -> {
            List<String> calls = calls();
            assertThat(calls.size()).as("calls").isGreaterThanOrEqualTo(before + WINDOW);
            assertThat(calls.subList(calls.size() - WINDOW, calls.size())).containsOnly(origins);
        });
    }

    /** Ignores the calls before the first answer, when the other side may not have started yet. */
    void assertNoCallFailed() {
        assertThat(calls().stream()
                        .dropWhile(it -> it.startsWith(Application.FAILED))
                        .distinct())
                .isNotEmpty()
                .noneMatch(it -> it.startsWith(Application.FAILED));
    }

    private List<String> calls() {
        return output().lines()
                .filter(line -> line.startsWith(Application.CALL))
                .map(line -> line.substring(Application.CALL.length()))
                .toList();
    }

    /** Sends SIGTERM, and waits for the end. */
    void stop() {
        end(ProcessHandle::destroy);
    }

    /** Sends SIGKILL, and waits for the end. */
    void kill() {
        end(ProcessHandle::destroyForcibly);
    }

    private void end(Consumer<ProcessHandle> signal) {
        if (process.isAlive()) {
            List<ProcessHandle> all = process.descendants();
            all.forEach(signal);
            // A process that has ended counts as alive until its parent collects it, but has no
            // command.
            eventually(() -> assertThat(all).allMatch(it -> it.info().command().isEmpty()));
            process.end();
        }
    }
}
