package io.gossipdiscovery.sample;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.DocumentContext;

import io.gossipdiscovery.sample.SampleProcess.Life;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The promise of the README, with real processes and no configuration. */
@Tag("slow")
class ThreeInstancesIT {
    private final SampleInstances instances = new SampleInstances(false);
    private final List<Life> ended = new ArrayList<>();
    private final Map<String, Duration> measured = new LinkedHashMap<>();

    @AfterEach
    void end() {
        instances.close();
    }

    @Test
    void threeApplicationsFindCallAndLoseEachOther() {
        List<SampleProcess> three = instances.start(3);
        SampleProcess one = three.get(0);
        SampleProcess two = three.get(1);
        SampleProcess last = three.get(2);
        long ready = System.nanoTime();
        Set<String> ids = ids(one, two, last);
        three.forEach(process -> instances.lists(process, ids));
        measured("three list each other, after the last was ready", ready);
        callsReachEverybody(three, ids);
        whatActuatorShows(one, 3);

        lost(last, one, two);
        left(two, one);
        returned(two, one);

        measured.forEach((what, time) -> System.out.printf("%6d ms  %s%n", time.toMillis(), what));
    }

    private void callsReachEverybody(List<SampleProcess> three, Set<String> ids) {
        for (SampleProcess caller : three) {
            for (String client : List.of("", "-http-interface", "-web-client", "-rest-template")) {
                // An instance whose JVM is still cold may get fewer calls for a while.
                Set<String> answered = new HashSet<>();
                Awaitility.await()
                        .atMost(SampleInstances.LIMIT)
                        .pollDelay(Duration.ZERO)
                        .untilAsserted(
                                () -> {
                                    answered.addAll(
                                            SampleInstances.answering(caller, "/call" + client, 9));
                                    assertThat(answered).isEqualTo(ids);
                                });
            }
        }
    }

    private void whatActuatorShows(SampleProcess process, int members) {
        DocumentContext gossip = process.get("/actuator/gossip");
        assertThat(gossip.<List<String>>read("$.members[*].status"))
                .hasSize(members)
                .containsOnly("ALIVE");
        assertThat(process.get("/actuator/health").<String>read("$.components.gossip.status"))
                .isEqualTo("UP");
    }

    /** Kills an instance. The others no longer list or call it. */
    private void lost(SampleProcess victim, SampleProcess... survivors) {
        ended.add(victim.life());
        Set<String> rest = ids(survivors);
        long start = System.nanoTime();
        victim.kill();
        Stream.of(survivors).forEach(survivor -> instances.lists(survivor, rest));
        measured("kill -9, until every other dropped it", start);
        for (SampleProcess survivor : survivors) {
            SampleInstances.until(
                    "calls from " + survivor.pid() + " reach " + rest,
                    () -> SampleInstances.answering(survivor, "/call", 6).equals(rest));
        }
    }

    /** Stops an instance with SIGTERM. It sends a leave message, so the other one removes it. */
    private void left(SampleProcess leaving, SampleProcess other) {
        Life life = leaving.life();
        ended.add(life);
        Set<String> rest = ids(other);
        long start = System.nanoTime();
        leaving.terminate();
        instances.lists(other, rest);
        measured("SIGTERM, until every other dropped it", start);
        leaving.await();
        assertThat(states(other, life.address())).containsExactly("LEFT");
    }

    /** Starts an instance at a known address. The other one sees a new generation. */
    private void returned(SampleProcess former, SampleProcess other) {
        SampleProcess again = instances.startAtPort(portIn(former.output()));
        instances.ready(again);
        long ready = System.nanoTime();
        Set<String> both = ids(other, again);
        instances.lists(other, both);
        instances.lists(again, both);
        measured("restarted, until both list both, after it was ready", ready);

        Life life = again.life();
        assertThat(ended).extracting(Life::address).contains(life.address());
        assertThat(ended)
                .filteredOn(before -> before.address().equals(life.address()))
                .allSatisfy(
                        before -> assertThat(life.generation()).isGreaterThan(before.generation()));
        assertThat(states(other, life.address())).containsExactly("ALIVE");
        assertThat(lives(other, life.address())).containsExactly(life);
    }

    /** Keeps a duration to print at the end. The test does not fail because of it. */
    private void measured(String what, long startNanos) {
        measured.put(what, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private static int portIn(String output) {
        return Integer.parseInt(output.replaceAll("(?s).*Tomcat started on port (\\d+).*", "$1"));
    }

    private static List<String> states(SampleProcess process, String address) {
        return process.get("/actuator/gossip")
                .read("$.members[?(@.address == '" + address + "')].status");
    }

    private static List<Life> lives(SampleProcess process, String address) {
        List<String> ids =
                process.get("/actuator/gossip")
                        .read("$.members[?(@.address == '" + address + "')].id");
        return ids.stream().map(Life::of).toList();
    }

    private static Set<String> ids(SampleProcess... processes) {
        return Stream.of(processes).map(SampleProcess::instanceId).collect(Collectors.toSet());
    }
}
