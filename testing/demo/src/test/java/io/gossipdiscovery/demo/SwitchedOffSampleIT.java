package io.gossipdiscovery.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("release")
class SwitchedOffSampleIT {
    private static final String OFF = "--gossip.discovery.enabled=false";
    private static final String FALLBACK = "--gossip.discovery.load-balancer.fallback=";

    private final List<SampleProcess> processes = new ArrayList<>();

    @AfterEach
    void close() {
        processes.forEach(SampleProcess::kill);
    }

    /** The sample lacks the module for calls, which neither the fallback nor the load balancer's switch then needs. */
    @Test
    @DisabledIfSystemProperty(named = "sample.aot", matches = "true")
    void shopCallsOrdersThroughTheFallback() {
        SampleProcess orders = start("orders", OFF, FALLBACK + "http://{service}");
        SampleProcess shop = start(
                "shop",
                OFF,
                CallsModuleIT.LOAD_BALANCER,
                FALLBACK + orders.url(),
                SampleIT.CONNECT_TIMEOUT,
                SampleIT.READ_TIMEOUT);

        assertThat(shop.get("/").get("servedBy").asString()).isEqualTo(orders.name());
    }

    @ParameterizedTest
    @Tag("aot")
    @EnabledIfSystemProperty(named = "sample.aot", matches = "true")
    @CsvSource({
        "gossip.discovery.enabled, false, is false",
        "spring.cloud.discovery.enabled, false, is false",
        "gossip.discovery.registration.enabled, false, is false",
        "gossip.discovery.join.ready-seeds, 127.0.0.1:1, is set"
    })
    void aSwitchThatAotHasFrozenStopsTheStart(String property, String value, String fact) {
        SampleProcess orders = start("orders", "--" + property + "=" + value, FALLBACK + "http://{service}");

        assertThatIllegalStateException()
                .isThrownBy(orders::url)
                .withMessageContaining(property + " " + fact + ", but it was not when")
                .withMessageContaining("without -Dspring.aot.enabled=true");
    }

    private SampleProcess start(String profile, String... settings) {
        processes.add(new SampleProcess(profile, profile + "-off", List.of(), List.of(settings)));
        return processes.get(processes.size() - 1);
    }
}
