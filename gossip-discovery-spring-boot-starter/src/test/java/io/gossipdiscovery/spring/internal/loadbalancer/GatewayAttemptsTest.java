package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class GatewayAttemptsTest {

    @ParameterizedTest
    @CsvSource({"http, false, http", "http, true, https", "https, false, https", "https, true, https"})
    void aRetryUsesTlsIfTheFirstAttemptOrTheNextInstanceDoes(
            String firstScheme, boolean isNextSecure, String retryScheme) {
        ServiceInstance next = new DefaultServiceInstance("orders-2", "orders", "10.0.0.2", 8080, isNextSecure);
        URI first = URI.create(firstScheme + "://10.0.0.1:8080/a%20b?c=%26");

        assertThat(GatewayAttempts.urlAt(next, first)).hasToString(retryScheme + "://10.0.0.2:8080/a%20b?c=%26");
    }
}
