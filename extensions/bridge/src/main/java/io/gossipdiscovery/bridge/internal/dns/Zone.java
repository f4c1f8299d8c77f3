package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.consul.Tags;
import io.gossipdiscovery.model.Instance;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds what a name below the domain stands for. The names are those of Consul, and each may end
 * with the datacenter:
 *
 * <pre>
 * [TAG.]SERVICE.service
 * _SERVICE._tcp[.service]
 * _SERVICE._TAG[.service]
 * HEX.addr
 * </pre>
 */
record Zone(GossipDiscovery node, String datacenter) {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");
    private static final Pattern KIND = Pattern.compile("service|addr|_.*");

    /** What a name stands for. */
    sealed interface Found {}

    /** The instances that get calls. Not empty. */
    record Instances(List<Instance> all) implements Found {}

    /** The target of an SRV record. */
    record Address(InetAddress address) implements Found {}

    /** A name without records. */
    enum Nothing implements Found {
        /** Longer names end with it. NXDOMAIN would deny these, too (RFC 8020). */
        PARENT,
        UNKNOWN
    }

    /** Takes the labels before the domain, in lower case. */
    Found find(List<String> name) {
        List<String> labels = withoutDatacenter(name);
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

    private List<String> withoutDatacenter(List<String> labels) {
        if (labels.isEmpty() || !last(labels).equals(datacenter)) {
            return labels;
        }
        // The datacenter itself may be called "service" or "addr".
        List<String> front = front(labels);
        return front.isEmpty() || KIND.matcher(last(front)).matches() ? front : labels;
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
                return service.isEmpty() || isEndOfService(service)
                        ? Nothing.PARENT
                        : Nothing.UNKNOWN;
            }
            List<Instance> all = instances(tag.equals("tcp") ? "" : tag, service.substring(1));
            return all.isEmpty() ? Nothing.UNKNOWN : new Instances(all);
        }
        // Both a tag and a service may have dots. The longest name of a service wins.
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
        List<Instance> all = node.route(service).instances();
        return tag.isEmpty() ? all : all.stream().filter(it -> Tags.has(it, tag)).toList();
    }

    private boolean isEndOfService(String end) {
        return node.catalog().services().stream().anyMatch(it -> endsWith(it, end));
    }

    private boolean isEndOfTag(String end, String service) {
        return instances("", service).stream()
                .flatMap(it -> Tags.of(it).stream())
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
