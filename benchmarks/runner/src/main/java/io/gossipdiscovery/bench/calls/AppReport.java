package io.gossipdiscovery.bench.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a benchmark application has printed so far. Thread-safe. */
final class AppReport {
    private final List<Call> calls = new ArrayList<>();
    private long readyAt;
    private String port = "";
    private long heapBytes;

    /**
     * A call to a provider.
     *
     * @param due planned start in nanoseconds of the monotonic clock
     * @param end end on the same clock
     * @param detail port of the provider that answered, or the name of the exception
     */
    record Call(long due, long end, boolean isOk, String detail) {}

    /** Reads a line of output. Returns false if it is not part of the report. */
    synchronized boolean add(String line) {
        String[] words = line.split(" ");
        switch (words[0]) {
            case "@call" -> {
                boolean isOk = words[3].equals("ok");
                calls.add(new Call(number(words[1]), number(words[2]), isOk, words[4]));
            }
            case "@ready" -> {
                port = words[2];
                readyAt = number(words[1]);
            }
            case "@heap" -> heapBytes = number(words[1]);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static long number(String word) {
        return Long.parseLong(word);
    }

    /** Returns the time at which the application became ready, or 0 if it is not ready. */
    synchronized long readyAt() {
        return readyAt;
    }

    /** Returns the port of the web server. */
    synchronized String port() {
        return port;
    }

    /** Returns the used heap after garbage collection, or 0 before the first measurement. */
    synchronized long heapBytes() {
        return heapBytes;
    }

    /** Returns the calls that were due between two times. */
    synchronized List<Call> calls(long from, long to) {
        return calls.stream()
                .filter(call -> call.due() >= from && call.due() < to)
                .toList();
    }

    /** Returns the first call that a provider answered. */
    synchronized Optional<Call> firstCallTo(String provider) {
        return calls.stream()
                .filter(call -> call.isOk() && call.detail().equals(provider))
                .min(Comparator.comparingLong(Call::end));
    }
}
