package io.gossipdiscovery.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.8:7946, 10.0.0.8, 7946, true",
        "10.0.0.8, 10.0.0.8, -1, true",
        "[fd00::8]:80, fd00::8, 80, true",
        "[::1], ::1, -1, true",
        "shop_gateway_1:65535, shop_gateway_1, 65535, false",
        "web.1, web.1, -1, false",
        "seeds.example.:0, seeds.example., 0, false"
    })
    void aValidTextIsReadAndWrittenAgain(String text, String host, int port, boolean isLiteral) {
        HostPort parsed = HostPort.parse(" " + text + "\r\n").orElseThrow();

        assertThat(parsed).isEqualTo(new HostPort(host, port)).hasToString(text);
        assertThat(parsed.isLiteral()).isEqualTo(isLiteral);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "7946",
                ":7946",
                "10.77.3",
                "10.77.3:7946",
                "10.77.0.256",
                "10.77.0.3.",
                "10.0.0.8.7946",
                "a:65536",
                "a:-1",
                "a:",
                "fd00::8:7946",
                "[fd00::g]:1",
                "[shop]:1",
                "http://shop:1",
                "a b",
                "'a'"
            })
    void anInvalidOrAmbiguousTextIsRefused(String text) {
        assertThat(HostPort.parse(text)).isEmpty();
    }
}
