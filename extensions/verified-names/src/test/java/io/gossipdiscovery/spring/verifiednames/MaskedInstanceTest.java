package io.gossipdiscovery.spring.verifiednames;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.monitoring.CallRecorder;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker;

import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;

import java.time.Instant;
import java.util.List;

class MaskedInstanceTest {
    @Test
    void aCallWithANameCheckDoesNotCountAsOneToAnotherRegistry() {
        MissingServiceTracker called = new MissingServiceTracker();
        var real = new GossipServiceInstance(Instance.of("orders", "orders-1", "10.0.0.1", 443));

        var security =
                new ServiceCertificates(
                        new VerifyProperties("shop", "{service}.shop", List.of(), List.of()),
                        DefaultSslBundleRegistry::new);

        new CallRecorder("orders", called, security)
                .onStartRequest(
                        new DefaultRequest<>(),
                        new DefaultResponse(new MaskedInstance("orders", real)));

        assertThat(called.list(Instant.now())).isEmpty();
    }
}
