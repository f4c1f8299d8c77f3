package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.platform.shop.Call;
import io.gossipdiscovery.platform.shop.Route;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/**
 * The calls that the storefront sends during a test, by gossip and through the controls. The tests
 * measure time in its rounds of calls, so they need no clock that agrees with the cluster's.
 */
final class Traffic {
    /** The number of rounds that shows who gets calls. */
    private static final int SAMPLE = rounds(2);

    private final UnaryOperator<String> storefront;
    private int firstRound;

    /**
     * Starts the calls.
     *
     * @param storefront sends a GET for a path to the storefront, and returns the answer
     * @param control the platform's own host and port for the service
     */
    Traffic(UnaryOperator<String> storefront, String service, String control) {
        this(storefront, service, control, 1000 / Call.ROUNDS_PER_SECOND);
    }

    /** Starts calls with another pause between the rounds, which therefore do not measure time. */
    Traffic(UnaryOperator<String> storefront, String service, String control, int pauseMillis) {
        this.storefront = storefront;
        storefront.apply("/load/start?service=" + service + "&control=" + control + "&pause=" + pauseMillis);
    }

    /** Returns the number of rounds that take at least so many seconds. */
    static int rounds(int seconds) {
        return seconds * Call.ROUNDS_PER_SECOND;
    }

    /**
     * Waits until all routes work and these instances share the calls, and then starts to count.
     */
    Traffic countOnceServedBy(Collection<String> instances) {
        awaitServedBy(instances);
        firstRound = round();
        return this;
    }

    /** Returns the number of the next round. */
    int round() {
        return Integer.parseInt(storefront.apply("/load/round"));
    }

    /** Lets the calls go on for at least so many seconds. */
    void continueFor(int seconds) {
        int end = round() + rounds(seconds);
        await(seconds + " seconds of calls").until(() -> round() >= end);
    }

    /** Waits until no route fails, and exactly these instances get the calls by gossip. */
    void awaitServedBy(Collection<String> instances) {
        await("calls to " + instances).untilAsserted(() -> {
            Calls latest = callsFrom(round() - SAMPLE);
            assertThat(latest.failed().list()).isEmpty();
            assertThat(latest.on(Route.GOSSIP).instances()).containsExactlyInAnyOrderElementsOf(instances);
            assertThat(latest.on(Route.KEPT_CONNECTIONS).list()).isNotEmpty();
            assertThat(latest.on(Route.NEW_CONNECTIONS).instances())
                    .isNotEmpty()
                    .isSubsetOf(instances);
        });
    }

    /** Stops the calls, prints how many have failed, and returns them all. */
    Calls stop() {
        storefront.apply("/load/stop");
        Calls calls = callsFrom(firstRound);
        calls.print("failed calls", Calls::failed);
        assertThat(calls.on(Route.GOSSIP).list()).as("calls by gossip").isNotEmpty();
        return calls;
    }

    /** Like {@link #stop}, and checks that no call by gossip has failed. */
    Calls stopAndAssertNoneFailed() {
        Calls calls = stop();
        assertThat(calls.on(Route.GOSSIP).failed().list())
                .as("failed calls by gossip")
                .isEmpty();
        return calls;
    }

    /** Returns the calls that have ended, of this and all later rounds. */
    Calls callsFrom(int round) {
        String json = storefront.apply("/load/calls?from=" + round);
        return new Calls(List.of(JsonMapper.shared().readValue(json, Call[].class)));
    }
}
