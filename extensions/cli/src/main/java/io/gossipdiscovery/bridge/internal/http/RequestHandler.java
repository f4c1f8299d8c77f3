package io.gossipdiscovery.bridge.internal.http;

import java.util.concurrent.CompletableFuture;

/** Answers the requests of one API. Runs on the bridge's event loop. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * Handles a request that has passed the {@link AccessCheck}. The server cancels the future if
     * the client closes the connection first.
     *
     * @throws HttpStatusException to answer with an error
     */
    CompletableFuture<Response> handle(Request request);
}
