package io.gossipdiscovery.spring.discovery;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.applications.Applications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class DroppedInstanceTest {

    @ParameterizedTest
    @CsvSource({
        "registration.host, the host of stock",
        "metadata.management.address, the metadata management.address of stock"
    })
    void anApplicationThatAllOthersWouldIgnoreDoesNotStart(String property, String message) {
        try (Applications applications = new Applications()) {
            assertThatThrownBy(() ->
                            applications.start("stock", small(), "gossip.discovery." + property + "=169.254.169.254"))
                    .hasStackTraceContaining("would be ignored by all other nodes: " + message);
        }
    }
}
