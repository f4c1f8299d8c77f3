package io.gossipdiscovery.internal.balancer;

/** How a call has ended. */
public enum Outcome {
    /** The instance has done the work, as with HTTP status 2xx. */
    SUCCESS,
    /** The instance has answered with a status such as 302. Load balancing treats this like {@link #CLIENT_ERROR}. */
    REDIRECT,
    /**
     * The instance has answered with a status such as 404. An instance is penalized only if
     * it does so more often than the service's other instances. This outcome never causes a
     * failover.
     */
    CLIENT_ERROR,
    /** A {@link #CLIENT_ERROR} with the status 429, which shows that the instance can take no more calls. */
    THROTTLED,
    /** The instance has answered with an error such as HTTP status 500, or the call broke off. */
    ERROR,
    /** An {@link #ERROR} with the status 503, which may come from a proxy in the instance's place. */
    UNAVAILABLE,
    /** An {@link #ERROR} with the status 502 or 504, which probably comes from such a proxy. */
    BAD_GATEWAY,

    /** The caller has stopped waiting, because of a timeout. */
    TIMEOUT,

    /**
     * The call was cancelled, probably by a time limiter. It counts as a {@link #TIMEOUT}, or as {@link #ABANDONED} if
     * it ran for less than the usual duration of a call.
     */
    CANCELLED,
    /**
     * The calling application cancelled the call for its own reasons, for example because its own
     * client disconnected, or answered it in the instance's place. Unless the call was already late, it is no
     * evidence either way. It causes no failover.
     */
    ABANDONED;

    /** Returns the outcome that an HTTP status stands for. */
    public static Outcome ofHttpStatus(int status) {
        if (status >= 500) {
            return status == 503 ? UNAVAILABLE : status == 502 || status == 504 ? BAD_GATEWAY : ERROR;
        }
        if (status >= 400) {
            return status == 429 ? THROTTLED : CLIENT_ERROR;
        }
        return status < 300 || status == 304 ? SUCCESS : REDIRECT;
    }

    /**
     * Returns whether this outcome counts as a failure of the instance. If most calls fail, traffic
     * moves to instances of a lower priority.
     */
    public boolean isFault() {
        return this == ERROR || mayBeOfProxy() || this == TIMEOUT;
    }

    /** Returns whether a proxy may have sent the response, so that it does not show that the instance runs. */
    public boolean mayBeOfProxy() {
        return this == UNAVAILABLE || this == BAD_GATEWAY;
    }

    public boolean isUnanswered() {
        return this == TIMEOUT || this == CANCELLED || this == ABANDONED;
    }

    /**
     * Returns whether the instance has answered with a redirect or a client error, which is neither a success nor a
     * failure of the instance.
     */
    public boolean isDeclined() {
        return this == REDIRECT || this == CLIENT_ERROR || this == THROTTLED;
    }
}
