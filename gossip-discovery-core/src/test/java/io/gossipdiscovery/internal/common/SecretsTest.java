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
                "ssl.passphrase"
            })
    void theValueOfANameThatLooksSecretIsMasked(String name) {
        assertThat(Secrets.mask(Map.of(name, "x"))).containsEntry(name, "******");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://app:x@db:5432/shop               | https://******@db:5432/shop
            redis://:x@cache                         | redis://******@cache
            https://x@git.example.com/shop           | https://******@git.example.com/shop
            amqp://app:a@b/c+d@queue                 | amqp://******@queue
            amqp://me@example.com:x@queue            | amqp://******@queue
            http://a:x@one http://b:y@two            | http://******@one http://******@two
            jdbc:mysql://db/s?user=a&password=x&b=1  | jdbc:mysql://db/s?user=a&password=******&b=1
            jdbc:sqlserver://db;Password=x y;b=1     | jdbc:sqlserver://db;Password=******;b=1
            https://hooks/1?access_token=x           | https://hooks/1?access_token=******
            """)
    void thePasswordOfAUrlIsMasked(String value, String shown) {
        assertThat(Secrets.mask(Map.of("url", value))).containsEntry("url", shown);
    }

    @ParameterizedTest
    @CsvSource({
        "user.name, admin",
        "author, me@example.com",
        "keycloak.realm, shop",
        "gossip-id, 1f",
        "zone, a",
        "management.context-path, /actuator",
        "docs, http://wiki:8080/@team",
        "docs, http://[::1]:80/@team",
        "login, https://id/token?realm=shop"
    })
    void otherEntriesAreShown(String name, String value) {
        assertThat(Secrets.mask(Map.of(name, value))).containsEntry(name, value);
    }
}
