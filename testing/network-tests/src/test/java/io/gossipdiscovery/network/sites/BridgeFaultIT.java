package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.network.sites.Fact.called;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.RequiresNamespaces;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Two agents are the Eureka bridges of 20 providers, and a member of their cluster calls these. The
 * faults form one story, because a new bridge answers only after 40 seconds.
 *
 * <p>With {@code -Dnetwork.netflix-timing=true}, the providers send a heartbeat every 30 seconds,
 * their leases last for 90 seconds, and the cut lasts for 130 seconds.
 */
@RequiresNamespaces(wires = true)
@Tag("release")
class BridgeFaultIT {
    private static final boolean HAS_NETFLIX_TIMING = Boolean.getBoolean("network.netflix-timing");
    private static final int HEARTBEAT_SECONDS = HAS_NETFLIX_TIMING ? 30 : 1;
    private static final Duration FAULT_TIME = Duration.ofSeconds(HAS_NETFLIX_TIMING ? 130 : 10);

    /** The networks of the two bridges. The providers and the caller are in the first one. */
    private static final List<String> NETWORKS = List.of("eu", "dmz");

    private static final int GOSSIP_PORT = 7946;
    private static final int EUREKA_PORT = 8761;
    private static final int CALLER = 3;
    private static final int FIRST_PROVIDER = 11;
    private static final int LAST_PROVIDER = 30;

    /** The providers use this address of each bridge, so a cut does not hinder the test's reads. */
    private static final int FRONT = 100;

    private static final Pattern HOST_THAT_IS_UP =
            Pattern.compile("<hostName>([^<]+)</hostName>(?:(?!</instance>).)*<status>UP</status>");

    private static final String FIREWALL =
            """
            table ip fault {
              chain output {
                type filter hook output priority 0; policy accept;
                %s reject with tcp reset
              }
            }
            """;

    private final List<StringBuffer> logs = new ArrayList<>();
    private Sites sites;

    @Test
    void onlyAKilledProviderLeavesTheLists() throws IOException {
        try (Sites two = new Sites(NETWORKS.toArray(String[]::new))) {
            sites = two;
            startBridgesAndCaller();
            startProviders("eu", FIRST_PROVIDER, 20);
            startProviders("dmz", 21, LAST_PROVIDER - 1);
            ChildProcess last = startProviders("dmz", LAST_PROVIDER, LAST_PROVIDER);
            awaitListed(providers(FIRST_PROVIDER, LAST_PROVIDER));

            String heartbeats =
                    "ip daddr { %s, %s } tcp dport %d"
                            .formatted(
                                    sites.hosts("eu", FRONT),
                                    sites.hosts("dmz", FRONT),
                                    EUREKA_PORT);
            // For the second bridge, the providers also look as if they had stopped.
            String connections =
                    "ip daddr { %s } meta l4proto tcp"
                            .formatted(providers(FIRST_PROVIDER, LAST_PROVIDER));
            sites.wan().nft("dmz", FIREWALL.formatted(connections));
            nothingIsLostWhileRejecting("eu", heartbeats, "heartbeats of many clients");
            sites.wan().nft("dmz", "delete table ip fault");

            long killed = last.kill();
            String survivors = providers(FIRST_PROVIDER, LAST_PROVIDER - 1);
            awaitListed(survivors);
            assertThat(sites.facts().values("eu", called("orders"), killed))
                    .containsOnly(survivors);
        } catch (AssertionError | RuntimeException e) {
            logs.forEach(System.err::println);
            throw e;
        }
    }

    /** Rejects some packets of a network. The problem proves that the bridges have noticed it. */
    private void nothingIsLostWhileRejecting(String network, String packets, String problem) {
        long beginning = System.nanoTime();
        Calls calls =
                sites.callDuring(
                        "eu",
                        CALLER,
                        "orders",
                        () -> {
                            sites.wan().nft(network, FIREWALL.formatted(packets));
                            assertAllStayListed(FAULT_TIME);
                            assertThat(sites.gossip("eu", "members").output()).contains(problem);
                            sites.wan().nft(network, "delete table ip fault");
                            assertAllStayListed(Duration.ofSeconds(HEARTBEAT_SECONDS + 1));
                        });
        System.out.printf("Rejected '%s' for %s: %s%n", packets, FAULT_TIME, calls);
        assertThat(calls.failed()).as("%s", calls).isZero();
        assertThat(sites.facts().values("eu", called("orders"), beginning)).doesNotContain("");
    }

    private void assertAllStayListed(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        do {
            RealCluster.pause(Duration.ofMillis(200));
            assertThat(lists()).containsOnly(providers(FIRST_PROVIDER, LAST_PROVIDER));
        } while (System.nanoTime() - end < 0);
    }

    private void awaitListed(String hosts) {
        sites.await("eu", called("orders"), hosts);
        RealCluster.await(
                "both bridges list " + hosts,
                () -> lists().stream().allMatch(hosts::equals),
                this::lists);
    }

    /** Returns for each bridge the sorted hosts that it lists as UP. */
    private List<String> lists() {
        return NETWORKS.stream().map(this::list).toList();
    }

    private String list(String network) {
        String url = "http://%s:%d/eureka/apps".formatted(sites.hosts(network, 1), EUREKA_PORT);
        return HOST_THAT_IS_UP
                .matcher(sites.ask("eu", CALLER, "http GET " + url))
                .results()
                .map(it -> it.group(1))
                .sorted()
                .collect(Collectors.joining(","));
    }

    private String providers(int first, int last) {
        return sites.hosts("eu", IntStream.rangeClosed(first, last).toArray());
    }

    private void startBridgesAndCaller() {
        sites.wan().openPort("udp", GOSSIP_PORT);
        sites.wan().openPort("tcp", GOSSIP_PORT);
        sites.wan().openPort("tcp", EUREKA_PORT);
        sites.start("eu", CALLER);
        for (String network : NETWORKS) {
            List<String> agent =
                    sites.gossipCommand(
                            "eu",
                            "agent",
                            "--bind=" + sites.hosts(network, 1),
                            "--eureka=0.0.0.0:" + EUREKA_PORT,
                            "--open=eureka");
            logs.add(sites.startProgram(network, agent));
        }
        sites.awaitStarted();
        sites.await("eu", Fact.MEMBERS, "3");
    }

    /** Starts a JVM with providers that send their heartbeats to the bridge of a network. */
    private ChildProcess startProviders(String network, int first, int last) {
        String bridge = sites.hosts(network, FRONT) + ":" + EUREKA_PORT;
        return sites.startMain(
                "eu",
                EurekaProviders.class,
                "" + HEARTBEAT_SECONDS,
                bridge,
                providers(first, last));
    }
}
