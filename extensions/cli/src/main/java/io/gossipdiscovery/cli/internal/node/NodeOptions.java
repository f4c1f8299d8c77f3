package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.cli.internal.DefaultPort;
import io.gossipdiscovery.config.StartFailedException;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/**
 * The command line options for a node's addresses, with the same defaults as the Spring Boot
 * starter. This class also starts and stops the node.
 */
final class NodeOptions {
    /** Maximum time to tell the other nodes that this one leaves. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    @Option(
            names = "--bind",
            paramLabel = "IP",
            description = "Address for gossip. Any but loopback needs the key. Default: 127.0.0.1")
    private String bind = "127.0.0.1";

    @Option(
            names = "--bind-port",
            paramLabel = "PORT",
            description = "Port for gossip, UDP and TCP. Default: the first free one from 7946")
    private @Nullable Integer bindPort;

    @Option(
            names = "--advertise",
            paramLabel = "IP",
            description = "Address that others use. Default: --bind, or the one that leads to the first seed")
    private String advertise = "";

    @Option(
            names = "--advertise-port",
            paramLabel = "PORT",
            description = "Port that other nodes use, behind a port mapping")
    private int advertisePort;

    @Option(names = "--zone", paramLabel = "NAME", description = "Availability zone")
    private String zone = "";

    /**
     * Starts a node. It joins in the background.
     *
     * @param firstInstances returns the instances with which the node starts, given its address and its labels
     * @throws IllegalArgumentException if an option is wrong. The message names it
     */
    Node start(SharedOptions shared, BiFunction<Address, Map<String, String>, List<Instance>> firstInstances) {
        // Set a fixed machine id. Netty uses it only for channel ids, and would log a warning if it
        // finds no network interface.
        System.setProperty("io.netty.machineId", "02:00:00:00:00:01");
        try {
            NodeConfig config = config(shared);
            return start(config, address -> firstInstances.apply(address, config.labels()));
        } catch (StartFailedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private Node start(NodeConfig config, Function<Address, List<Instance>> firstInstances) {
        try {
            return Node.startWith(config, firstInstances);
        } catch (StartFailedException e) {
            if (e.reason() != StartFailedException.Reason.PORT_TAKEN || bindPort != null || advertisePort != 0) {
                throw e;
            }
            return Node.startWith(config.bind(it -> it.withPorts(0, 0)), firstInstances);
        }
    }

    /** Announces to the cluster that the node is leaving, and then closes the node. */
    static void leave(Node node) {
        try (node) {
            // If the announcement fails, peers notice the closed port anyway.
            DaemonThreads.await(node.leave(GRACE), GRACE.plusSeconds(1).toNanos());
        }
    }

    NodeConfig config(SharedOptions shared) {
        Address bound = ip("--bind", bind);
        if (bindPort != null && (bindPort < 0 || bindPort > 65535) || advertisePort < 0 || advertisePort > 65535) {
            throw new IllegalArgumentException("--bind-port and --advertise-port must be 0 to 65535.");
        }
        List<String> seeds = shared.seeds().isEmpty()
                ? DefaultSeeds.of(bound)
                : shared.seeds().stream().map(DefaultPort::seed).toList();
        Address advertised = advertise.isEmpty() ? bound : ip("--advertise", advertise);
        if (advertised.isLoopback()) {
            checkSeedsAreHere(seeds);
        }
        return shared.applyTo(bound.isLoopback() ? NodeConfig.local() : NodeConfig.lan())
                .seeds(seeds)
                .labels(zone.isBlank() ? Map.of() : Map.of(NodeMetadata.ZONE, zone))
                .bind(it -> it.withAddress(bound.host())
                        .withPorts(
                                bindPort == null ? DefaultSeeds.FIRST_PORT : bindPort,
                                bindPort == null ? DefaultSeeds.LAST_PORT : bindPort)
                        .withAdvertisedAddress(advertised.equals(bound) ? "" : advertised.host())
                        .withAdvertisedPort(advertisePort));
    }

    private static void checkSeedsAreHere(List<String> texts) {
        String problem = "This node listens on loopback, where other machines cannot reach it.";
        String fix = "add --bind 0.0.0.0 and the key of the cluster.";
        boolean isLiteral = Seeds.parse(texts).isLiteral();
        if (isLiteral && Seeds.parse(texts).resolve().stream().noneMatch(OwnAddresses::has)) {
            throw new IllegalArgumentException(problem + " All seeds are on other machines, so " + fix);
        }
        if (!isLiteral && texts.stream().noneMatch(it -> it.matches("localhost(:.*)?"))) {
            LoggerFactory.getLogger(NodeOptions.class).warn("{} If the seeds are on other machines, {}", problem, fix);
        }
    }

    private static Address ip(String option, String text) {
        try {
            return Address.of(text, 1);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    option + " is '" + text + "'. Write an IP address without a port, such as 10.0.0.7.", e);
        }
    }
}
