package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.mock.http.client.MockClientHttpRequest;

class GatewayRequestsTest {

    @ParameterizedTest
    @CsvSource({
        "Upgrade, WebSocket, true",
        "Accept, text/event-stream, true",
        "Accept, 'application/json, text/event-stream', false",
        "Accept, */*, false"
    })
    void onlyARequestThatAsksForNothingElseIsAStream(String header, String value, boolean isStream) {
        MockClientHttpRequest request = new MockClientHttpRequest();
        request.getHeaders().set(header, value);

        assertThat(GatewayRequests.isStream(new DefaultRequest<>(new RequestDataContext(new RequestData(request)))))
                .isEqualTo(isStream);
    }
}
