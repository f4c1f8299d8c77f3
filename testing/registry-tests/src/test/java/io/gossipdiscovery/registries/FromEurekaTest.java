package io.gossipdiscovery.registries;

import static io.gossipdiscovery.registries.FromEurekaTest.Event.DRAIN;
import static io.gossipdiscovery.registries.FromEurekaTest.Event.FETCH;
import static io.gossipdiscovery.registries.FromEurekaTest.Event.START;
import static io.gossipdiscovery.registries.FromEurekaTest.Event.START_ON_SAME_PORT;
import static io.gossipdiscovery.registries.FromEurekaTest.Event.STOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.registries.Deployment.App;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares each step of the migration with a control, which is the same replacement of an instance
 * with Eureka alone. Both make the same calls after each event of the replacement.
 */
@Tag("registry")
class FromEurekaTest extends Rollouts {
    /** The number of calls through the load balancer, and also of those without it. */
    private static final int CALLS = 5;

    private final Set<Registry> gossip = Set.of(Registry.GOSSIP);
    private Deployment deployment;

    /** What happens while a new instance replaces an old one. */
    enum Event {
        START,
        START_ON_SAME_PORT,
        DRAIN,
        STOP,
        /** The caches of Eureka's clients catch up. */
        FETCH
    }

    /** One way to replace an instance. Gossip knows each instance as 127.0.0.1. */
    record Procedure(String hostInEureka, List<Event> events) {
        Procedure(String hostInEureka, Event... events) {
            this(hostInEureka, List.of(events));
        }
    }

    FromEurekaTest() {
        super(Registry.EUREKA);
    }

    @BeforeEach
    void createDeployment() {
        deployment = new Deployment(servers);
    }

    @AfterEach
    void stopDeployment() {
        deployment.close();
    }

    /** Each of the three applications calls the other two. */
    @Test
    @Tag("release")
    void anApplicationThatCallsAndIsCalledCanKeepEurekaUntilAllOthersHaveBoth() {
        List<String> all = List.of("shop", "orders", "late");
        all.forEach(name -> deployment.start(name, old));
        deployment.fetch();
        Procedure drained = new Procedure("localhost", START, FETCH, DRAIN, FETCH, STOP);
        List<Integer> control = replace("late", old, drained, () -> lostAmong(all));
        assertThat(control).containsOnly(0);

        for (Set<Registry> next : List.of(both, gossip)) {
            for (String name : all) {
                assertThat(replace(name, next, drained, () -> lostAmong(all)))
                        .as("calls lost while %s moves to %s", name, next)
                        .isEqualTo(control);
            }
        }
    }

    @Test
    void aSoleInstanceThatRestartsInPlaceLosesNoMoreCallsThanWithEurekaAlone() {
        compare(new Procedure("127.0.0.1", STOP, START_ON_SAME_PORT, FETCH));
    }

    @Test
    @Tag("release")
    void aSoleInstanceThatIsReplacedInOtherWaysLosesNoMoreCallsThanWithEurekaAlone() {
        compare(
                new Procedure("localhost", START, STOP, FETCH),
                new Procedure("localhost", STOP, FETCH, START, FETCH),
                new Procedure("localhost", STOP, START_ON_SAME_PORT, FETCH));
    }

    private void compare(Procedure... procedures) {
        List<App> callers = Stream.of(old, both, gossip)
                .map(it -> deployment.start("client", it))
                .toList();
        deployment.start(service, old);
        deployment.fetch();

        SoftAssertions softly = new SoftAssertions();
        for (Procedure procedure : procedures) {
            compareEachStep(procedure, callers, softly);
        }
        softly.assertAll();
    }

    private void compareEachStep(Procedure procedure, List<App> callers, SoftAssertions softly) {
        List<Integer> control = replace(service, old, procedure, () -> lost(callers.get(0), service));
        System.out.printf("%s: Eureka alone loses %s%n", procedure, control);
        assertThat(control).contains(2 * CALLS).endsWith(0);

        for (Set<Registry> next : List.of(both, both, gossip, both, old)) {
            Set<Registry> former = instanceOf(service).registries();
            // The guide permits the callers that share a registry with both versions.
            List<App> permitted = callers.stream()
                    .filter(it -> !Collections.disjoint(it.registries(), former))
                    .filter(it -> !Collections.disjoint(it.registries(), next))
                    .toList();
            List<Map<Set<Registry>, Integer>> losses = replace(service, next, procedure, () -> lostByEach(permitted));
            String step = "%s: %s to %s loses %s".formatted(procedure, former, next, losses);
            System.out.println(step);
            for (int i = 0; i < control.size(); i++) {
                softly.assertThat(Collections.max(losses.get(i).values()))
                        .as("after %s in %s", procedure.events.get(i), step)
                        .isLessThanOrEqualTo(control.get(i));
            }
        }
    }

    /** Replaces the sole instance of a service, and returns a measurement after each event. */
    private <T> List<T> replace(String name, Set<Registry> next, Procedure procedure, Supplier<T> measurement) {
        App former = instanceOf(name);
        int port = former.port();
        List<T> results = new ArrayList<>();
        for (Event event : procedure.events) {
            switch (event) {
                case START -> deployment.start(name, next, procedure.hostInEureka, 0);
                case START_ON_SAME_PORT -> deployment.start(name, next, procedure.hostInEureka, port);
                case DRAIN -> deployment.drain(former);
                case STOP -> deployment.stop(former);
                case FETCH -> deployment.fetch();
            }
            results.add(measurement.get());
        }
        return results;
    }

    private App instanceOf(String name) {
        return deployment.running().stream()
                .filter(it -> it.service().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private int lostAmong(List<String> services) {
        int lost = 0;
        for (App caller : deployment.running()) {
            for (String callee : services) {
                lost += callee.equals(caller.service()) ? 0 : lost(caller, callee);
            }
        }
        return lost;
    }

    private Map<Set<Registry>, Integer> lostByEach(List<App> callers) {
        return callers.stream().collect(Collectors.toMap(App::registries, it -> lost(it, service)));
    }

    private static int lost(App caller, String callee) {
        return failures(() -> Application.call(caller.context(), callee))
                + failures(() -> Application.callFirstListed(caller.context(), callee));
    }

    private static int failures(Runnable call) {
        int failures = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                call.run();
            } catch (RuntimeException e) {
                failures++;
            }
        }
        return failures;
    }
}
