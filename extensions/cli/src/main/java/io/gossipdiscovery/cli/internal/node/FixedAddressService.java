package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A service at a fixed address that is registered by an agent (a node run from the command line).
 * The agent registers the service while its port accepts connections. If there are several agents,
 * the service stays listed as long as one of them can connect. A service on the agent's own machine
 * can also have a health check, and is drained when the agent stops. Thread-safe.
 */
final class FixedAddressService {

    /**
     * If a service on another machine stops answering, the agent reports it as unreachable for this
     * many failed probes, and then drops it. In the meantime, every node checks the service's port
     * for itself, in case only the agent's network is at fault.
     */
    private static final int UNREACHABLE_PROBES = 2;

    private static final Logger log = BackgroundLog.getLogger(FixedAddressService.class);
    private static final Pattern OPTION = Pattern.compile("([^=]+)=(?:(?:\\[(.+)]|([^:]+)):)?(\\d{1,5})");

    private final RunningNode node;
    private volatile Instance instance;
    private final ExternalState state;
    private final @Nullable HttpHealthCheck health;
    private int silent;
    private int failedProbes;
    private boolean isStopped;

    /** The status that was logged last: UNKNOWN while the port is closed, and null at the start. */
    private @Nullable InstanceStatus logged;

    /**
     * Checks the options without registering the service yet.
     *
     * @throws IllegalArgumentException if an option is wrong
     */
    FixedAddressService(RunningNode node, ServiceOptions.Service options) {
        String option = options.address;
        Matcher parts = OPTION.matcher(option.toLowerCase(Locale.ROOT));
        if (!parts.matches() || Integer.parseInt(parts.group(4)) == 0) {
            throw new IllegalArgumentException(
                    "--service is '" + option + "'. Write db=5432 for this machine, or db=HOST:5432.");
        }
        String given = parts.group(2) != null ? parts.group(2) : parts.group(3);
        if (given != null && !InstanceHostValidator.at(node.self().address()).allows(given)) {
            throw new IllegalArgumentException("--service is '"
                    + option
                    + "', which other machines cannot call. Leave out the host, or name one that they can reach.");
        }
        if (given != null && options.healthPath != null) {
            throw new IllegalArgumentException(
                    "--health checks only a service on this machine. Leave the host out of --service "
                            + option
                            + ", or run an agent on that host.");
        }
        if (!options.isProbed && options.healthPath != null) {
            throw new IllegalArgumentException(
                    "--no-probe forbids the --health check of --service " + option + ". Remove one of them.");
        }
        health = options.healthPath == null ? null : new HttpHealthCheck(options.healthPath);
        String host = given != null ? given : node.self().address().host();
        int port = Integer.parseInt(parts.group(4));
        this.node = node;
        state = given != null ? ExternalState.ELSEWHERE : ExternalState.BESIDE;
        String id = parts.group(1) + "-" + host.replace(':', '-') + "-" + port;
        // A service on this machine inherits the node's labels, such as the zone.
        Map<String, String> metadata = new HashMap<>(
                state == ExternalState.BESIDE ? node.diagnostics().config().labels() : Map.of());
        metadata.putAll(options.metadata());
        if (!options.isProbed) {
            metadata.put(Instance.PROBE, "false");
        }
        Instance bare = Instance.of(parts.group(1), id, host, port);
        try {
            instance = bare.withMetadata(metadata);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Change --tag or --metadata of --service " + option + ": " + e.getMessage(), e);
        }
    }

    Instance instance() {
        return instance;
    }

    /**
     * Returns whether the service has been registered, but does not appear in the local catalog
     * yet.
     */
    boolean isOnItsWay() {
        return isExternal() && listed().isEmpty();
    }

    /**
     * Opens a test connection to the service, and registers the service if that succeeds. If
     * connections are refused or keep timing out, this node eventually stops registering it. While
     * its health check fails, the service is registered as DOWN. This method blocks.
     */
    void probe() {
        followNodeAddress();
        TcpProbe.Result result = TcpProbe.once(instance.host(), instance.port());
        if (result == TcpProbe.Result.ACCEPTED && health != null) {
            update(result, health.failure(Address.of(instance.host(), instance.port())));
        } else {
            update(result);
        }
    }

    private synchronized void followNodeAddress() {
        String nodeHost = node.self().address().host();
        if (!isStopped && state == ExternalState.BESIDE && !instance.host().equals(nodeHost)) {
            node.externalInstances().release(instance.key());
            instance = instance.withHost(nodeHost);
        }
    }

    /**
     * Ignores all further checks. If this agent registers the service as UP and it runs on this
     * machine, it is registered as DRAINING, so that callers move to other instances.
     *
     * @return whether the service is now draining
     */
    synchronized boolean drain() {
        isStopped = true;
        if (!isExternalBeside() || instance.status() != InstanceStatus.UP) {
            return false;
        }
        node.externalInstances().register(instance.withStatus(InstanceStatus.DRAINING), state);
        log.info("This agent drains {} at {}:{}", instance.service(), instance.host(), instance.port());
        return true;
    }

    /**
     * Removes the service from all catalogs if it runs on this machine. A service on another
     * machine does not stop with the agent, so it stays listed.
     *
     * @return whether the service was deregistered
     */
    synchronized boolean deregister() {
        if (!isExternalBeside()) {
            return false;
        }
        node.externalInstances().deregister(instance.key());
        return true;
    }

    private boolean isExternalBeside() {
        return state == ExternalState.BESIDE && isExternal();
    }

    private boolean isExternal() {
        return node.externalInstances().get(instance.key()).isPresent();
    }

    void update(TcpProbe.Result result) {
        update(result, Optional.empty());
    }

    private synchronized void update(TcpProbe.Result result, Optional<String> healthFailure) {
        if (isStopped) {
            return;
        }
        boolean isSilent = result == TcpProbe.Result.NO_REPLY || result == TcpProbe.Result.LOCAL_ERROR;
        silent = isSilent ? Math.min(silent + 1, TcpProbe.MAX_SILENT) : 0;
        if (result == TcpProbe.Result.ACCEPTED) {
            register(healthFailure);
        } else if (result == TcpProbe.Result.REFUSED || silent == TcpProbe.MAX_SILENT) {
            release(result == TcpProbe.Result.REFUSED ? "refuses connections" : "does not reply");
        }
    }

    private void register(Optional<String> healthFailure) {
        failedProbes = 0;
        instance = instance.withStatus(healthFailure.isEmpty() ? InstanceStatus.UP : InstanceStatus.DOWN);
        // Register the instance, unless another node has already registered it with different
        // attributes. The two nodes would otherwise keep overwriting each other's registration.
        if (isExternal()
                || listed().filter(it -> it.isRegistered() && !isEqual(it)).isEmpty()) {
            node.externalInstances().register(instance, state);
        }
        if (logged != instance.status() && healthFailure.isEmpty()) {
            log.info("This agent lists {} at {}:{}", instance.service(), instance.host(), instance.port());
        } else if (logged != instance.status()) {
            log.warn(
                    "{} at {}:{} gets no calls until its health check passes: {}",
                    instance.service(),
                    instance.host(),
                    instance.port(),
                    healthFailure.orElseThrow());
        }
        logged = instance.status();
    }

    private void release(String reason) {
        if (state == ExternalState.ELSEWHERE && isExternal() && failedProbes++ < UNREACHABLE_PROBES) {
            node.externalInstances().register(instance, ExternalState.UNREACHABLE);
        } else {
            node.externalInstances().release(instance.key());
        }
        if (listed().filter(it -> !it.isRegistered() && externalStateOf(it) != ExternalState.UNREACHABLE)
                .isPresent()) {
            // Neither this node nor any other running node can reach the service, so remove it from
            // all catalogs.
            node.externalInstances().deregister(instance.key());
        }
        if (logged != InstanceStatus.UNKNOWN) {
            log.warn(
                    "{} at {}:{} {}. This agent does not list it until it can connect",
                    instance.service(),
                    instance.host(),
                    instance.port(),
                    reason);
        }
        logged = InstanceStatus.UNKNOWN;
    }

    private boolean isEqual(CatalogEntry entry) {
        return entry.instance().equals(instance)
                && entry.isExternal()
                && (externalStateOf(entry) == ExternalState.BESIDE) == (state == ExternalState.BESIDE);
    }

    private static ExternalState externalStateOf(CatalogEntry entry) {
        return entry.external().orElseThrow().state();
    }

    private Optional<CatalogEntry> listed() {
        return node.catalog().all(instance.service()).stream()
                .filter(it -> it.isRegistered() || it.isExternal())
                .filter(it -> it.instance().id().equals(instance.id()))
                .findFirst();
    }
}
