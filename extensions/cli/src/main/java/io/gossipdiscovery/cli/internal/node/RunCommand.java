package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.Log;
import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.internal.shared.node.ThisMachine;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * The {@code run} command. It starts a program as a child process, and runs a node that announces
 * the program as a service instance.
 */
@Command(
        name = "run",
        description = {
            "Runs a program, and lists it while its port accepts connections.",
            "On SIGTERM, callers move to other instances before the program gets the signal."
        },
        showEndOfOptionsDelimiterInUsageHelp = true,
        exitCodeList = {
            "any:that of the program, or 128 + the signal that ended it",
            "2:wrong usage, or the port is in use",
            "126:the program cannot be started",
            "127:the program was not found"
        })
public final class RunCommand implements Callable<Integer> {
    /** The signals that people send to servers, except SIGQUIT, which the JVM keeps for itself. */
    private static final String[] FORWARDED_SIGNALS = {
        "TERM", "INT", "HUP", "USR1", "USR2", "WINCH", "ALRM", "URG", "PWR", "CONT"
    };

    /** The JVM options that open a port or start an agent. */
    private static final Pattern INTRUSIVE_OPTION =
            Pattern.compile("jmxremote\\.port|-javaagent|-agentlib|-agentpath|-Xrunjdwp");

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private SharedOptions shared;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = "--service",
            required = true,
            paramLabel = "NAME",
            description = "Name that callers use")
    private String service = "";

    @Option(
            names = "--port",
            required = true,
            paramLabel = "PORT",
            description = "Port of the program")
    private int port;

    @Option(
            names = "--health",
            paramLabel = "PATH",
            description = "List it only while this path answers 2xx")
    private String health = "";

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Host that callers use. Default: the node's address")
    private String host = "";

    @Option(names = "--secure", description = "The program serves HTTPS")
    private boolean isSecure;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Default: the service and 8 random characters")
    private String id = "";

    @Option(names = "--version", paramLabel = "VERSION", description = "Version of the program")
    private String version = "";

    @Option(names = "--tag", paramLabel = "TAG", description = "Tag in Consul's API. Repeatable")
    private List<String> tags = List.of();

    @Option(
            names = "--metadata",
            paramLabel = "NAME=VALUE",
            description = "Fact for callers. Repeatable")
    private Map<String, String> metadata = new HashMap<>();

    @Option(
            names = "--drain",
            paramLabel = "SECONDS",
            description =
                    "Time for callers that cache, after all nodes know of the stop. Default: 1")
    private double drain = 1;

    @Option(
            names = "--kill-after",
            paramLabel = "SECONDS",
            description = "Kill the program if it runs this long after the signal. Default: never")
    private @Nullable Double killAfter;

    @Mixin private NodeOptions nodeOptions = new NodeOptions();

    @Parameters(
            arity = "1..*",
            paramLabel = "PROGRAM",
            description = "The program and its arguments")
    private List<String> command = List.of();

    @Override
    public Integer call() throws InterruptedException {
        Log.show(Level.WARN);
        try {
            checkArguments();
            refuseWhatAJvmCannotWrap();
            GossipDiscovery node = nodeOptions.start(shared);
            try {
                return run(node);
            } finally {
                NodeOptions.leave(node);
            }
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private void checkArguments() {
        List<String> all = spec.root().commandLine().getParseResult().expandedArgs();
        if (!all.subList(all.indexOf("--") + 1, all.size()).equals(command)) {
            throw new IllegalArgumentException(
                    "Write -- before the program, so that it gets all its arguments.");
        }
        if (command.stream().anyMatch(it -> it.indexOf('\uFFFD') >= 0)) {
            throw new IllegalArgumentException(
                    "Java cannot pass on a character in the program's arguments. Set LC_ALL=C.UTF-8.");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("--port must be 1 to 65535.");
        }
    }

    private void refuseWhatAJvmCannotWrap() {
        String instead =
                " Or start the program by itself, and list it with: gossip agent --service "
                        + service
                        + "="
                        + port;
        if (ProcessHandle.current().pid() == 1) {
            throw new IllegalArgumentException(
                    "gossip run cannot be the first process of a container, because a JVM does not reap orphaned processes. Start it under an init process such as tini."
                            + instead);
        }
        if (shared.environment().containsKey("LISTEN_FDS")) {
            throw new IllegalArgumentException(
                    "gossip run cannot pass the sockets of LISTEN_FDS on. Switch socket activation off."
                            + instead);
        }
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            if (INTRUSIVE_OPTION.matcher(shared.environment().getOrDefault(variable, "")).find()) {
                throw new IllegalArgumentException(
                        "%s also applies to the JVM of gossip run, which would take the program's ports. Set it only for the program: -- env %1$s=... PROGRAM."
                                        .formatted(variable)
                                + instead);
            }
        }
    }

    private int run(GossipDiscovery node) throws InterruptedException {
        Instance instance = instance(node);
        Address server = server(instance.host());
        HttpHealthCheck path =
                health.isEmpty() ? null : new HttpHealthCheck(server, isSecure, health);
        if (TcpProbe.once(server.host(), port) != TcpProbe.Result.REFUSED) {
            throw new IllegalArgumentException(
                    "Another program listens at " + server + ". Stop it, or change --port.");
        }
        ProgramRunner program =
                new ProgramRunner(
                        new ProgramRegistration(node, instance, server, path),
                        seconds("--drain", drain),
                        killAfter == null ? null : seconds("--kill-after", killAfter));
        Signals.handle(
                name -> program.signal(name, name.equals("INT") && Processes.isInForeground()),
                FORWARDED_SIGNALS);
        ProcessBuilder child = new ProcessBuilder(Processes.withSigquit(command)).inheritIO();
        List<String> keys =
                NodeAccess.inspect(node).config().security().keys().stream()
                        .map(String::strip)
                        .filter(it -> it.endsWith("="))
                        .toList();
        child.environment().keySet().removeIf(name -> name.startsWith(ClusterClient.KEY_VARIABLE));
        child.environment().values().removeIf(value -> keys.stream().anyMatch(value::contains));
        HeapShrinker.keep();
        return program.run(child);
    }

    private Instance instance(GossipDiscovery node) {
        Map<String, String> all =
                // Start with the node's labels, so that the instance inherits its zone.
                new HashMap<>(NodeAccess.inspect(node).config().labels());
        all.putAll(metadata);
        for (int i = 0; i < tags.size(); i++) {
            all.put("tag." + i, tags.get(i));
        }
        return Instance.of(
                        service,
                        id.isEmpty()
                                ? service + "-" + UUID.randomUUID().toString().substring(0, 8)
                                : id,
                        host.isEmpty() ? node.self().address().host() : host,
                        port)
                .withSecure(isSecure)
                .withVersion(version)
                .withMetadata(all);
    }

    /**
     * Returns the address at which to check the program: the host that callers use if it belongs to
     * this machine, and otherwise loopback, for example behind a port mapping.
     */
    private Address server(String callersHost) {
        Address loopback = Address.of(InetAddress.getLoopbackAddress(), port);
        try {
            Address address = Address.of(InetAddress.getByName(callersHost), port);
            return ThisMachine.has(address) ? address : loopback;
        } catch (UnknownHostException e) {
            return loopback;
        }
    }

    private static Duration seconds(String option, double seconds) {
        if (!(seconds >= 0)) {
            throw new IllegalArgumentException(option + " must not be negative.");
        }
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
