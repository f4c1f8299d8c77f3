package io.gossipdiscovery.network;

import io.gossipdiscovery.processes.ChildProcess;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Faults of the network, as nftables rules. They drop packets on arrival, so the sender notices
 * nothing, as in a real network. Several faults can be active at once, until {@link #clear}.
 */
public final class Faults {
    private static final String TABLE = "table ip faults";
    private static final String CHAIN = "ip faults input";
    private static final String REFUSE = "tcp flags & (syn | ack) == syn counter reject with tcp reset";

    private static final Pattern COUNTER = Pattern.compile("counter packets (\\d+)");

    private final Namespace namespace;

    Faults(Namespace namespace) {
        this.namespace = namespace;
        nft("add " + TABLE);
        nft("add chain " + CHAIN + " { type filter hook input priority 0; policy accept; }");
    }

    /** Removes all faults. */
    public void clear() {
        nft("flush " + TABLE);
    }

    /** Drops all packets from and to a node. */
    public void disconnect(int node) {
        dropInbound(node);
        dropOutbound(node);
    }

    public void dropInbound(int node) {
        addRule("ip daddr " + Addresses.host(node) + " counter drop");
    }

    public void dropOutbound(int node) {
        addRule("ip saddr " + Addresses.host(node) + " counter drop");
    }

    /** Drops all UDP packets from and to a node. */
    public void dropUdp(int node) {
        dropProtocol(node, "udp");
    }

    /** Drops all TCP packets from and to a node. */
    public void dropTcp(int node) {
        dropProtocol(node, "tcp");
    }

    private void dropProtocol(int node, String protocol) {
        addRule("ip daddr " + Addresses.host(node) + " meta l4proto " + protocol + " counter drop");
        addRule("ip saddr " + Addresses.host(node) + " meta l4proto " + protocol + " counter drop");
    }

    /** Refuses all TCP connections to a node, as some firewalls do. */
    public void refuseTcp(int node) {
        addRule("ip daddr " + Addresses.host(node) + " " + REFUSE);
    }

    /** Refuses TCP connections from one node to another one, and drops the UDP packets. */
    public void refuseTcpAndDropUdp(int from, int to) {
        String link = "ip saddr " + Addresses.host(from) + " ip daddr " + Addresses.host(to) + " ";
        addRule(link + REFUSE);
        addRule(link + "meta l4proto udp counter drop");
    }

    /** Drops this part of all packets, chosen at random. */
    public void dropPercent(int percent) {
        addRule("numgen random mod 100 < " + percent + " counter drop");
    }

    /** Drops all packets between two groups of nodes. */
    public void separate(Collection<Integer> one, Collection<Integer> other) {
        addRule("ip saddr " + set(one) + " ip daddr " + set(other) + " counter drop");
        addRule("ip saddr " + set(other) + " ip daddr " + set(one) + " counter drop");
    }

    /** Each rule counts the packets that it matched. Returns the lowest of these numbers. */
    public long lowestCounter() {
        return COUNTER.matcher(nft("list " + TABLE))
                .results()
                .mapToLong(counter -> Long.parseLong(counter.group(1)))
                .min()
                .orElse(0);
    }

    private void addRule(String rule) {
        nft("add rule " + CHAIN + " " + rule);
    }

    private String nft(String commands) {
        return namespace.runOrFail(commands + "\n", List.of(ChildProcess.tool("nft"), "-f", "-"));
    }

    private static String set(Collection<Integer> nodes) {
        return nodes.stream().map(Addresses::host).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
