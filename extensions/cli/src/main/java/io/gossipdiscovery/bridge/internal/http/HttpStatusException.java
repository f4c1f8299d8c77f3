package io.gossipdiscovery.bridge.internal.http;

/** Ends a request with an error status, and with the reason as its body. */
public final class HttpStatusException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    public HttpStatusException(int status, String reason) {
        super(reason, null, false, false);
        this.status = status;
    }

    /**
     * Returns the error with which a starting bridge responds until it knows the cluster's
     * services.
     */
    public static HttpStatusException notReady() {
        return new HttpStatusException(
                503, "This bridge does not know the services yet. It has just started, or finds no other node.");
    }

    public Response response() {
        return Response.text(status, String.valueOf(getMessage()));
    }
}
