package io.gossipdiscovery.node;

import org.jspecify.annotations.Nullable;

/** A node could not start at the configured address. The message names the setting to change. */
public final class StartFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why the node could not start. */
    public enum Reason {
        /** Another program uses the port, or all ports of the range. */
        PORT_TAKEN,
        /** The address is invalid, or does not belong to this machine. */
        BAD_ADDRESS,
        /** The address is reachable from other machines, but no encryption key is configured. */
        NOT_SECURED
    }

    private final Reason reason;

    /**
     * Creates an exception with a formatted message.
     *
     * @param message a format for {@link String#format}
     * @param arguments the values to insert into the message
     */
    StartFailedException(
            Reason reason,
            @Nullable Throwable cause,
            String message,
            @Nullable Object... arguments) {
        super(String.format(message, arguments), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
