package io.gossipdiscovery.spring.internal.lane;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends a request that would otherwise get the wrong code. The {@link LaneHeaderFilters} turn it
 * into the response. A {@code ResponseStatusException} would not do, because Spring Boot hides its
 * message.
 */
final class LaneException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The number of causes to look at, because a chain of causes can be a cycle. */
    private static final int MAX_CAUSES = 20;

    final int status;

    private LaneException(int status, String message) {
        super(message);
        this.status = status;
    }

    static LaneException badRequest(String message) {
        return new LaneException(400, message);
    }

    static LaneException unavailable(String message) {
        return new LaneException(503, message);
    }

    /** Looks through the exceptions in which clients, breakers and executors wrap it. */
    static Optional<LaneException> in(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(LaneException.class::isInstance)
                .map(LaneException.class::cast)
                .findFirst();
    }

    byte[] body() {
        return (getMessage() + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
