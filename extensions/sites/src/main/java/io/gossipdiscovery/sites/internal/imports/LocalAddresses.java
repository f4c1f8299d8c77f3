package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.sites.internal.link.ClusterNode;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Collects the addresses of this site's members and instances, which an imported instance must not
 * use. Not thread-safe.
 */
final class LocalAddresses {
    private final ClusterNode node;
    private List<Member> members = List.of();
    private Map<Member, Set<String>> byMember = new IdentityHashMap<>();
    private Set<String> all = Set.of();

    LocalAddresses(ClusterNode node) {
        this.node = node;
    }

    /**
     * Returns the host and port of each live member and instance of this site. The same set object
     * is returned until the addresses change.
     */
    Set<String> all() {
        List<Member> current = node.members();
        if (current != members) {
            Map<Member, Set<String>> earlier = byMember;
            members = current;
            byMember = new IdentityHashMap<>();
            Set<String> next = new HashSet<>();
            for (Member member : current) {
                Set<String> its = earlier.get(member);
                its = its == null ? of(member) : its;
                byMember.put(member, its);
                next.addAll(its);
            }
            all = next.equals(all) ? all : next;
        }
        return all;
    }

    private Set<String> of(Member member) {
        Set<String> addresses = new HashSet<>();
        if (member.status().isLive()) {
            addresses.add(normal(member.id().address().host()) + " "
                    + member.id().address().port());
            member.instances().forEach(it -> addresses.addAll(of(it)));
            member.externalInstances().stream()
                    .filter(it -> !it.isDeregistered())
                    .map(ExternalInstance::instance)
                    .filter(it -> it.site().isEmpty())
                    .forEach(it -> addresses.addAll(of(it)));
        }
        return addresses;
    }

    /**
     * Returns the main, gRPC and management addresses of an instance, each in the form {@code "host
     * port"}.
     */
    static List<String> of(Instance instance) {
        Map<String, String> metadata = instance.metadata();
        String host = normal(instance.host());
        String port = String.valueOf(instance.port());
        return List.of(
                host + " " + port,
                host + " " + number(metadata.getOrDefault(MetadataKeys.GRPC_PORT, port)),
                normal(metadata.getOrDefault(Instance.MANAGEMENT_ADDRESS, host))
                        + " "
                        + metadata.getOrDefault(MetadataKeys.MANAGEMENT_PORT, port));
    }

    private static String number(String text) {
        try {
            return String.valueOf(Integer.parseInt(text.strip()));
        } catch (NumberFormatException e) {
            return text;
        }
    }

    /**
     * Normalizes a host, so that different spellings compare as equal. An IPv4-mapped IPv6 address
     * becomes IPv4.
     */
    private static String normal(String host) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        if (address != null) {
            return address.getHostAddress();
        }
        String name = host.toLowerCase(Locale.ROOT);
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
