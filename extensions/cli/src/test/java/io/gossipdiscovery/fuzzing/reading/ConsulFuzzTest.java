package io.gossipdiscovery.fuzzing.reading;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonParser;
import io.gossipdiscovery.bridge.internal.consul.ConsulApi;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Each request gets JSON within ten minutes, or an error of one line. */
class ConsulFuzzTest {
    private static final ListedServices SERVICES = new ListedServices();
    private static final ConsulApi API = new ConsulApi(SERVICES.context, () -> true);

    /** Replaces {@code @} in a URL, so that the request waits. */
    private static final String INDEX = answer("catalog/services").headers().get("X-Consul-Index");

    @AfterAll
    static void stop() {
        SERVICES.close();
    }

    static Stream<byte[]> samples() {
        return Stream.of(
                        "health/service/a.b?passing=1&tag=v1.2&dc=dc1&index=@&wait=1m30.5s",
                        "health/state/critical?index=@&wait=99h",
                        "catalog/service/a.b?near=_agent&filter=",
                        "catalog/services?stale",
                        "agent/self",
                        "kv/a%2Fb?recurse")
                .map(it -> it.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("samples")
    @FuzzTest
    void anyUrlIsAnsweredOrRefused(byte[] url) {
        Response response = answer(new String(url, StandardCharsets.ISO_8859_1).replace("@", INDEX));

        String body = new String(response.body(), StandardCharsets.UTF_8);
        if (response.status() == 200) {
            assertThat(JsonParser.parseString(body).isJsonNull()).isFalse();
        } else {
            assertThat(response.status()).isIn(400, 404, 500, 501);
            assertThat(body).hasLineCount(1).hasSizeLessThan(200);
        }
    }

    private static Response answer(String url) {
        // Netty refuses a URL with these characters before the bridge sees it.
        HttpRequest head = new DefaultHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.GET, "/v1/" + url.replaceAll("[\\p{Cntrl} ]", "+"));
        try {
            CompletableFuture<Response> answer = API.handle(Request.of(head, SERVICES.channel));
            SERVICES.channel.advanceTimeBy(10, TimeUnit.MINUTES);
            SERVICES.channel.runPendingTasks();
            assertThat(answer.isDone()).isTrue();
            return answer.join();
        } catch (HttpStatusException refusal) {
            return refusal.response();
        }
    }
}
