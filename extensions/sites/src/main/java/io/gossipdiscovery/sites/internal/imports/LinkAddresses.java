package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkNetwork.Target;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Resolves the URLs of a remote site's link nodes to IP addresses. Used on the event loop, so DNS
 * lookups run in the background.
 */
final class LinkAddresses {
    /** Minimum time between two lookups of a name. */
    private static final long LOOK_UP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Maximum number of IP addresses that are used for one host name. */
    private static final int MAX_ADDRESSES = 16;

    private final LinkContext context;
    private final List<Name> names;

    private static final class Name {
        final URI url;
        final boolean isAddress;
        List<Target> targets = List.of();
        long askedNanos;
        boolean isAsking;
        boolean isUnknown;

        Name(URI url, long nowNanos) {
            this.url = url;
            askedNanos = nowNanos - LOOK_UP_NANOS;
            InetAddress address = NetUtil.createInetAddressFromIpAddressString(Target.hostOf(url));
            isAddress = address != null;
            if (address != null) {
                found(List.of(address));
            }
        }

        /**
         * Stores the result of a DNS lookup. An empty result is ignored, because the site may be
         * reachable while DNS is down.
         */
        void found(List<InetAddress> addresses) {
            int usualPort = url.getScheme().equals("https") ? 443 : 80;
            int port = url.getPort() > 0 ? url.getPort() : usualPort;
            isAsking = false;
            isUnknown = addresses.isEmpty();
            if (!isUnknown) {
                targets =
                        addresses.stream()
                                .limit(MAX_ADDRESSES)
                                .sorted(
                                        Comparator.comparing(
                                                InetAddress::getAddress, Arrays::compare))
                                .map(it -> new Target(url, new InetSocketAddress(it, port)))
                                .toList();
            }
        }
    }

    LinkAddresses(LinkContext context, List<URI> urls) {
        this.context = context;
        names = urls.stream().map(url -> new Name(url, context.scheduler().nanoTime())).toList();
    }

    /**
     * Returns the cached addresses of the remote site without blocking. Also starts any DNS lookups
     * that are due, whose results appear in later calls.
     */
    List<Target> all(long nowNanos) {
        List<Target> all = new ArrayList<>();
        for (Name name : names) {
            if (!name.isAddress && !name.isAsking && nowNanos - name.askedNanos >= LOOK_UP_NANOS) {
                context.network().lookUp(Target.hostOf(name.url), name::found);
                name.isAsking = true;
                name.askedNanos = nowNanos;
            }
            all.addAll(name.targets);
        }
        return all.stream().distinct().toList();
    }

    boolean hasUnknownHost() {
        return names.stream().anyMatch(it -> it.isUnknown);
    }
}
