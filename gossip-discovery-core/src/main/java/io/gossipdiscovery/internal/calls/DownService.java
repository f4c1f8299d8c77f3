package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A service that this application keeps calling, and of which no instance has answered for some time. */
public record DownService(String service, Cause cause, Duration length) {
    /** How the latest call has failed. */
    public enum Cause {
        NO_INSTANCE,
        REFUSED,
        HANDSHAKE,
        NO_ANSWER;

        static Cause of(@Nullable ConnectionFailure failure) {
            return failure == ConnectionFailure.REFUSED
                    ? REFUSED
                    : failure == ConnectionFailure.TLS ? HANDSHAKE : NO_ANSWER;
        }
    }
}
