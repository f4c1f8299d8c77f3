package io.gossipdiscovery.internal.calls;

/** Why a caller avoids an instance. The order is part of the wire format. */
public enum InstanceFault {
    FAILING_OUTLIER("it gets fewer calls, because they fail more often than on the others"),
    SLOW_OUTLIER("it gets fewer calls, because it is slower than the others"),
    REFUSED("it is ejected, because it refuses connections"),
    TIMED_OUT("it is ejected, because connections to it time out"),
    UNKNOWN_HOST("it is ejected, because its host name is unknown"),
    TLS("it is ejected, because the TLS handshake fails"),
    /** No node reports this any more. It keeps its place, because the constants are sent by their position. */
    BROKEN("it is ejected, because connections to it break"),
    TIMEOUT_OUTLIER("it gets fewer calls, because they fail slowly or time out more often than on the others");

    private final String text;

    InstanceFault(String text) {
        this.text = text;
    }

    /** Returns a description for people. */
    public String text() {
        return text;
    }
}
