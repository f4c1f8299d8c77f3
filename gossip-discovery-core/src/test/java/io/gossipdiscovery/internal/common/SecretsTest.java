package io.gossipdiscovery.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user.password",
                "USER_PASSWORD",
                "passwords[0]",
                "db.pass",
                "db.pwd",
                "clientSecret",
                "secret-id",
                "token",
                "apiKey",
                "api-keys",
                "aws.credentials.file",
                "Authorization",
                "basic-auth",
                "api-key-2",
                "keys[0]",
                "private-key-pem",
                "db.pw",
                "jwt",
                "cookie",
                "ssl.passphrase"
            })
    void theValueOfANameThatLooksSecretIsMasked(String name) {
        assertThat(Secrets.mask(Map.of(name, "x"))).containsEntry(name, "******");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://app:x@db:5432/shop",
                "redis://:x@cache",
                "https://x@git.example.com/shop",
                "amqp://app:a@b/c+d@queue",
                "amqp://me@example.com:x@queue",
                "http://a:x@one http://b:y@two",
                "http://a:x@e1/eureka,http://a:x@e2/eureka",
                "jdbc:mysql://db/s?user=a&password=x&b=1",
                "jdbc:sqlserver://db;Password=x y;b=1",
                "jdbc:sqlserver://db;password={a;x}",
                "jdbc:oracle:thin:scott/x@db:1521/shop",
                "https://blobs/1?sv=2&sig=x",
                "https://hooks/1?access_token=x"
            })
    void aValueThatContainsAPasswordIsMasked(String value) {
        assertThat(Secrets.mask(Map.of("url", value))).containsEntry("url", "******");
    }

    @ParameterizedTest
    @CsvSource({
        "user.name, admin",
        "author, me@example.com",
        "keycloak.realm, shop",
        "gossip-id, 1f",
        "zone, a",
        "jwt.issuer, https://id",
        "db, jdbc:oracle:thin:@db:1521/shop",
        "management.context-path, /actuator",
        "docs, http://wiki:8080/@team",
        "docs, http://[::1]:80/@team",
        "login, https://id/token?realm=shop"
    })
    void otherEntriesAreShown(String name, String value) {
        assertThat(Secrets.mask(Map.of(name, value))).containsEntry(name, value);
    }
}
