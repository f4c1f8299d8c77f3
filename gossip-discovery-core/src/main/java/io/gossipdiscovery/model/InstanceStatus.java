package io.gossipdiscovery.model;

/** The announced status of an instance. Callers use UP instances, or DRAINING if none is UP. */
public enum InstanceStatus {
    UP,
    /** Not ready yet. */
    STARTING,
    /** The instance is shutting down, but still answers calls. */
    DRAINING,
    /** Taken out of service by an operator. */
    OUT_OF_SERVICE,
    /** The application reports that it does not work. */
    DOWN,
    /** A status that this version does not know. */
    UNKNOWN
}
