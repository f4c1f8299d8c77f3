package io.gossipdiscovery.internal.common;

/** The keys in an instance's metadata that one of our modules writes and another one reads. */
public final class MetadataKeys {

    /** The port of Spring Boot Actuator, or -1 if it is not served over HTTP. */
    public static final String MANAGEMENT_PORT = "management.port";

    /** The value of {@link #MANAGEMENT_PORT} for an instance that has no management endpoints. */
    public static final String NO_MANAGEMENT_PORT = "-1";

    /** The path below which Actuator's endpoints lie. */
    public static final String MANAGEMENT_PATH = "management.context-path";

    /** Followed by the id of an endpoint, its path below {@link #MANAGEMENT_PATH} if that is not its id. */
    public static final String MANAGEMENT_PATH_MAPPING = "management.path-mapping.";

    /** Either {@code http} or {@code https}. It may differ from the scheme of the instance. */
    public static final String MANAGEMENT_SCHEME = "management.scheme";

    /** The port of a gRPC server, under the name that other gRPC libraries for Spring use. */
    public static final String GRPC_PORT = "gRPC_port";

    private MetadataKeys() {}
}
