package io.gossipdiscovery.config;

import io.gossipdiscovery.annotation.UnstableApi;
import org.jspecify.annotations.Nullable;

/**
 * A node could not start at the configured address. The message names the setting to change.
 *
 * @since 0.1.0
 */
@UnstableApi
public final class StartFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why the node could not start. */
    @UnstableApi
    public enum Reason {
        /** Another program uses the port, or all ports of the range. */
        PORT_TAKEN,
        /** The address is invalid, or does not belong to this machine. */
        BAD_ADDRESS,
        /** The address is reachable from other machines, but no encryption key is configured. */
        NOT_SECURED,
        /** The process can open no more sockets, usually because of its limit of open files. */
        NO_SOCKETS
    }

    /** Why the node could not start. */
    private final Reason reason;

    /**
     * Creates an exception.
     *
     * @param message names the setting to change
     */
    public StartFailedException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns why the node could not start. */
    public Reason reason() {
        return reason;
    }
}
