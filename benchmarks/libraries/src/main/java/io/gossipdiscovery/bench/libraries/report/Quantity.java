package io.gossipdiscovery.bench.libraries.report;

/** What is measured, in the order of the result table. */
public enum Quantity {
    KILL("Process killed: seconds until the last of %d nodes knows"),
    LEAVE("Node leaves: seconds until the last of %d nodes knows"),
    CHANGE("Value changes: seconds until the last of %d nodes has it"),
    EVENT("Event: seconds until the last of %d nodes has it"),
    START("%d nodes start at once: seconds until all know all"),
    START_CPU("%d nodes start at once: microseconds of CPU to learn one member"),
    IDLE_BYTES("Idle node of %d: bytes sent in a second"),
    IDLE_CPU("Idle node of %d: milliseconds of CPU in a second");

    private final String title;

    Quantity(String title) {
        this.title = title;
    }

    String title(int nodes) {
        return title.formatted(nodes);
    }
}
