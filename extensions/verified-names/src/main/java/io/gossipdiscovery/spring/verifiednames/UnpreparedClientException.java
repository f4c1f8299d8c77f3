package io.gossipdiscovery.spring.verifiednames;

import java.net.UnknownHostException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Thrown if an HTTP client that is not set up to verify service names makes a load-balanced call.
 * It replaces the client's confusing error about an unresolvable {@link MaskedHost}.
 */
final class UnpreparedClientException extends UnknownHostException {
    private static final long serialVersionUID = 1;
    private static final int MAX_CAUSES = 8;

    UnpreparedClientException() {
        super(
                "The call was not sent, because its client cannot check the name in the certificate, as "
                        + VerifyProperties.PREFIX
                        + " demands");
    }

    /**
     * Returns whether a call failed because its HTTP client tried to resolve the placeholder host
     * name ({@link MaskedHost}) instead of the instance's real host.
     */
    static boolean explains(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(UnknownHostException.class::isInstance)
                .anyMatch(
                        it ->
                                it instanceof UnpreparedClientException
                                        || MaskedHost.isIn(it.toString()));
    }
}
