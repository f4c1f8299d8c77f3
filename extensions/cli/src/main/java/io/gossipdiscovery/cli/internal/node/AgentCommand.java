package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.RunningBridge;
import io.gossipdiscovery.bridge.internal.TextSettings;
import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;
import io.gossipdiscovery.cli.internal.FatalErrors;
import io.gossipdiscovery.cli.internal.Log;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;

import org.slf4j.LoggerFactory;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The {@code agent} command, which runs a node until a signal stops the process. The node can also
 * serve registry APIs such as Eureka's, and link this site to other sites.
 */
@Command(
        name = "agent",
        description = {
            "Runs a node that serves programs without the library, or links this site to others.",
            "A port without a host is for this machine only. Without any, the agent is a seed."
        },
        exitCodeList = {
            "0:stopped by a signal",
            "2:wrong usage",
            "3:a fatal error, such as a full heap"
        })
public final class AgentCommand implements Callable<Integer> {
    private static final String COPY_FROM_VARIABLE = "GOSSIP_DISCOVERY_BRIDGE_COPYFROM";
    private static final String PORT = "[HOST:]PORT";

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

    @Mixin private ServiceOptions serviceOptions = new ServiceOptions();

    @Option(
            names = "--drain",
            paramLabel = "SECONDS",
            description =
                    "On SIGTERM, time for the last calls to this machine's services. Default: 1")
    private double drainSeconds = 1;

    // The following options are looked up by name in setting().

    @Option(
            names = "--eureka",
            paramLabel = PORT,
            description = "Serve Eureka's API, usually at 8761")
    private String eureka = "";

    @Option(
            names = "--consul",
            paramLabel = PORT,
            description = "Serve Consul's API for reading, usually at 8500")
    private String consul = "";

    @Option(names = "--dns", paramLabel = PORT, description = "Serve DNS, usually at 8600")
    private String dns = "";

    @Option(
            names = "--prometheus",
            paramLabel = PORT,
            description = "Serve only targets for Prometheus, and the agent's metrics and health")
    private String prometheus = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "Ask HTTP clients for a token of this file")
    private String tokenFile = "";

    @Option(
            names = "--open",
            paramLabel = "API",
            split = ",",
            description =
                    "Let everybody use this port without a token: eureka, consul, dns or prometheus")
    private List<String> open = List.of();

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            description = "Serve HTTPS with these certificates (PEM)")
    private String tlsCertificate = "";

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "Their private key (PEM, PKCS #8)")
    private String tlsKey = "";

    @Option(
            names = "--copy-from",
            paramLabel = "URL",
            split = ",",
            description =
                    "Copy this Eureka server while it answers. If the URL has a password, set "
                            + COPY_FROM_VARIABLE
                            + " instead")
    private List<String> copyFrom = List.of();

    @Option(
            names = "--no-probe",
            paramLabel = "SERVICE",
            split = ",",
            description = "Do not connect to this service to see whether it runs. * is any text")
    private List<String> noProbe = List.of();

    @Option(
            names = "--datacenter",
            paramLabel = "NAME",
            description = "Name in Consul's API and DNS. Default: the site, or dc1")
    private String datacenter = "";

    @Option(
            names = "--domain",
            paramLabel = "NAME",
            description = "End of the names in DNS. Default: consul")
    private String domain = "";

    @Mixin private SiteOptions siteOptions = new SiteOptions();
    @Mixin private NodeOptions nodeOptions = new NodeOptions();

    @Override
    public Integer call() throws InterruptedException {
        Log.show();
        try {
            if (!(drainSeconds >= 0)) {
                throw new IllegalArgumentException("--drain is negative. Write 0 or more seconds.");
            }
            BridgeConfig config = bridgeConfig();
            Optional<SiteSettings> sites = ofLinks(siteOptions::config);
            RunningNode node = nodeOptions.start(shared);
            try {
                warnIfOnlyGossipIsLocal(node, config, sites);
                serve(node, config, sites);
            } finally {
                NodeOptions.leave(node);
            }
            return 0;
        } catch (BridgeSettingException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(name -> "--" + name));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private static void warnIfOnlyGossipIsLocal(
            RunningNode node, BridgeConfig config, Optional<SiteSettings> sites) {
        Stream.concat(
                        config.ports().values().stream(),
                        sites.flatMap(SiteSettings::listen).stream())
                .filter(
                        it ->
                                node.self().address().isLoopback()
                                        && !it.getAddress().isLoopbackAddress())
                .findFirst()
                .ifPresent(
                        it ->
                                LoggerFactory.getLogger(AgentCommand.class)
                                        .warn(
                                                "This agent serves other machines on port {}, but gossips only on loopback, so it finds no application or agent on another machine. Add --bind 0.0.0.0, --seed and --key-file.",
                                                it.getPort()));
    }

    /**
     * Runs a step that configures the site links. In its error messages, setting names are replaced
     * by the corresponding command line options.
     */
    private static <T> T ofLinks(Supplier<T> step) {
        try {
            return step.get();
        } catch (BridgeSettingException e) {
            throw new IllegalArgumentException(e.getMessage(SiteOptions::option), e);
        }
    }

    private BridgeConfig bridgeConfig() {
        TextSettings settings = new TextSettings(this::setting);
        for (String name : TextSettings.NAMES) {
            if (!settings.hasPort() && !name.equals("no-probe") && !setting(name).isBlank()) {
                throw new BridgeSettingException(
                        "{"
                                + name
                                + "} has no effect without a port. Add {eureka}, {consul}, {dns} or {prometheus}.");
            }
        }
        return settings.toConfig();
    }

    private String setting(String name) {
        if (name.equals("copy-from") && copyFrom.isEmpty()) {
            return shared.environment().getOrDefault(COPY_FROM_VARIABLE, "");
        }
        Object value = spec.findOption("--" + name).getValue();
        return value instanceof List<?> list
                ? String.join(",", list.stream().map(String::valueOf).toList())
                : value.toString();
    }

    private void serve(RunningNode node, BridgeConfig config, Optional<SiteSettings> sites)
            throws InterruptedException {
        List<FixedAddressService> fixed =
                serviceOptions.services().stream()
                        .map(it -> new FixedAddressService(node, it))
                        .toList();
        Semaphore signals = new Semaphore(0);
        Signals.handle(signals::release, "TERM", "INT", "HUP");
        // Use one thread for each service, so that a probe that hangs does not delay the others.
        ScheduledExecutorService probes = Executors.newScheduledThreadPool(fixed.size());
        Bridge bridge = null;
        LinkNode links = null;
        try {
            startProbes(node, fixed, new ServicePatterns(config.noProbe()), probes);
            links = sites.map(it -> ofLinks(() -> LinkNode.start(node, it))).orElse(null);
            bridge =
                    config.ports().isEmpty()
                            ? null
                            : RunningBridge.start(
                                    node, config, links == null ? Map::of : links::counters);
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
    private void drainAndDeregister(
            RunningNode node, List<FixedAddressService> fixed, Semaphore signals)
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
    private static void startProbes(
            RunningNode node,
            List<FixedAddressService> fixed,
            ServicePatterns notProbed,
            ScheduledExecutorService probes)
            throws InterruptedException {
        fixed.stream()
                .filter(it -> notProbed.matches(it.instance().service()))
                .forEach(FixedAddressService::forbidProbes);
        Set<FixedAddressService> unchecked = ConcurrentHashMap.newKeySet();
        unchecked.addAll(fixed);
        CountDownLatch listed = new CountDownLatch(1);
        Runnable look =
                () -> {
                    if (unchecked.isEmpty()
                            && fixed.stream().noneMatch(FixedAddressService::isOnItsWay)) {
                        listed.countDown();
                    }
                };
        Subscription watch = node.watch(catalog -> look.run());
        for (FixedAddressService service : fixed) {
            Runnable check =
                    () -> {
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
        } catch (IllegalArgumentException e) { // Eureka clients have used up the node's capacity.
            LoggerFactory.getLogger(AgentCommand.class)
                    .warn(
                            "This agent cannot list {}, and tries again: {}",
                            service.instance().id(),
                            e.getMessage());
        }
    }
}
