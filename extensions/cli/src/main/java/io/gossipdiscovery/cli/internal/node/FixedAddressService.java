package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.shared.BackgroundLog;
import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.node.Instances;
import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A service at a fixed address that is announced by an agent (a node run from the command line).
 * The agent announces the service while its port accepts connections. If there are several agents,
 * the service stays listed as long as one of them can connect. Not thread-safe.
 */
final class FixedAddressService {

    /**
     * If a service on another machine stops answering, the agent announces it as unreachable for
     * this many failed probes, and then drops it. In the meantime, every node checks the service's
     * port for itself, in case only the agent's network is at fault.
     */
    private static final int DOUBTED_PROBES = 2;

    private static final Logger log = BackgroundLog.getLogger(FixedAddressService.class);
    private static final Pattern OPTION =
            Pattern.compile("([^=]+)=(?:(?:\\[(.+)]|([^:]+)):)?(\\d{1,5})");

    private final GossipDiscovery node;
    private volatile Instance instance;
    private final Holding holding;
    private int silent;
    private int doubts;
    private @Nullable Boolean wasUp;

    /**
     * Parses the option without announcing the service yet.
     *
     * @param option {@code NAME=PORT} or {@code NAME=HOST:PORT}
     * @throws IllegalArgumentException if it is wrong
     */
    FixedAddressService(GossipDiscovery node, String option) {
        Matcher parts = OPTION.matcher(option.toLowerCase(Locale.ROOT));
        if (!parts.matches() || Integer.parseInt(parts.group(4)) == 0) {
            throw new IllegalArgumentException(
                    "--service is '"
                            + option
                            + "'. Write db=5432 for this machine, or db=HOST:5432.");
        }
        String given = parts.group(2) != null ? parts.group(2) : parts.group(3);
        if (given != null && !Instances.isAllowedHost(given, node.self().address())) {
            throw new IllegalArgumentException(
                    "--service is '"
                            + option
                            + "', which other machines cannot call. Leave out the host, or name one that they can reach.");
        }
        String host = given != null ? given : node.self().address().host();
        int port = Integer.parseInt(parts.group(4));
        this.node = node;
        holding = given != null ? Holding.ELSEWHERE : Holding.BESIDE;
        String id = parts.group(1) + "-" + host.replace(':', '-') + "-" + port;
        // A service on this machine inherits the node's labels, such as the zone.
        Map<String, String> metadata =
                holding == Holding.BESIDE ? NodeAccess.inspect(node).config().labels() : Map.of();
        instance = Instance.of(parts.group(1), id, host, port).withMetadata(metadata);
    }

    /** Tells all nodes that they must not connect to the service in order to check it. */
    void forbidProbes() {
        instance = instance.withMetadata(Instance.PROBE, "false");
    }

    Instance instance() {
        return instance;
    }

    /**
     * Returns whether the service has been announced, but does not appear in the local catalog yet.
     * Thread-safe.
     */
    boolean isOnItsWay() {
        return node.held().get(instance.key()).isPresent() && listed().isEmpty();
    }

    /**
     * Opens a test connection to the service, and announces the service if that succeeds. If
     * connections are refused or keep timing out, this node eventually stops announcing it.
     */
    void probe() {
        String nodeHost = node.self().address().host();
        if (holding == Holding.BESIDE && !instance.host().equals(nodeHost)) {
            node.held().release(instance.key()); // The node's address has changed.
            instance = instance.withHost(nodeHost);
        }
        update(TcpProbe.once(instance.host(), instance.port()));
    }

    void update(TcpProbe.Result result) {
        boolean isSilent =
                result == TcpProbe.Result.NO_REPLY || result == TcpProbe.Result.LOCAL_ERROR;
        silent = isSilent ? Math.min(silent + 1, TcpProbe.MAX_SILENT) : 0;
        if (result == TcpProbe.Result.ACCEPTED) {
            hold();
        } else if (result == TcpProbe.Result.REFUSED || silent == TcpProbe.MAX_SILENT) {
            release(result == TcpProbe.Result.REFUSED ? "refuses connections" : "does not reply");
        }
    }

    private void hold() {
        doubts = 0;
        // Announce the instance, unless another node already announces it with different
        // attributes. The two nodes would otherwise keep overwriting each other's announcement.
        if (listed().filter(it -> !it.isOrphan() && !isEqual(it)).isEmpty()) {
            node.held().hold(instance, holding);
        }
        if (!Boolean.TRUE.equals(wasUp)) {
            log.info(
                    "This agent lists {} at {}:{}",
                    instance.service(),
                    instance.host(),
                    instance.port());
        }
        wasUp = true;
    }

    private void release(String reason) {
        if (holding == Holding.ELSEWHERE
                && node.held().get(instance.key()).isPresent()
                && doubts++ < DOUBTED_PROBES) {
            node.held().hold(instance, Holding.UNREACHABLE);
        } else {
            node.held().release(instance.key());
        }
        if (listed().filter(it -> it.isOrphan() && holdingOf(it) != Holding.UNREACHABLE)
                .isPresent()) {
            // Neither this node nor any other running node can reach the service, so remove it from
            // all catalogs.
            node.held().withdraw(instance.key());
        }
        if (!Boolean.FALSE.equals(wasUp)) {
            log.warn(
                    "{} at {}:{} {}. This agent does not list it until it can connect",
                    instance.service(),
                    instance.host(),
                    instance.port(),
                    reason);
        }
        wasUp = false;
    }

    private boolean isEqual(CatalogEntry entry) {
        return entry.instance().equals(instance)
                && entry.isHeld()
                && (holdingOf(entry) == Holding.BESIDE) == (holding == Holding.BESIDE);
    }

    private static Holding holdingOf(CatalogEntry entry) {
        return entry.hold().orElseThrow().holding();
    }

    private Optional<CatalogEntry> listed() {
        return node.catalog().all(instance.service()).stream()
                .filter(it -> it.instance().id().equals(instance.id()))
                .findFirst();
    }
}
