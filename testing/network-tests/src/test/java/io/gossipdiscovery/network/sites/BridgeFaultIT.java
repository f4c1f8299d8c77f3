package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.network.sites.Fact.called;
import static io.gossipdiscovery.network.sites.Fact.listed;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.RequiresNamespaces;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two agents each register half of 20 providers and serve Consul's API. A member of their cluster
 * calls the providers. The faults form one story, so that the processes start only once.
 */
@RequiresNamespaces(wires = true)
@Tag("release")
class BridgeFaultIT {
    /** How long each fault is observed after it has been noticed. */
    private static final Duration FAULT_TIME = Duration.ofSeconds(10);

    /** The networks of the two agents. The providers and the caller are in the first one. */
    private static final List<String> NETWORKS = List.of("eu", "dmz");

    private static final int GOSSIP_PORT = 7946;
    private static final int CONSUL_PORT = 8500;
    private static final int CALLER = 3;
    private static final int FIRST_PROVIDER = 11;
    private static final int LAST_PROVIDER = 30;

    private static final Pattern HOST = Pattern.compile("\"Address\":\"([^\"]+)\"");

    private static final String FIREWALL = """
            table ip fault {
              chain output {
                type filter hook output priority 0; policy accept;
                ip daddr { %s } meta l4proto tcp %s
              }
            }
            """;

    private final StringBuffer log = new StringBuffer();

    /** The running agents by their network. */
    private final Map<String, ChildProcess> agents = new HashMap<>();

    private Sites sites;

    @Test
    void onlyAKilledProviderLeavesTheLists() throws IOException {
        try (Sites two = new Sites(NETWORKS.toArray(String[]::new))) {
            sites = two;
            startProviders(FIRST_PROVIDER, LAST_PROVIDER - 2);
            ChildProcess lastButOne = startProviders(LAST_PROVIDER - 1, LAST_PROVIDER - 1);
            ChildProcess last = startProviders(LAST_PROVIDER, LAST_PROVIDER);
            startAgentsAndCaller();

            providersStayWhileTheirAgentCannotConnect("drop", "does not reply", NETWORKS);
            // A node that has peers believes the refusals that it gets, but no other node does.
            providersStayWhileTheirAgentCannotConnect("reject with tcp reset", "refuses connections", List.of("eu"));
            onlyThisProviderLeaves(last, providers(FIRST_PROVIDER, LAST_PROVIDER - 1));
            providersOutliveTheirAgent(providers(FIRST_PROVIDER, LAST_PROVIDER - 1));
            onlyThisProviderLeaves(lastButOne, providers(FIRST_PROVIDER, LAST_PROVIDER - 2));
        } catch (AssertionError | RuntimeException e) {
            System.err.println(log);
            throw e;
        }
    }

    /**
     * For the second agent, all providers look as if they had stopped.
     *
     * @param action what the firewall does with the connections of that agent
     * @param warning the text in the log which shows that the agent has noticed the fault
     * @param networks the networks whose bridges must keep all providers
     */
    private void providersStayWhileTheirAgentCannotConnect(String action, String warning, List<String> networks) {
        String hosts = providers(FIRST_PROVIDER, LAST_PROVIDER);
        awaitCalled(hosts);
        nothingIsLostDuring(hosts, () -> {
            int start = log.length();
            sites.wan().nft("dmz", FIREWALL.formatted(hosts, action));
            RealCluster.await("the agent notices the fault", () -> log.indexOf(warning, start) >= 0, () -> log);
            assertAllStayListed(hosts, networks);
            sites.wan().nft("dmz", "delete table ip fault");
            awaitCalled(hosts);
        });
    }

    private void providersOutliveTheirAgent(String hosts) {
        awaitCalled(hosts);
        nothingIsLostDuring(hosts, () -> {
            agents.remove("dmz").end();
            sites.await("eu", Fact.MEMBERS, "2");
            assertAllStayListed(hosts, List.of("eu"));
        });
    }

    private void onlyThisProviderLeaves(ChildProcess provider, String survivors) {
        long killed = provider.kill();
        sites.await("eu", listed("orders"), survivors);
        awaitLists("", survivors);
        assertThat(sites.facts().values("eu", listed("orders"), killed)).containsOnly(survivors);
    }

    private void nothingIsLostDuring(String hosts, Runnable fault) {
        long beginning = System.nanoTime();
        Calls calls = sites.callDuring("eu", CALLER, "orders", fault);
        assertThat(calls.failed()).as("%s", calls).isZero();
        assertThat(sites.facts().values("eu", called("orders"), beginning)).doesNotContain("");
        assertThat(sites.facts().values("eu", listed("orders"), beginning)).isSubsetOf(hosts);
    }

    /** Providers that no agent confirms may be critical, because the others can take the calls. */
    private void assertAllStayListed(String hosts, List<String> networks) {
        long end = System.nanoTime() + FAULT_TIME.toNanos();
        do {
            RealCluster.pause(Duration.ofMillis(200));
            for (String network : networks) {
                assertThat(list(network, "")).as(network).isEqualTo(hosts);
                assertThat(list(network, "?passing")).as(network).isNotEmpty();
            }
        } while (System.nanoTime() - end < 0);
    }

    private void awaitCalled(String hosts) {
        sites.await("eu", called("orders"), hosts);
        awaitLists("?passing", hosts);
    }

    private void awaitLists(String query, String hosts) {
        RealCluster.await(
                "all bridges list " + hosts, () -> lists(query).stream().allMatch(hosts::equals), () -> lists(query));
    }

    /** Returns for each running agent the sorted hosts that it lists in Consul's API. */
    private List<String> lists(String query) {
        return agents.keySet().stream().map(network -> list(network, query)).toList();
    }

    private String list(String network, String query) {
        String url = "http://%s:%d/v1/health/service/orders%s".formatted(sites.hosts(network, 1), CONSUL_PORT, query);
        return HOST.matcher(sites.ask("eu", CALLER, "get " + url))
                .results()
                .map(it -> it.group(1))
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }

    private String providers(int first, int last) {
        return sites.hosts("eu", IntStream.rangeClosed(first, last).toArray());
    }

    private void startAgentsAndCaller() {
        sites.wan().openPort("udp", GOSSIP_PORT);
        sites.wan().openPort("tcp", GOSSIP_PORT);
        sites.wan().openPort("tcp", CONSUL_PORT);
        sites.start("eu", CALLER);
        sites.awaitStarted();
        startAgent("eu", providers(FIRST_PROVIDER, 20));
        startAgent("dmz", providers(21, LAST_PROVIDER));
        sites.await("eu", Fact.MEMBERS, "3");
    }

    private void startAgent(String network, String providers) {
        String host = sites.hosts(network, 1);
        String consul = host + ":" + CONSUL_PORT;
        List<String> command =
                sites.gossipCommand("eu", "agent", "--bind=" + host, "--consul=" + consul, "--open=consul");
        for (String provider : providers.split(",")) {
            command.add("--service=orders=" + provider + ":" + Wan.SERVICE_PORT);
        }
        agents.put(network, sites.startProgram(network, command, log));
        RealCluster.await("the agent listens", () -> log.indexOf("consul at " + consul) >= 0, () -> log);
    }

    private ChildProcess startProviders(int first, int last) {
        return sites.startMain("eu", Providers.class, providers(first, last).split(","));
    }
}
