package io.gossipdiscovery.spring.internal.loadbalancer;

import static io.gossipdiscovery.spring.internal.loadbalancer.RetryRouting.CHOOSE_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.balancer.Target;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpMethod;
import reactor.core.publisher.Mono;

/** When a request is sent again. */
class ClientRetryTest {
    private final ClientRetry clientRetry = new ClientRetry(service -> true);
    private int attempts;
    private boolean mayRepeat = true;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSafeRequestThatCouldNotConnectIsSentAgain(boolean reactive) {
        assertThat(send(reactive, 1, true)).isEqualTo("answer");
        assertThat(attempts).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAnotherFailureItIsNotSentAgain(boolean reactive) {
        assertThatThrownBy(() -> send(reactive, 1, false)).hasRootCauseMessage("attempt 1");
        assertThat(attempts).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thereIsNoThirdAttempt(boolean reactive) {
        assertThatThrownBy(() -> send(reactive, 3, true)).hasRootCauseMessage("attempt 2");
        assertThat(attempts).isEqualTo(2);
    }

    @Test
    void onlyMethodsThatChangeNothingAreSafe() {
        assertThat(HttpMethod.values())
                .extracting(HttpMethod::name)
                .filteredOn(ClientRetry::isSafe)
                .containsExactlyInAnyOrder("GET", "HEAD", "OPTIONS");
    }

    /** A gateway filter may call another service with a client that also resends. */
    @Test
    void nestedCallsMakeTwoAttemptsTogether() {
        assertThatThrownBy(() -> clientRetry.send(true, () -> send(false, 9, true), () -> send(false, 9, true)))
                .hasRootCauseMessage("attempt 2");
        assertThat(attempts).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnsafeRequestIsNotRepeatedByAnEnclosingSafeOne(boolean reactive) {
        mayRepeat = false;
        ClientRetry.Attempt<String, RuntimeException> inner = () -> send(reactive, 1, true);

        assertThatThrownBy(() -> clientRetry.send(true, inner, inner)).hasRootCauseMessage("attempt 1");
        assertThat(attempts).isEqualTo(1);
    }

    private String send(boolean reactive, int failures, boolean cannotConnect) {
        if (!reactive) {
            return clientRetry.send(
                    mayRepeat, () -> attempt(failures, cannotConnect), () -> attempt(failures, cannotConnect));
        }
        Mono<String> attempt = Mono.fromSupplier(() -> attempt(failures, cannotConnect));
        return clientRetry.send(mayRepeat, tried -> attempt).blockOptional().orElseThrow();
    }

    /** Fails so many times, then returns an answer. */
    private String attempt(int failures, boolean cannotConnect) {
        if (++attempts > failures) {
            return "answer";
        }
        RuntimeException failure = new IllegalStateException(new ConnectException("attempt " + attempts));
        if (cannotConnect) {
            clientRetry.allow(failure, new Retry(new Target("127.0.0.1", 1), false, next -> true, CHOOSE_AGAIN));
        }
        throw failure;
    }
}
