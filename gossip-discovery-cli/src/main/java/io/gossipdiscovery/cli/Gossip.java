package io.gossipdiscovery.cli;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;

import io.gossipdiscovery.cli.ClusterCommand.Answer;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.config.SecurityConfig;
import io.gossipdiscovery.config.SecurityMode;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.text.Printable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The program: options that all commands share, output and exit codes. */
@Command(
        name = "gossip",
        description = "Shows a gossip-discovery cluster, and checks facts about it.",
        scope = ScopeType.INHERIT,
        versionProvider = Gossip.Version.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:yes: the fact holds, or the list is complete",
            "1:no, or not before the timeout",
            "2:wrong usage",
            "3:no node answered"
        },
        footer = {
            "",
            "If the cluster has a key, set it in the environment variable",
            Gossip.KEY_VARIABLE + ", or use --key-file."
        },
        subcommands = {
            MembersCommand.class,
            ServicesCommand.class,
            WatchCommand.class,
            ExplainCommand.class,
            DiffCommand.class,
            SettingsCommand.class,
            ReachCommand.class,
            WaitCommand.class,
            DebugCommand.class
        })
public final class Gossip {
    static final String KEY_VARIABLE = "GOSSIP_DISCOVERY_SECURITY_KEY";

    private static final int WRONG_USAGE = 2;
    private static final int NO_ANSWER = 3;
    private static final int FIRST_PORT = 7946;
    private static final int LAST_PORT = 7955;
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    /** Cells of a table that need attention. */
    private static final Pattern PROBLEMS =
            Pattern.compile("(?m)(?<=^|  )(dead|suspect|down|out of service)(?=  |$)");

    /** A key of the cluster, which a user may give as an argument by mistake. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=");

    private final Map<String, String> environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = "--seed",
            paramLabel = "HOST:PORT",
            scope = ScopeType.INHERIT,
            description = "Node to ask. Repeatable. Default: ports 7946 to 7955 of this machine")
    private List<String> seeds = List.of();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            defaultValue = "${env:GOSSIP_DISCOVERY_CLUSTER:-default}",
            description = "Name of the cluster. Default: ${DEFAULT-VALUE}")
    private String cluster = "";

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            defaultValue = "${env:GOSSIP_DISCOVERY_SECURITY_KEYFILE:-}",
            description = "File with the key of the cluster")
    private String keyFile = "";

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help")
    private boolean isHelp;

    @Option(names = "--version", versionHelp = true, description = "Print the version")
    private boolean isVersion;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON")
    private boolean isJson;

    private Gossip(Map<String, String> environment) {
        this.environment = environment;
    }

    public static void main(String[] arguments) {
        System.exit(commandLine(System.getenv()).execute(arguments));
    }

    /**
     * Creates the program.
     *
     * @param environment the environment variables, of which it reads only the key
     */
    static CommandLine commandLine(Map<String, String> environment) {
        return new CommandLine(new Gossip(environment))
                .registerConverter(Address.class, Address::parse)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(
                        (e, arguments) -> {
                            CommandLine command = e.getCommandLine();
                            String name = command.getCommandSpec().qualifiedName();
                            printError(command, e);
                            command.getErr().println("Help: " + name + " --help");
                            return WRONG_USAGE;
                        })
                .setExecutionExceptionHandler(
                        (e, command, parsed) -> {
                            if (e instanceof Cluster.NoAnswerException) {
                                printError(command, e);
                                return NO_ANSWER;
                            }
                            throw e;
                        });
    }

    private static void printError(CommandLine command, Exception error) {
        String text = KEY.matcher(String.valueOf(error.getMessage())).replaceAll("(a key)");
        command.getErr().println(Printable.escape(text));
    }

    /** Returns the cluster that the options name. */
    Cluster cluster() {
        String keys = keyFile.isEmpty() ? environment.getOrDefault(KEY_VARIABLE, "") : "";
        List<String> local =
                IntStream.rangeClosed(FIRST_PORT, LAST_PORT)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .toList();
        try {
            return new Cluster(
                    GossipConfig.lan()
                            .cluster(cluster)
                            .seeds(seeds.isEmpty() ? local : seeds)
                            .security(
                                    new SecurityConfig(
                                            SecurityMode.AUTO,
                                            keys.isBlank() ? List.of() : List.of(keys.split(",")),
                                            keyFile)));
        } catch (IllegalArgumentException e) {
            throw wrongUsage(
                    String.valueOf(e.getMessage())
                            .replace("security.key-file", "--key-file")
                            .replace("security.key", KEY_VARIABLE));
        }
    }

    ParameterException wrongUsage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /**
     * Returns the data as JSON in one line, or the text. Escapes both, because nodes send texts.
     */
    String format(Answer answer) {
        return isJson
                ? Printable.escape(JSON.toJson(answer.data()))
                : String.join("\n", answer.text().stream().map(Printable::escape).toList());
    }

    /** Prints an answer. On a terminal, problems are red. */
    void print(Answer answer) {
        String text = format(answer);
        if (!isJson && CommandLine.Help.Ansi.AUTO.enabled()) {
            text = PROBLEMS.matcher(text).replaceAll("\u001b[31m$1\u001b[0m");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }

    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Gossip.class.getPackage().getImplementationVersion();
            return new String[] {"gossip " + (version == null ? "unknown" : version)};
        }
    }
}
