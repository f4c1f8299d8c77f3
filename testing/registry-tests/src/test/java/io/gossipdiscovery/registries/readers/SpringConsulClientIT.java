package io.gossipdiscovery.registries.readers;

import static io.gossipdiscovery.processes.Ports.freePort;
import static io.gossipdiscovery.registries.readers.Shop.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.registries.clients.SpringLine;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Spring Cloud Consul reads the bridge, with its registration off. */
@Tag("release")
@Tag("registry")
class SpringConsulClientIT {
    /** Spring Cloud logs this warning with any registry. */
    private static final String UNRELATED = ".*LoadBalancerCaffeineWarnLogger.*";

    private final int port = freePort();

    private String get(String path) throws Exception {
        HttpResponse<String> answer = Shop.send(port, "GET", path, "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    @ParameterizedTest
    @EnumSource
    void followsChangesWithoutAWarning(SpringLine line) throws Exception {
        try (Shop shop = new Shop();
                ChildProcess application = line.start(
                        "cart",
                        port,
                        List.of(
                                "spring.cloud.consul.host=127.0.0.1",
                                "spring.cloud.consul.port=" + shop.port(Api.CONSUL),
                                "spring.cloud.consul.discovery.register=false",
                                "spring.cloud.consul.discovery.query-passing=true",
                                "management.endpoints.web.exposure.include=health,consul",
                                "management.endpoint.health.show-details=always",
                                "logging.level.org.springframework.cloud.consul.discovery=trace"))) {
            shop.start(shop.serve(FIRST));
            shop.assertFollowsChanges(() -> get("/instances/orders")
                    .lines()
                    .map(it -> URI.create(it).getHost())
                    .toList());
            get("/call/orders");
            shop.start(Instance.of("stock", "a", FIRST, 443).withSecure(true));

            assertThat(get("/instances/stock")).isEqualTo("https://127.0.0.2:443");
            assertThat(get("/actuator/health"))
                    .contains("\"leader\":", "\"stock\"")
                    .doesNotContain("DOWN");
            assertThat(get("/actuator/consul")).contains("\"stock\"");
            await("the catalog watch")
                    .atMost(Shop.LIMIT)
                    .until(() ->
                            application.output().lines().anyMatch(it -> it.matches(".*ConsulCatalogWatch.*stock.*")));
            assertThat(application.output().lines())
                    .noneMatch(it -> it.matches("(WARN|ERROR) .*") && !it.matches(UNRELATED));
            shop.assertNothingRefused();
        }
    }
}
