package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Found;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Each client and gateway tells the cluster page about a call that found no instance. */
class CalledServiceTest {
    @Test
    void eachCallerReportsAServiceWithoutInstances() {
        try (Callers callers = new Callers("management.endpoints.web.exposure.include=gossip")) {
            assertThat(callers.byName).isNotEmpty();
            callers.byName.forEach(CalledServiceTest::assertReported);
        }
    }

    private static void assertReported(String name, Callers.Caller caller) {
        MissingServiceTracker called = caller.application().getBean(MissingServiceTracker.class);
        called.add(SERVICE, Found.BY_GOSSIP, Instant.now()); // forgets the previous caller

        assertThat(caller.succeeds("http", "GET", "")).as(name).isFalse();

        await(name)
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(called.list(Instant.now()))
                        .map(it -> it.service() + " " + it.found())
                        .containsExactly(SERVICE + " NOWHERE"));
    }
}
