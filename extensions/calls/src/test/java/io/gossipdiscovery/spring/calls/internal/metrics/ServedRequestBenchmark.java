package io.gossipdiscovery.spring.calls.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler.IgnoredMeters;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationHandler;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.http.server.observation.DefaultServerRequestObservationConvention;
import org.springframework.http.server.observation.ServerRequestObservationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/**
 * The cost of counting one served request, beside that of Micrometer's timer for it.
 *
 * <p>Run it with {@code mvn test -Dtest=ServedRequestBenchmark -Dtest.jit=
 * -Dmaven.test.redirectTestOutputToFile=false}.
 */
class ServedRequestBenchmark {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int REQUESTS = 200_000;

    private record Cost(long nanos, long bytes) {}

    @Test
    @SuppressWarnings("deprecation") // Spring Boot 3 has only this constructor
    void countingCostsNoMoreThanTheTimer() {
        try (Applications applications = new Applications()) {
            var application = applications.start("shop", new Class<?>[] {Applications.WebApplication.class});
            var timer = new DefaultMeterObservationHandler(new SimpleMeterRegistry(), IgnoredMeters.LONG_TASK_TIMER);
            List<Cost> ours = new ArrayList<>();
            List<Cost> micrometer = new ArrayList<>();
            for (int round = 0; round < 15; round++) {
                ours.add(measure(application.getBean(ServletRequestHandler.class)));
                micrometer.add(measure(timer));
            }

            System.out.println("Counting: " + median(ours) + ". Micrometer's timer: " + median(micrometer));
            CallWindow window = NodeCalls.of(
                            application.getBean(NodeLifecycle.class).discovery())
                    .local()
                    .served()
                    .window();
            assertThat(window.series(0, System.nanoTime())
                            .between(0, CallSeries.SECONDS)
                            .calls())
                    .isEqualTo(ours.size() * REQUESTS);
            assertThat(median(ours).nanos).isLessThanOrEqualTo(median(micrometer).nanos);
            assertThat(median(ours).bytes).isLessThanOrEqualTo(median(micrometer).bytes);
        }
    }

    private static Cost median(List<Cost> all) {
        return all.stream()
                .sorted(Comparator.comparingLong(Cost::nanos))
                .toList()
                .get(all.size() / 2);
    }

    private static Cost measure(ObservationHandler<? super ServerRequestObservationContext> handler) {
        var context = new ServerRequestObservationContext(
                new MockHttpServletRequest("GET", "/orders/1"), new MockHttpServletResponse());
        context.setName("http.server.requests");
        context.setPathPattern("/orders/{id}");
        context.addLowCardinalityKeyValues(
                new DefaultServerRequestObservationConvention().getLowCardinalityKeyValues(context));
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        for (int i = 0; i < REQUESTS; i++) {
            handler.onStart(context);
            handler.onStop(context);
        }
        return new Cost(
                (THREADS.getCurrentThreadCpuTime() - nanos) / REQUESTS,
                (THREADS.getCurrentThreadAllocatedBytes() - bytes) / REQUESTS);
    }
}
