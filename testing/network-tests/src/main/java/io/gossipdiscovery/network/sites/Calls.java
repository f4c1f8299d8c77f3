package io.gossipdiscovery.network.sites;

/**
 * The result of a series of calls.
 *
 * @param firstFailure why the first failed call failed, or an empty string if none did
 */
public record Calls(int total, int failed, String firstFailure) {
    static final Calls NONE = new Calls(0, 0, "");

    Calls plusSuccess() {
        return new Calls(total + 1, failed, firstFailure);
    }

    Calls plusFailure(String reason) {
        return new Calls(total + 1, failed + 1, failed == 0 ? reason : firstFailure);
    }

    String line() {
        return total + ";" + failed + ";" + firstFailure;
    }

    static Calls parse(String line) {
        String[] parts = line.split(";", 3);
        return new Calls(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), parts[2]);
    }
}
