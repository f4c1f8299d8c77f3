package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.consul.ConsulTags;
import io.gossipdiscovery.bridge.internal.consul.ServiceTags;
import io.gossipdiscovery.bridge.internal.runtime.Datacenters;
import io.gossipdiscovery.bridge.internal.runtime.RemoteInstances;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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
 * <p>Each name may be followed by a datacenter, which restricts the result to that site. Not
 * thread-safe.
 */
final class DnsZone {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");
    private static final Pattern KIND = Pattern.compile("service|addr|_.*");

    private final GossipDiscovery node;
    private final Datacenters datacenters;
    private final ServiceTags tags = new ServiceTags();
    private final Router here = Router.create().withoutFailover();

    DnsZone(GossipDiscovery node, BridgeConfig config) {
        this.node = node;
        datacenters = new Datacenters(config);
    }

    /** Updates the zone. Must be called after each change of the catalog. */
    void update(Catalog catalog) {
        datacenters.update(catalog);
        tags.update(catalog);
    }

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
        update(node.catalog());
        String asked = siteAtEnd(name);
        List<String> labels = asked == null ? name : front(name);
        String site = asked == null ? "" : asked;
        if (labels.isEmpty()) {
            return Nothing.PARENT;
        }
        List<String> front = front(labels);
        return switch (last(labels)) {
            case "addr" -> front.isEmpty() ? Nothing.PARENT : address(String.join(".", front));
            case "service" -> front.isEmpty() ? Nothing.PARENT : service(front, site);
            default -> last(labels).startsWith("_") ? service(labels, site) : Nothing.UNKNOWN;
        };
    }

    /**
     * Returns the site that the last label of a DNS name selects, or null if that label is not a
     * known datacenter.
     */
    private @Nullable String siteAtEnd(List<String> labels) {
        // A datacenter may itself be named "service" or "addr", so its name is not enough to
        // recognize it. Treat the last label as a datacenter only if it follows such a keyword, as
        // in orders.service.west, or if it is the only label.
        return labels.size() == 1
                        || labels.size() > 1
                                && KIND.matcher(last(front(labels))).matches()
                ? datacenters.siteOf(last(labels))
                : null;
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

    private Found service(List<String> labels, String site) {
        if (last(labels).startsWith("_")) {
            String service = String.join(".", front(labels));
            String tag = last(labels).substring(1);
            if (!service.startsWith("_")) {
                return service.isEmpty() || isEndOfService(service) ? Nothing.PARENT : Nothing.UNKNOWN;
            }
            List<Instance> all = instances(tag.equals("tcp") ? "" : tag, service.substring(1), site);
            return all.isEmpty() ? Nothing.UNKNOWN : new Instances(all);
        }
        // Both a tag and a service name may contain dots, so try every split, starting with the
        // longest service name.
        boolean isParent = false;
        for (int i = 0; i < labels.size(); i++) {
            String tag = String.join(".", labels.subList(0, i));
            String service = String.join(".", labels.subList(i, labels.size()));
            List<Instance> all = instances(tag, service, site);
            if (!all.isEmpty()) {
                return new Instances(all);
            }
            isParent |= i == 0 ? isEndOfService(service) : isEndOfTag(tag, service, site);
        }
        return isParent ? Nothing.PARENT : Nothing.UNKNOWN;
    }

    private List<Instance> instances(String tag, String service, String site) {
        String name = nameIn(service, site);
        return entries(service, site).stream()
                .filter(it -> tag.isEmpty() || ConsulTags.has(tags.of(name, it), tag))
                .map(CatalogEntry::instance)
                .toList();
    }

    private static String nameIn(String service, String site) {
        return site.isEmpty() ? service : ServiceName.inSite(service, site);
    }

    private List<CatalogEntry> entries(String service, String site) {
        ServiceName name = ServiceName.parse(nameIn(service, site));
        List<CatalogEntry> found = node.select(name.toString()).entries();
        Catalog catalog = node.catalog();
        boolean isFormerHome = found.isEmpty()
                && catalog.home().isEmpty()
                && datacenters.home().isPresent()
                && datacenters.home().equals(name.site());
        return isFormerHome ? here.select(catalog, name.service()).entries() : found;
    }

    private boolean isEndOfService(String end) {
        return RemoteInstances.withUnlisted(node.catalog()).stream()
                .anyMatch(it ->
                        endsWith(it, end) || endsWith(ServiceName.parse(it).service(), end));
    }

    private boolean isEndOfTag(String end, String service, String site) {
        return entries(service, site).stream()
                .flatMap(it -> tags.of(nameIn(service, site), it).stream())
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
