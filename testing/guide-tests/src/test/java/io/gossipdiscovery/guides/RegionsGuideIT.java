package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * One cluster in two regions, each with a caller and three instances of {@code orders}. The faults form one story, so
 * that the applications start only once. The test prints how long each reaction has taken.
 */
@Tag("release")
@Isolated("Its eight applications need the whole machine.")
@Tag("guides")
class RegionsGuideIT extends GuideWalkthrough {
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);

    /** A caller pauses for 40 ms after each call, so these calls take more than two minutes. */
    private static final int CALLS_DURING_THE_CUT = 3000;

    private static final String SEEDS = "10.1.0.1,10.1.0.2,10.2.0.1,10.2.0.2";
    private static final String DEATH = "declared dead";

    private Region eu;
    private Region us;

    RegionsGuideIT() {
        super("wirefilter", "dpipe", "vde_plug");
    }

    @Test
    void callsLeaveTheirRegionOnlyWhileItHasNoInstance() throws IOException {
        network.addRegion(ROUND_TRIP);
        on("10.1.0.1").run(CREATE_KEY);
        buildApplications();
        eu = new Region("eu", "10.1.0.");
        us = new Region("us", "10.2.0.");
        List.of(eu, us).forEach(Region::start);
        List.of(eu, us).forEach(Region::awaitAllListed);

        withoutAFault();
        duringAndAfterACut();
        whileARegionHasNoInstance();
    }

    private void withoutAFault() {
        List.of(eu, us).forEach(it -> it.caller.awaitAnswersFrom(it.origins()));

        assertCallsStayInTheirRegions(1000);

        Stream.of(eu, us)
                .flatMap(it -> Stream.concat(it.orders.stream(), Stream.of(it.caller)))
                .forEach(it -> assertThat(it.output()).doesNotContain(DEATH));
    }

    private void duringAndAfterACut() {
        eu.machines().forEach(it -> it.cutOff("10.2.0.0/16"));
        us.machines().forEach(it -> it.cutOff("10.1.0.0/16"));
        assertCallsStayInTheirRegions(CALLS_DURING_THE_CUT);
        assertThat(eu.listed("orders")).containsExactly(eu.origins());
        assertThat(us.listed("orders")).containsExactly(us.origins());

        long healed = System.nanoTime();
        Stream.concat(eu.machines(), us.machines()).forEach(Machine::heal);
        List.of(eu, us).forEach(Region::awaitAllListed);
        print("the end of the cut until both sides list everything", System.nanoTime() - healed);
    }

    private void whileARegionHasNoInstance() {
        assertThat(eu.listed("payments")).containsExactly(eu.origins());

        long killed = System.nanoTime();
        eu.orders.parallelStream().forEach(Server::kill);
        print("the kill until calls reach the other region", us.awaitCallFrom(eu.caller, killed) - killed);
        eu.caller.awaitAnswersFrom(us.origins());
        eu.caller.awaitLine(DEATH, killed);
        assertThat(eu.listed("payments")).as("the filtered service").isEmpty();

        long started = eu.start(1, "orders").awaitLine("Started Application", killed);
        print("the start of an instance until calls return", eu.awaitCallFrom(eu.caller, started) - started);
        eu.caller.awaitAnswersFrom(eu.origins()[0]);
    }

    private void assertCallsStayInTheirRegions(int count) {
        int[] before = {eu.caller.calls().size(), us.caller.calls().size()};
        eu.assertOnlyLocalAnswers(before[0], count);
        us.assertOnlyLocalAnswers(before[1], count);
    }

    private void buildApplications() throws IOException {
        String settings = text("cluster: shop", "zone-preference", "read-timeout");
        ApplicationJar.write(
                network.directory().resolve("orders.jar"),
                "orders",
                Set.of(STARTER),
                settings,
                "gossip.discovery.services: [{name: payments, port: 8080}]");
        ExampleCode.file("""
                import io.gossipdiscovery.spring.discovery.InstanceFilter;
                import org.springframework.beans.factory.annotation.*;
                import org.springframework.cloud.client.discovery.DiscoveryClient;
                import org.springframework.context.annotation.*;
                import org.springframework.web.bind.annotation.*;

                @RestController
                public class Caller {
                    @Autowired @Lazy DiscoveryClient client;

                    public static void main(String[] args) { io.gossipdiscovery.guides.Application.main(args); }

                    @GetMapping("/hosts/{service}")
                    String hosts(@PathVariable String service) {
                        return String.join("\\n", client.getInstances(service).stream().map(it -> it.getHost()).toList());
                    }
                    %s
                }
                """.formatted(text("InstanceFilter")))
                .build(
                        network,
                        "shop.jar",
                        Set.of(STARTER),
                        settings,
                        "{spring.application.name: shop, spring.main.sources: com.example.Caller, calls: orders}");
    }

    private static void print(String span, long nanos) {
        System.out.printf("From %s: %d ms%n", span, Duration.ofNanos(nanos).toMillis());
    }

    /** The machines 1 to 3 run {@code orders} and {@code payments}, and the machine 4 calls {@code orders}. */
    private final class Region {
        private final String name;
        private final String prefix;
        private final List<Server> orders = new ArrayList<>();
        private Server caller;

        Region(String name, String prefix) {
            this.name = name;
            this.prefix = prefix;
        }

        void start() {
            for (int number = 1; number <= 3; number++) {
                orders.add(start(number, "orders").awaitOutput("Started Application"));
            }
            caller = start(4, "shop").awaitOutput(Application.CALL);
        }

        Server start(int number, String application) {
            String environment = "GOSSIP_DISCOVERY_ZONE=%s GOSSIP_DISCOVERY_SEEDS=%s".formatted(name, SEEDS);
            return on(prefix + number).start("%s java -jar %s.jar".formatted(environment, application));
        }

        Stream<Machine> machines() {
            return Stream.of(1, 2, 3, 4).map(it -> on(prefix + it));
        }

        String[] origins() {
            return Stream.of(1, 2, 3).map(it -> "http://" + prefix + it).toArray(String[]::new);
        }

        /** Returns the origins that the caller's {@code DiscoveryClient} lists. */
        List<String> listed(String service) {
            return on(prefix + 4)
                    .run("curl -fsS localhost:8080/hosts/" + service)
                    .lines()
                    .map(host -> "http://" + host)
                    .sorted()
                    .toList();
        }

        void awaitAllListed() {
            eventually(() -> assertThat(listed("orders")).hasSize(6));
        }

        /** Returns when this region first answered a call after a point in time. */
        long awaitCallFrom(Server anyCaller, long afterNanos) {
            return anyCaller.awaitLine(Application.CALL + "http://" + prefix, afterNanos);
        }

        void assertOnlyLocalAnswers(int first, int count) {
            // In steps, because each wait has a time limit.
            for (int end = first + 500; end <= first + count; end += 500) {
                int wanted = end;
                eventually(() -> assertThat(caller.calls().size()).isGreaterThanOrEqualTo(wanted));
            }
            assertThat(caller.calls().stream().skip(first).distinct()).containsOnly(origins());
        }
    }
}
