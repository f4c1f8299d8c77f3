package io.gossipdiscovery.grpc.internal;

import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.Instance;
import java.util.HashMap;
import java.util.Map;

/** Reads an instance's gRPC port from its registration, and adds such a port to a registration. */
public final class GrpcPort {
    static final String KEY = MetadataKeys.GRPC_PORT;

    private static final String SCHEME = "scheme";

    private GrpcPort() {}

    /** Returns the port, or 0 if the instance registers none or an invalid one. */
    static int of(Instance instance) {
        String given = instance.metadata().get(KEY);
        if (given == null) {
            return hasGrpcScheme(instance) ? instance.port() : 0;
        }
        int port = given.matches("[0-9]{1,5}") ? Integer.parseInt(given) : 0;
        return port <= 65535 ? port : 0;
    }

    /**
     * Returns a copy of the instance that registers a gRPC server at the given port. An existing
     * gRPC port is not overwritten.
     */
    public static Instance addTo(Instance instance, int port, boolean hasTls) {
        Map<String, String> metadata = new HashMap<>(instance.metadata());
        if (instance.port() == 0) {
            metadata.put(SCHEME, hasTls ? "grpcs" : "grpc");
            return instance.withPort(port).withSecure(hasTls).withMetadata(metadata);
        }
        if (!hasGrpcScheme(instance)) {
            metadata.putIfAbsent(KEY, String.valueOf(port));
        }
        return instance.withMetadata(metadata);
    }

    private static boolean hasGrpcScheme(Instance instance) {
        String scheme = instance.metadata().get(SCHEME);
        return "grpc".equalsIgnoreCase(scheme) || "grpcs".equalsIgnoreCase(scheme);
    }
}
