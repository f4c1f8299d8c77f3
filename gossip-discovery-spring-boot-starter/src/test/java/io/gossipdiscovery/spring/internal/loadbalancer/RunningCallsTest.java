package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import java.lang.ref.WeakReference;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;

class RunningCallsTest {
    private final ServiceCalls<ServiceInstance> balancer =
            new ServiceCalls<>("stock", CalledService::targetOf, any -> "", Rules.DEFAULT, () -> 0);
    private final RunningCalls<Call<ServiceInstance>> calls = new RunningCalls<>();

    @Test
    void equalRequestsAreTwoCalls() {
        Request<String> first = new DefaultRequest<>("same");
        Request<String> second = new DefaultRequest<>("same");
        Call<ServiceInstance> ofFirst = start(first);
        Call<ServiceInstance> ofSecond = start(second);

        assertThat(calls.remove(first)).isSameAs(ofFirst);
        assertThat(calls.remove(first)).isNull();
        assertThat(calls.remove(second)).isSameAs(ofSecond);
    }

    @Test
    void aRequestThatNeverEndsIsNotKept() {
        WeakReference<Request<?>> forgotten = startAndForget();

        await().atMost(Duration.ofSeconds(30)).until(() -> {
            System.gc();
            return forgotten.refersTo(null);
        });
    }

    private WeakReference<Request<?>> startAndForget() {
        Request<String> request = new DefaultRequest<>("forgotten");
        start(request);
        return new WeakReference<>(request);
    }

    private Call<ServiceInstance> start(Request<?> request) {
        Call<ServiceInstance> call = balancer.start(
                new DefaultServiceInstance("id", "stock", "127.0.0.1", 8080, false), Call.Listener.NONE, 0);
        calls.put(request, call);
        return call;
    }
}
