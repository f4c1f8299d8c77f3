package io.gossipdiscovery.internal.swim.message;

/**
 * Thrown if a packet cannot be read. Has no stack trace, so that rejecting a packet costs no more
 * than reading it.
 */
public final class InvalidPacketException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient DropReason reason;

    public InvalidPacketException(DropReason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
    }

    public DropReason reason() {
        return reason;
    }
}
