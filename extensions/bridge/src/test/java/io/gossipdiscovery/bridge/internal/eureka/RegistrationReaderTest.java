package io.gossipdiscovery.bridge.internal.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.bridge.internal.registry.Nodes;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Map;

class RegistrationReaderTest {
    private static JsonObject with(String changes) {
        JsonObject json = Clients.spring("orders", "one", "shop.example", 8080);
        JsonParser.parseString(changes)
                .getAsJsonObject()
                .entrySet()
                .forEach(it -> json.add(it.getKey(), it.getValue()));
        return json;
    }

    private static JsonObject write(Instance packed) {
        byte[] body =
                new EurekaResponseWriter(true, false)
                        .instance(EurekaRegistration.unpack(packed))
                        .body();
        return JsonParser.parseString(new String(body, StandardCharsets.UTF_8))
                .getAsJsonObject()
                .getAsJsonObject("instance");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{vipAddress: 'Orders, old orders%20', secureVipAddress: 'a=b'}",
                "{securePort: {'$': 8443, '@enabled': 'true'}, secureHealthCheckUrl: 'https://shop.example:8443/up'}",
                "{port: {'$': 80, '@enabled': 'false'}}",
                "{homePageUrl: 'http://*/*/**', healthCheckUrl: 'http://shop.example:8080/*/health'}",
                "{metadata: {'management.port': '9', zone: 'Zürich', empty: ''}, appGroupName: 'SHOP', asgName: 'v1'}",
                "{dataCenterInfo: {'@class': 'com.netflix.appinfo.AmazonInfo', name: 'Amazon', metadata: {'availability-zone': 'eu 1a'}}}",
            })
    void aClientReadsWhatAnotherHasRegistered(String changes) {
        JsonObject sent = with(changes);
        assertThat(write(RegistrationReader.read(sent).pack())).isEqualTo(sent);
    }

    @Test
    void aShortRegistrationGetsEurekasDefaultsAndNoUrls() {
        JsonObject sent =
                JsonParser.parseString(
                                "{app: 'js', hostName: 'h', ipAddr: '10.0.0.1', port: 80, metadata: {n: 1, '@class': 'x'}}")
                        .getAsJsonObject();
        JsonObject read = write(RegistrationReader.read(sent).pack());
        assertThat(read.get("instanceId").getAsString()).isEqualTo("h");
        assertThat(read.get("status").getAsString()).isEqualTo("UP");
        assertThat(read.get("metadata")).hasToString("{\"n\":\"1\"}");
        assertThat(read.keySet()).doesNotContain("homePageUrl", "healthCheckUrl", "vipAddress");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{hostName: 'shop_web_1', ipAddr: '2852039166'} | '2852039166', which callers cannot use in a URL",
                "{ipAddr: null}                | 'ipAddr' is missing",
                "{port: {'$': 4294967376}} | port is too large",
                "{lastDirtyTimestamp: 1e999}   | must be a whole number",
                "{leaseInfo: []}               | 'leaseInfo' must be an object",
                "{metadata: {a: {}}}           | in place of a text",
                "{instanceId: '\\ud800'}       | not valid Unicode",
            })
    void aWrongRegistrationNamesItsFault(String changes, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RegistrationReader.read(with(changes)).pack())
                .withMessageContaining(reason);
    }

    @Test
    void aForgedMarkDoesNotBreakTheList() {
        String mark = "port=x lease=99999999999 dc=Amazon aws=[{ override=DRAINING = t";
        JsonObject read =
                write(
                        Instance.of("a", "b", "c", 1)
                                .withMetadata(Map.of(EurekaRegistration.MARK, mark)));
        assertThat(read.get("overriddenStatus").getAsString()).isEqualTo("UNKNOWN");
        assertThat(read.get("metadata")).hasToString("{}");
    }

    @Test
    void twoThousandSpringClientsWithLongNamesFitOneNode() {
        try (Nodes nodes = new Nodes()) {
            GossipDiscovery node = nodes.start();
            String host = "ip-10-120-130-140.eu-west-1.compute.internal";
            for (int port = 10_000; port < 12_000; port++) {
                JsonObject json =
                        Clients.spring(
                                "order-service", host + ":order-service:" + port, host, port);
                json.getAsJsonObject("metadata").addProperty("zone", "eu-west-1a");
                node.externalInstances()
                        .register(RegistrationReader.read(json).pack(), ExternalState.ELSEWHERE);
            }
            assertThat(node.externalInstances().all()).hasSize(2000);
        }
    }
}
