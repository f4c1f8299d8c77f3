package io.gossipdiscovery.network.sites;

import io.gossipdiscovery.network.Namespace;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A network namespace for each site, and a wire with 40 ms each way between each two of them.
 *
 * <p>The first site has the addresses 10.1.0.x, the second 10.2.0.x, and so on. Each also has the
 * {@link #PODS} for itself. A firewall lets only the ports of links and services through a wire.
 */
public final class Wan implements AutoCloseable {
    public static final int LINK_PORT = 7950;
    public static final int SERVICE_PORT = 8080;

    /** The start of addresses that all sites use, and that no other site can reach. */
    public static final String PODS = "10.244.0.";

    private static final String DELAY_MILLIS = "40";

    /** The rules keep no state, so a change also hits the connections that are open. */
    private static final String FIREWALL = """
            table ip wan {
              set cut { type ifname; }
              set tcp_ports { type inet_service; elements = { %d, %d } }
              set udp_ports { type inet_service; }
              chain wires {
                type filter hook prerouting priority raw; policy drop;
                iifname "lo" accept
                iifname @cut drop
                tcp dport @tcp_ports accept
                tcp sport @tcp_ports accept
                udp dport @udp_ports accept
              }
            }
            """.formatted(LINK_PORT, SERVICE_PORT);

    private final List<String> sites;
    private final List<Namespace> namespaces = new ArrayList<>();
    private final List<ChildProcess> wires = new ArrayList<>();

    /** Creates the namespaces and the wires. */
    public Wan(List<String> sites) {
        this.sites = sites;
        try {
            sites.forEach(this::addSite);
            for (int one = 0; one < sites.size(); one++) {
                for (int other = 0; other < one; other++) {
                    addWire(sites.get(one), sites.get(other));
                }
            }
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Returns what this machine lacks for wires, beyond what {@link Namespace#missing} says. */
    public static Optional<String> missing() {
        if (Stream.of("wirefilter", "dpipe", "vde_plug")
                .anyMatch(it -> ChildProcess.find(it).isEmpty())) {
            return Optional.of(
                    "wirefilter, dpipe or vde_plug not installed" + " (Debian packages: vde-wirefilter, vdeplug)");
        }
        return Files.isWritable(Path.of("/dev/net/tun"))
                ? Optional.empty()
                : Optional.of("no right to use /dev/net/tun");
    }

    private void addSite(String site) {
        namespaces.add(Namespace.open());
        ip(site, """
                address add %1$s1/32 dev lo
                route add local %1$s0/24 dev lo
                route add local %2$s0/24 dev lo
                """.formatted(network(site), PODS));
        nft(site, FIREWALL);
    }

    private void addWire(String one, String other) {
        addDevice(one, other);
        addDevice(other, one);
        List<String> command = new ArrayList<>(List.of(ChildProcess.tool("dpipe")));
        command.addAll(namespace(one).inside(List.of(ChildProcess.tool("vde_plug"), "tap://" + to(other))));
        command.addAll(List.of("=", ChildProcess.tool("wirefilter"), "-d", DELAY_MILLIS, "="));
        command.addAll(namespace(other).inside(List.of(ChildProcess.tool("vde_plug"), "tap://" + to(one))));
        StringBuffer output = new StringBuffer();
        wires.add(ChildProcess.startGuarded(command, output::append));
        RealCluster.await(
                "the wire between " + one + " and " + other + " is plugged in",
                () -> isPluggedIn(one, other) && isPluggedIn(other, one),
                () -> output);
    }

    /** Without ARP and IPv6, the device sends nothing by itself. */
    private void addDevice(String site, String other) {
        ip(site, """
                tuntap add dev %1$s mode tap
                link set dev %1$s address 02:00:00:00:00:01 arp off addrgenmode none
                link set dev %1$s up
                route add %2$s0/24 dev %1$s src %3$s1
                """.formatted(to(other), network(other), network(site)));
    }

    private boolean isPluggedIn(String site, String other) {
        return ip(site, "link show dev " + to(other)).contains("LOWER_UP");
    }

    private static String to(String site) {
        return "to-" + site;
    }

    public Namespace namespace(String site) {
        return namespaces.get(sites.indexOf(site));
    }

    /** Returns the start of the addresses of a site, such as {@code 10.1.0.}. */
    public String network(String site) {
        return "10." + (sites.indexOf(site) + 1) + ".0.";
    }

    /** Drops all packets between two sites. Returns the time just before. */
    public long cut(String one, String other) {
        return changeCut("add", one, other);
    }

    /** Ends a cut. Returns the time just before. */
    public long heal(String one, String other) {
        return changeCut("delete", one, other);
    }

    private long changeCut(String verb, String one, String other) {
        long before = System.nanoTime();
        nft(one, verb + " element ip wan cut { \"" + to(other) + "\" }");
        nft(other, verb + " element ip wan cut { \"" + to(one) + "\" }");
        return before;
    }

    /** Opens a port of "tcp" or "udp" in all firewalls. */
    public void openPort(String protocol, int port) {
        sites.forEach(it -> nft(it, "add element ip wan " + protocol + "_ports { " + port + " }"));
    }

    /** Closes a TCP port in all firewalls. */
    public void closePort(int port) {
        sites.forEach(it -> nft(it, "delete element ip wan tcp_ports { " + port + " }"));
    }

    /** Returns the bytes that a wire has carried in both directions, with all headers. */
    public long bytes(String one, String other) {
        return namespace(one).received(to(other)).bytes()
                + namespace(other).received(to(one)).bytes();
    }

    /** Runs commands of nftables in a site. */
    public void nft(String site, String commands) {
        namespace(site).runOrFail(commands + "\n", List.of(ChildProcess.tool("nft"), "-f", "-"));
    }

    private String ip(String site, String commands) {
        return namespace(site).runOrFail(commands + "\n", List.of(ChildProcess.tool("ip"), "-batch", "-"));
    }

    @Override
    public void close() {
        wires.forEach(ChildProcess::end);
        namespaces.forEach(Namespace::close);
    }
}
