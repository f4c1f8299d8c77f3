package io.gossipdiscovery.grpc.internal;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;

import org.jspecify.annotations.Nullable;

import java.net.URI;

/** Gives gRPC the scheme {@code gossip}. gRPC finds it with a service loader. It has no state. */
public final class GossipNameResolverProvider extends NameResolverProvider {
    private static final String SCHEME = "gossip";

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        if (!SCHEME.equalsIgnoreCase(target.getScheme())) {
            return null;
        }
        if (!target.toString().matches("\\w+:///[A-Za-z0-9.-]+")) {
            throw new IllegalArgumentException(
                    "The gRPC target '%s' is invalid. Write gossip:///SERVICE, with three slashes and no port."
                            .formatted(target));
        }
        InstanceSource source = args.getArg(InstanceSource.KEY);
        if (source == null) {
            throw new IllegalArgumentException(
                    "The channel to '"
                            + target
                            + "' has no node. Build it with GossipChannels.newBuilder. With Spring,"
                            + " use GrpcChannelFactory, and do not set gossip.discovery.enabled to"
                            + " false.");
        }
        return new GossipNameResolver(target.getPath().substring(1), source, args);
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /**
     * Returns the lowest priority, because gRPC uses the provider with the highest priority for all
     * targets without a scheme.
     */
    @Override
    protected int priority() {
        return 0;
    }
}
