package io.gossipdiscovery.bridge.internal.http;

import java.util.concurrent.CompletableFuture;

/** Answers the requests of one API. Runs on the bridge's event loop. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * Answers a request of a client that may read. The server cancels the future if the client
     * closes the connection first.
     *
     * @throws HttpStatusException to answer with an error
     */
    CompletableFuture<Response> handle(Request request);

    /**
     * Learns of a request that the server has refused, such as one with a wrong token or too large
     * a body.
     */
    default void refused(Request request, HttpStatusException refusal) {}
}
