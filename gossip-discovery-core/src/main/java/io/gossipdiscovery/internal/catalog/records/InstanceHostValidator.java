package io.gossipdiscovery.internal.catalog.records;

import io.gossipdiscovery.internal.common.UrlParts;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rejects an instance if its host would lead callers to the wrong machine. For example, if a remote
 * node registers {@code 127.0.0.1}, callers would connect to their own machine. With a link-local
 * address, an attacker could direct them to their cloud's metadata service.
 *
 * <p>The check applies to every instance, whether it comes from a member, the application or an agent. It makes no
 * DNS lookup. The syntax of the host is checked by {@link Instance}.
 *
 * @param owner the address of the node that registers the instance
 * @param here the address of the node that uses it, which may be the same node
 */
public record InstanceHostValidator(Address owner, Address here) {
    /** The names of loopback in RFC 6761 §6.3 and in the hosts files of common systems. */
    private static final Pattern LOOPBACK_NAME = Pattern.compile(
            "(?i)((.*\\.)?localhost|localhost[46]?(\\.localdomain[46]?)?|ip(6|v6)-(localhost|loopback))\\.?");

    /**
     * Forbidden addresses that the general rules do not catch: the broadcast address, and the IPv6
     * address of the AWS metadata service.
     */
    private static final List<Address> SPECIAL =
            List.of(Address.of("255.255.255.255", 1), Address.of("fd00:ec2::254", 1));

    /** Returns the validator for the instances that a node registers itself. */
    public static InstanceHostValidator at(Address node) {
        return new InstanceHostValidator(node, node);
    }

    /** Returns why the node must not use an instance, or empty if it may. */
    public Optional<String> problem(Instance instance) {
        boolean isHost = !allowsWellFormed(instance.host());
        String host = isHost ? instance.host() : instance.metadata().get(Instance.MANAGEMENT_ADDRESS);
        if (host == null || allowsWellFormed(host)) {
            return Optional.empty();
        }
        return Optional.of("the %s of %s is '%s', which is a loopback, link-local or multicast address"
                .formatted(isHost ? "host" : "metadata " + Instance.MANAGEMENT_ADDRESS, instance.service(), host));
    }

    /** Throws an {@link IllegalArgumentException} if the node must not use an instance. */
    public void check(Instance instance) {
        Optional<String> problem = problem(instance);
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
    }

    /** Returns whether a text is a valid host name or IP address that the node may use. */
    public boolean allows(String host) {
        return UrlParts.isHost(host) && allowsWellFormed(host);
    }

    /** Like {@link #allows}, for a host whose syntax has already been checked. */
    private boolean allowsWellFormed(String host) {
        // Assume that both nodes share a machine only if both use loopback addresses. Equal IP
        // addresses would prove nothing, because a remote node can advertise any address.
        boolean isSameMachine = here.isLoopback() && owner.isLoopback();
        Address ip;
        try {
            ip = Address.of(host, owner.port());
        } catch (IllegalArgumentException e) {
            return isSameMachine || !LOOPBACK_NAME.matcher(host).matches();
        }
        if (SPECIAL.contains(ip.withPort(1))) {
            return false;
        }
        if (ip.inet().isLinkLocalAddress()) {
            // A link-local host is allowed only if the cluster itself uses link-local addresses and
            // the host is the registering node's own address.
            return here.inet().isLinkLocalAddress() && ip.equals(owner);
        }
        // Treat 0.0.0.0/8 and ::/96 like loopback, because they contain addresses that reach the
        // caller's own machine.
        boolean isZero = ip.isV4() ? ip.ip()[0] == 0 : ip.high() == 0 && ip.low() >>> 32 == 0;
        return !ip.inet().isMulticastAddress() && (isSameMachine || !(ip.isLoopback() || isZero));
    }
}
