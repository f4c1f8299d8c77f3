package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.consul.ConsulTags;
import io.gossipdiscovery.model.Instance;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Resolves the DNS names in the bridge's domain. They follow Consul's scheme:
 *
 * <pre>
 * [TAG.]SERVICE.service
 * _SERVICE._tcp[.service]
 * _SERVICE._TAG[.service]
 * HEX.addr
 * </pre>
 *
 * <p>Each name may be followed by the bridge's datacenter.
 */
record DnsZone(GossipDiscovery node, String datacenter) {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");
    private static final Pattern KIND = Pattern.compile("service|addr|_.*");

    /** The result of looking up a DNS name. */
    sealed interface Found {}

    /** The result for a service name: its callable instances, of which there is at least one. */
    record Instances(List<Instance> all) implements Found {}

    /**
     * The result for a {@code HEX.addr} name, which encodes an IP address. SRV records point to
     * such names.
     */
    record Address(InetAddress address) implements Found {}

    /** A name without records. */
    enum Nothing implements Found {
        /**
         * The name has no records, but names below it exist. NXDOMAIN would deny those as well (RFC
         * 8020).
         */
        PARENT,
        UNKNOWN
    }

    /** Looks up a name, given as its lower-case labels without the domain. */
    Found find(List<String> name) {
        List<String> labels = endsInDatacenter(name) ? front(name) : name;
        if (labels.isEmpty()) {
            return Nothing.PARENT;
        }
        List<String> front = front(labels);
        return switch (last(labels)) {
            case "addr" -> front.isEmpty() ? Nothing.PARENT : address(String.join(".", front));
            case "service" -> front.isEmpty() ? Nothing.PARENT : service(front);
            default -> last(labels).startsWith("_") ? service(labels) : Nothing.UNKNOWN;
        };
    }

    /**
     * Returns whether the last label is the datacenter. A datacenter may itself be named "service"
     * or "addr", so the label must also follow such a keyword, as in {@code orders.service.dc1}, or
     * be the only one.
     */
    private boolean endsInDatacenter(List<String> labels) {
        if (labels.isEmpty() || !last(labels).equals(datacenter)) {
            return false;
        }
        return labels.size() == 1 || KIND.matcher(last(front(labels))).matches();
    }

    private static Found address(String hex) {
        try {
            return HEX.matcher(hex).matches()
                    ? new Address(InetAddress.getByAddress(HexFormat.of().parseHex(hex)))
                    : Nothing.UNKNOWN;
        } catch (UnknownHostException e) {
            throw new AssertionError("It has 4 or 16 bytes", e);
        }
    }

    private Found service(List<String> labels) {
        if (last(labels).startsWith("_")) {
            String service = String.join(".", front(labels));
            String tag = last(labels).substring(1);
            if (!service.startsWith("_")) {
                return service.isEmpty() || isEndOfService(service) ? Nothing.PARENT : Nothing.UNKNOWN;
            }
            List<Instance> all = instances(tag.equals("tcp") ? "" : tag, service.substring(1));
            return all.isEmpty() ? Nothing.UNKNOWN : new Instances(all);
        }
        // Both a tag and a service name may contain dots, so try every split, starting with the
        // longest service name.
        boolean isParent = false;
        for (int i = 0; i < labels.size(); i++) {
            String tag = String.join(".", labels.subList(0, i));
            String service = String.join(".", labels.subList(i, labels.size()));
            List<Instance> all = instances(tag, service);
            if (!all.isEmpty()) {
                return new Instances(all);
            }
            isParent |= i == 0 ? isEndOfService(service) : isEndOfTag(tag, service);
        }
        return isParent ? Nothing.PARENT : Nothing.UNKNOWN;
    }

    private List<Instance> instances(String tag, String service) {
        return node.select(service).instances().stream()
                .filter(it -> tag.isEmpty() || ConsulTags.has(ConsulTags.of(it), tag))
                .toList();
    }

    private boolean isEndOfService(String end) {
        return node.catalog().services().stream().anyMatch(it -> endsWith(it, end));
    }

    private boolean isEndOfTag(String end, String service) {
        return node.select(service).instances().stream()
                .flatMap(it -> ConsulTags.of(it).stream())
                .anyMatch(it -> endsWith(it, end));
    }

    private static boolean endsWith(String name, String labels) {
        return name.toLowerCase(Locale.ROOT).endsWith("." + labels);
    }

    private static List<String> front(List<String> labels) {
        return labels.subList(0, labels.size() - 1);
    }

    private static String last(List<String> labels) {
        return labels.get(labels.size() - 1);
    }
}
