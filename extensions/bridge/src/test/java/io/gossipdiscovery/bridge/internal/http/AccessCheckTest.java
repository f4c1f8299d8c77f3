package io.gossipdiscovery.bridge.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class AccessCheckTest {

    @Test
    void manyWrongTokensDelayFurtherGuessesButLockNobodyOut(@TempDir Path folder)
            throws IOException {
        AccessCheck check =
                AccessCheck.of(
                        new Tokens(
                                Files.writeString(
                                        folder.resolve("tokens"),
                                        "short read\na-long-token-0123456789 read")));
        for (int i = 0; i < 20; i++) {
            assertThat(check.mustDelay(with("wrong"), 0)).isFalse();
            assertThatThrownBy(() -> check.admit(with("wrong"), 0))
                    .isInstanceOf(HttpStatusException.class);
        }

        assertThat(check.mustDelay(with("wrong"), 0)).isTrue();
        assertThat(check.mustDelay(with("a-long-token-0123456789"), 0)).isFalse();
        assertThat(check.mustDelay(with("short"), 0)).isTrue();
        check.admit(with("short"), 0);
        assertThat(check.mustDelay(with("short"), 0)).isFalse();
    }

    private static Request with(String token) {
        return Request.of(
                new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/?token=" + token),
                new EmbeddedChannel());
    }
}
