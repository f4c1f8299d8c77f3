package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;

import feign.Client;
import feign.DefaultClient;
import org.springframework.boot.http.client.HttpClientSettings;

/** What {@link Callers} needs from Spring Boot 4. The module boot3-tests has this class again. */
final class ClientSettings {
    static final HttpClientSettings BLOCKING =
            HttpClientSettings.ofSslBundle(Certificate.trusted()).withTimeouts(LIMIT, LIMIT);
    static final HttpClientSettings REACTIVE = BLOCKING;
    static final HttpClientSettings APACHE = BLOCKING;

    private ClientSettings() {}

    static Client defaultFeignClient() {
        return new DefaultClient(Certificate.trusted().createSslContext().getSocketFactory(), null);
    }
}
