package io.gossipdiscovery.spring.calls;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossipdiscovery.applications.Applications;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** An application may take the name that it calls from a request. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class BalancedNameTest {

    @Test
    void onlyANameThatAServiceCanHaveIsRecorded(CapturedOutput log) {
        try (Applications applications = new Applications(Applications.LOAD_BALANCER)) {
            ConfigurableApplicationContext shop = applications.start(
                    "shop", smallWithEndpoints(), "db.password=hunter2", "management.endpoints.web.exposure.include=*");
            LoadBalancerClient client = shop.getBean(LoadBalancerClient.class);

            for (String name : List.of(
                    "${db.password}", "a-${db.password}", "${unknown}", "two words", "long".repeat(33), "missing")) {
                assertThatIllegalStateException().isThrownBy(() -> client.execute(name, ServiceInstance::getPort));
            }

            RestClient actuator = RestClient.create("http://127.0.0.1:" + Applications.port(shop) + "/actuator/");
            for (String path : List.of("gossip", "metrics/gossip.callable.instances")) {
                assertThat(actuator.get().uri(path).retrieve().body(String.class))
                        .contains("missing")
                        .doesNotContain("hunter2", "db.password", "{unknown}", "two words", "longlong");
            }
            assertThat(log.getAll()).doesNotContain("hunter2");
        }
    }
}
