package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;

import feign.Client;
import org.springframework.boot.http.client.ClientHttpRequestFactorySettings;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorSettings;

/** What {@link Callers} needs from Spring Boot 3. */
final class ClientSettings {
    static final ClientHttpRequestFactorySettings BLOCKING =
            ClientHttpRequestFactorySettings.ofSslBundle(Certificate.trusted()).withTimeouts(LIMIT, LIMIT);
    static final ClientHttpConnectorSettings REACTIVE =
            ClientHttpConnectorSettings.ofSslBundle(Certificate.trusted()).withTimeouts(LIMIT, LIMIT);
    static final HttpClientSettings APACHE = new HttpClientSettings(null, LIMIT, LIMIT, Certificate.trusted());

    private ClientSettings() {}

    static Client defaultFeignClient() {
        return new Client.Default(Certificate.trusted().createSslContext().getSocketFactory(), null);
    }
}
