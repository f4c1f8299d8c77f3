package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.cli.internal.FatalErrors;
import io.gossipdiscovery.cli.internal.Log;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * The {@code agent} command, which runs a node until a signal stops the process. The node can also
 * register other programs, run a bridge, and link this site to other sites.
 */
@Command(
        name = "agent",
        description = {
            "Experimental: runs a node that serves programs without the library, or links sites.",
            "A port without a host is for this machine only. Without any, the agent is a seed."
        },
        exitCodeList = {"0:stopped by a signal", "2:wrong usage", "3:a fatal error, such as a full heap"})
public final class AgentCommand implements Callable<Integer> {

    /**
     * Maximum time to wait until all nodes know that a service drains or is deregistered. After
     * that, the agent continues to stop.
     */
    private static final Duration TELL_ALL = Duration.ofSeconds(2);

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private SharedOptions shared;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Mixin
    private ServiceOptions serviceOptions = new ServiceOptions();

    @Option(
            names = "--drain",
            paramLabel = "SECONDS",
            description = "On SIGTERM, time for the last calls to this machine's services. Default: 1")
    private double drainSeconds = 1;

    @Mixin
    private BridgeOptions bridgeOptions = new BridgeOptions();

    @Mixin
    private SiteOptions siteOptions = new SiteOptions();

    @Mixin
    private NodeOptions nodeOptions = new NodeOptions();

    @Override
    public Integer call() throws InterruptedException {
        Log.show();
        try {
            if (!(drainSeconds >= 0)) {
                throw new IllegalArgumentException("--drain is negative. Write 0 or more seconds.");
            }
            BridgeConfig config = bridgeOptions.config();
            Optional<SiteSettings> sites = siteOptions.config();
            RunningNode node = nodeOptions.start(shared);
            try {
                warnIfOnlyGossipIsLocal(node, config, sites);
                serve(node, config, sites);
            } finally {
                NodeOptions.leave(node);
            }
            return 0;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private static void warnIfOnlyGossipIsLocal(RunningNode node, BridgeConfig config, Optional<SiteSettings> sites) {
        Stream.concat(config.ports().values().stream(), sites.flatMap(SiteSettings::listen).stream())
                .filter(it ->
                        node.self().address().isLoopback() && !it.getAddress().isLoopbackAddress())
                .findFirst()
                .ifPresent(it -> LoggerFactory.getLogger(AgentCommand.class)
                        .warn(
                                "This agent serves other machines on port {}, but gossips only on loopback, so it finds no application or agent on another machine. Add --bind 0.0.0.0, --seed and --key-file.",
                                it.getPort()));
    }

    private void serve(RunningNode node, BridgeConfig config, Optional<SiteSettings> sites)
            throws InterruptedException {
        List<FixedAddressService> fixed = serviceOptions.services().stream()
                .map(it -> new FixedAddressService(node, it))
                .toList();
        Semaphore signals = new Semaphore(0);
        Signals.handle(signals::release, "TERM", "INT", "HUP");
        // Use one thread for each service, so that a probe that hangs does not delay the others.
        ScheduledExecutorService probes = Executors.newScheduledThreadPool(fixed.size());
        Bridge bridge = null;
        LinkNode links = null;
        try {
            startProbes(node, fixed, probes);
            links = sites.map(it -> LinkNode.start(node, it)).orElse(null);
            bridge = config.ports().isEmpty()
                    ? null
                    : Bridge.start(node, config, links == null ? Map::of : links::counters);
            FatalErrors.endProcess();
            HeapShrinker.keep();
            signals.acquire();
            // The bridge and the links are still open, so that their clients learn of the drain.
            drainAndDeregister(node, fixed, signals);
        } finally {
            if (links != null) {
                links.close();
            }
            if (bridge != null) {
                bridge.close();
            }
            probes.shutdown();
            probes.awaitTermination(2, TimeUnit.SECONDS);
        }
    }

    /**
     * Moves callers away from the services on this machine, and then removes these services. A
     * further signal ends the wait for the last calls.
     */
    private void drainAndDeregister(RunningNode node, List<FixedAddressService> fixed, Semaphore signals)
            throws InterruptedException {
        boolean isDraining = false;
        for (FixedAddressService service : fixed) {
            isDraining |= service.drain();
        }
        if (isDraining) {
            tellAll(node);
            signals.tryAcquire(Math.round(drainSeconds * 1000), TimeUnit.MILLISECONDS);
        }
        boolean isDeregistered = false;
        for (FixedAddressService service : fixed) {
            isDeregistered |= service.deregister();
        }
        if (isDeregistered) {
            tellAll(node);
        }
    }

    private static void tellAll(RunningNode node) {
        node.awaitVisible(1, TELL_ALL).exceptionally(failure -> null).join();
    }

    /**
     * Starts probing the services given with {@code --service}. Waits up to 2 s for the first
     * results, so that the bridge does not initially report these services as unknown.
     */
    private static void startProbes(RunningNode node, List<FixedAddressService> fixed, ScheduledExecutorService probes)
            throws InterruptedException {
        Set<FixedAddressService> unchecked = ConcurrentHashMap.newKeySet();
        unchecked.addAll(fixed);
        CountDownLatch listed = new CountDownLatch(1);
        Runnable look = () -> {
            if (unchecked.isEmpty() && fixed.stream().noneMatch(FixedAddressService::isOnItsWay)) {
                listed.countDown();
            }
        };
        Subscription watch = node.watch(catalog -> look.run());
        for (FixedAddressService service : fixed) {
            Runnable check = () -> {
                check(service, service.instance().canBeProbed());
                unchecked.remove(service);
                look.run();
            };
            probes.scheduleWithFixedDelay(check, 0, 1, TimeUnit.SECONDS);
        }
        listed.await(2, TimeUnit.SECONDS);
        watch.close();
    }

    private static void check(FixedAddressService service, boolean isProbed) {
        try {
            if (isProbed) {
                service.probe();
            } else {
                service.update(TcpProbe.Result.ACCEPTED);
            }
        } catch (IllegalArgumentException e) { // Imports have used up the node's capacity.
            LoggerFactory.getLogger(AgentCommand.class)
                    .warn(
                            "This agent cannot list {}, and tries again: {}",
                            service.instance().id(),
                            e.getMessage());
        }
    }
}
