package io.gossipdiscovery.internal.catalog.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceHostValidatorTest {
    private final InstanceHostValidator rule =
            InstanceHostValidator.at(Address.parse("10.0.0.1:7946"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://10.0.0.2",
                "/info",
                "HTTPS://me:secret@shop:8443/a b/{c}?d=@localhost",
                "http://shop_web_1:8080/",
                "http://bücher.example/",
                "http://[fd00::7]:80/"
            })
    void aUrlMayBeUnusualIfItsHostIsAllowed(String url) {
        assertThat(rule.allowsUrl(url)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://shop@127.0.0.1/",
                "http://127.0.0.1\\@shop/",
                "http://127.0.0.1#@shop/",
                "http://2130706433/",
                "http://%31%32%37.0.0.1/",
                "http://１２７.0.0.1/",
                "http://ⓛocalhost/",
                "http://[::ffff:a9fe:a9fe]/",
                "//169.254.169.254/",
                "/\\169.254.169.254/",
                "http://[fd00:ec2::254]/",
                "http://255.255.255.255/",
                "file://shop/etc/passwd"
            })
    void aUrlCannotHideAForbiddenHost(String url) {
        assertThat(rule.allowsUrl(url)).isFalse();
    }
}
