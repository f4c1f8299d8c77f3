package io.gossipdiscovery.platform;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** A program with its first arguments. */
record Command(List<String> words) {

    static Command of(String... words) {
        return new Command(List.of(words));
    }

    Command with(String... more) {
        return new Command(Stream.concat(words.stream(), Stream.of(more)).toList());
    }

    /**
     * Runs the program with further arguments, and returns its standard output.
     *
     * @throws Failure if it cannot be started or does not end with status 0
     */
    String run(String... more) {
        return with(more).runWithInput("");
    }

    String runWithInput(String input) {
        try {
            ChildProcess.Result result = ChildProcess.run(input, new ProcessBuilder(words));
            if (result.exitCode() != 0) {
                throw new Failure(this, result.errors());
            }
            return result.output();
        } catch (UncheckedIOException e) {
            throw new Failure(this, e.toString());
        }
    }

    /** Returns the output, or the reason why the program failed. */
    String outputOrError(String... more) {
        try {
            return run(more);
        } catch (Failure e) {
            return e.getMessage();
        }
    }

    /** A program has failed. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String reason;

        Failure(Command command, String reason) {
            super(String.join(" ", command.words) + " failed: " + reason);
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }
}
