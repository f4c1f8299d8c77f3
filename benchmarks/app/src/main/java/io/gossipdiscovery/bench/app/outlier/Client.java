package io.gossipdiscovery.bench.app.outlier;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** The HTTP client of a caller. */
@FunctionalInterface
interface Client {
    /** The body of an answer is the port of the provider, unless a proxy has sent an error page. */
    record Answer(int status, @Nullable String body) {
        static final Answer NONE = new Answer(0, null);
    }

    /** Makes a call, and waits until it has ended. */
    Answer get(URI url);

    static Client of(RestClient client) {
        return url -> {
            try {
                return client.get()
                        .uri(url)
                        .exchangeForRequiredValue((request, response) ->
                                new Answer(response.getStatusCode().value(), response.bodyTo(String.class)));
            } catch (ResourceAccessException e) {
                return Answer.NONE;
            }
        };
    }
}
