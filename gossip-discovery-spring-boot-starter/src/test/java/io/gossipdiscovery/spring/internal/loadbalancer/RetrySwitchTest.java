package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;

class RetrySwitchTest {
    @ParameterizedTest
    @CsvSource({
        ",true,true,true,true",
        ",false,true,false,false",
        ",true,false,false,true",
        "true,false,false,true,true",
        "false,true,true,false,false"
    })
    void springsSettingsAreTheDefault(
            Boolean own, boolean global, boolean ofOrders, boolean retriesOrders, boolean retriesStock) {
        LoadBalancerProperties orders = new LoadBalancerProperties();
        orders.getRetry().setEnabled(ofOrders);
        LoadBalancerClientsProperties spring = new LoadBalancerClientsProperties();
        spring.getRetry().setEnabled(global);
        spring.getClients().put("orders", orders);

        Predicate<String> retries = RetrySwitch.of(own, spring);

        assertThat(retries.test("ORDERS")).isEqualTo(retriesOrders);
        assertThat(retries.test("stock")).isEqualTo(retriesStock);
    }
}
