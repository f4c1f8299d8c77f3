package io.gossipdiscovery.bench.libraries.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An agent of Serf in a process of its own. Reads the agent's log, which tells of each change
 * before the agent collects changes for its event handlers.
 */
final class SerfNode implements Node {
    /** The name of an agent is its port, and the name of an event is a number. */
    private static final Pattern LOG =
            Pattern.compile(".*(EventMemberJoin|EventMemberFailed|EventMemberLeave|EventMemberUpdate"
                    + "|Received event: user-event): (\\d+).*");

    private static final int RPC_PORT_OFFSET = 10_000;

    /** The log names who changed and which event arrived. All nodes look up the content here. */
    private static final Map<Integer, String> SENT = new ConcurrentHashMap<>();

    private final int port;
    private final Process agent;
    private final Set<Integer> members = ConcurrentHashMap.newKeySet();
    private final Map<Integer, String> values = new ConcurrentHashMap<>();
    private volatile @Nullable String lastEvent;

    SerfNode(int port, int seed) throws IOException {
        this.port = port;
        agent = startAgent(port, seed);
        Thread reader = new Thread(this::readLog, "serf-" + port);
        reader.setDaemon(true);
        reader.start();
    }

    /** Tries to install Serf if it is missing. This works on Debian, for root. */
    static boolean isInstalled() {
        return succeeds("serf", "version") || succeeds("apt-get", "install", "-y", "serf");
    }

    private static boolean succeeds(String... command) {
        try {
            return run(command).waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static Process startAgent(int port, int seed) throws IOException {
        return new ProcessBuilder(
                        "serf",
                        "agent",
                        "-node=" + port,
                        "-bind=127.0.0.1:" + port,
                        "-rpc-addr=" + rpcAddress(port),
                        "-retry-join=127.0.0.1:" + seed)
                .redirectErrorStream(true)
                .start();
    }

    private static String rpcAddress(int port) {
        return "127.0.0.1:" + (port + RPC_PORT_OFFSET);
    }

    private void readLog() {
        try (BufferedReader lines = agent.inputReader()) {
            lines.lines().map(LOG::matcher).filter(Matcher::matches).forEach(this::read);
        } catch (IOException | UncheckedIOException e) {
            // The agent was killed while it wrote.
        }
    }

    private void read(Matcher line) {
        int number = Integer.parseInt(line.group(2));
        switch (line.group(1)) {
            case "EventMemberJoin" -> members.add(number);
            case "EventMemberUpdate" -> values.put(number, SENT.get(number));
            case "EventMemberFailed", "EventMemberLeave" -> members.remove(number);
            default -> lastEvent = SENT.get(number);
        }
    }

    @Override
    public Set<Integer> members() {
        return Set.copyOf(members);
    }

    @Override
    public void setValue(String value) throws IOException {
        SENT.put(port, value);
        run("serf", "tags", "-rpc-addr=" + rpcAddress(port), "-set=value=" + value);
    }

    @Override
    public @Nullable String value(int member) {
        return values.get(member);
    }

    @Override
    public void publish(String event) throws IOException {
        int number = SENT.size();
        SENT.put(number, event);
        run("serf", "event", "-rpc-addr=" + rpcAddress(port), "-coalesce=false", Integer.toString(number), event);
    }

    @Override
    public @Nullable String lastEvent() {
        return lastEvent;
    }

    @Override
    public void leave() throws IOException {
        run("kill", "-INT", Long.toString(agent.pid()));
    }

    private static Process run(String... command) throws IOException {
        return new ProcessBuilder(List.of(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    @Override
    public void close() {
        agent.destroyForcibly();
    }
}
