package io.gossipdiscovery.model;

/**
 * The reported status of an instance. Callers use UP instances, or DRAINING ones if they can use no
 * other.
 *
 * @since 0.1.0
 */
public enum InstanceStatus {
    /** The instance accepts calls. */
    UP,
    /** The instance is starting and does not accept calls yet. */
    STARTING,
    /** The instance is shutting down, but still answers calls. */
    DRAINING,
    /** An operator has taken the instance out of service. */
    OUT_OF_SERVICE,
    /** The application reports that the instance is unhealthy, or refuses traffic. */
    DOWN,
    /** A received status that this version of the library does not recognize. */
    UNKNOWN
}
