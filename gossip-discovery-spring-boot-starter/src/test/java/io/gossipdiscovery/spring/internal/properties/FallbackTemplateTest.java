package io.gossipdiscovery.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FallbackTemplateTest {
    @ParameterizedTest
    @CsvSource({
        "http://{service}, http://orders:80",
        "https://{service}/, https://orders:443",
        "https://{service}-api.shop.svc:8443, https://orders-api.shop.svc:8443",
        "http://[fd00::1]:8080, http://[fd00::1]:8080"
    })
    void theNameOfTheServiceReplacesThePlaceholder(String template, String url) {
        var instance = FallbackTemplate.expand(template, "ORDERS").orElseThrow();

        assertThat(new GossipServiceInstance(instance).getUri()).hasToString(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "example.com",
                "169.254.169.254",
                "2130706433",
                "0x7f000001",
                "LOCALHOST",
                "metadata",
                "instance-data",
                "[::1]",
                "a:81",
                "a@b",
                "a/b",
                "a_b",
                "a-",
                ""
            })
    void aNameCannotChooseAnArbitraryHost(String name) {
        assertThat(FallbackTemplate.expand("http://{service}", name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{service}",
                "true",
                "ftp://{service}",
                "http://",
                "http://{name}",
                "http://{service",
                "http://${service}",
                "http://{service}/api",
                "http://{service}?a",
                "http://a:b@{service}",
                "http://{service}:0",
                "http://{service}:70000",
                "http://{service}:http",
                "http://{service}..svc"
            })
    void aMalformedTemplateStopsTheStart(String template) {
        assertThatThrownBy(() -> Settings.config("load-balancer.fallback=" + template))
                .isInstanceOfSatisfying(
                        InvalidGossipPropertyException.class,
                        e -> assertThat(e.fix()).contains("http://{service}"))
                .hasMessageStartingWith("gossip.discovery.load-balancer.fallback");
    }
}
