package io.gossipdiscovery.grpc.internal;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Provides the name resolver for targets such as {@code gossip:///orders}. gRPC finds this
 * stateless class through the service loader.
 */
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
            throw new IllegalArgumentException("The channel to '"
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
     * Returns the lowest priority, so that this provider does not become the default. gRPC passes
     * targets without a scheme, such as {@code localhost:9090}, to the provider with the highest
     * priority.
     */
    @Override
    protected int priority() {
        return 0;
    }
}
