package io.gossipdiscovery.bench.libraries.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The libraries to compare. To add one, implement {@link Node} and name it here. */
public enum Library {
    GOSSIP_DISCOVERY("gossip-discovery", GossipDiscoveryNode::new),
    HAZELCAST("Hazelcast", HazelcastNode::new),
    JGROUPS("JGroups", JGroupsNode::new),
    PEKKO("Pekko", PekkoNode::new),
    SCALECUBE("ScaleCube", ScaleCubeNode::new),
    SERF("Serf", SerfNode::new) {
        @Override
        public Process startProcess(int port, int seed) throws IOException {
            return SerfNode.startAgent(port, seed);
        }

        @Override
        public Optional<String> missing() {
            return SerfNode.isInstalled() ? Optional.empty() : Optional.of("install the Debian package serf");
        }
    };

    private final String title;
    private final Starter starter;

    Library(String title, Starter starter) {
        this.title = title;
        this.starter = starter;
    }

    /** Starts a node. Some libraries return when it has joined, others earlier. */
    private interface Starter {
        Node start(int port, int seed) throws Exception;
    }

    public static Library named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    @Override
    public String toString() {
        return title;
    }

    /**
     * Starts a node in this process.
     *
     * @param seed port of the node to join; the first node joins itself
     */
    public Node start(int port, int seed) throws Exception {
        return starter.start(port, seed);
    }

    /** Returns what this machine lacks to run the library. */
    public Optional<String> missing() {
        return Optional.empty();
    }

    /** Starts a node in a process of its own, which can be killed. */
    public Process startProcess(int port, int seed) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.net.preferIPv4Stack=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        NodeProcess.class.getName(),
                        name(),
                        Integer.toString(port),
                        Integer.toString(seed))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
