package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.standby;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.balancer.Outcome.ERROR;
import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.calls.Call;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * States how picks and calls work as a whole. The simulator compares it with round robin under
 * load.
 */
class BalancerTest {
    private final BalancerFixture stock = new BalancerFixture();

    @Nested
    class Retries {
        @Test
        void aRetryAvoidsTheInstancesThatWereTried() {
            stock.list(healthy("a"), healthy("b"), healthy("c"));
            stock.answer(ERROR, "c");

            assertThat(stock.call(100, "a", "b")).containsOnly("c");
        }

        @Test
        void aRetryAloneNeverStartsAFailover() {
            stock.list(healthy("eu"), standby("us"));

            assertThat(stock.call(10, "eu")).containsOnly("eu");
        }

        @Test
        void aRetryIsNeverATrial() {
            stock.list(healthy("eu"), standby("us"));
            stock.answer(ERROR, "eu");
            stock.call(7);

            assertThat(stock.call(1000, "eu")).containsOnly("us");
        }
    }

    @Test
    void aPickCountsAsACallOnlyOnceItHasStarted() {
        stock.list(healthy("a"));
        stock.call(1);

        String picked = stock.balancer.pick(List.of(), stock.now).orElseThrow();
        assertThat(stock.statistics("a").running()).isZero();

        stock.balancer.start(picked, stock.now);
        assertThat(stock.statistics("a").running()).isOne();
    }

    @Test
    void onlyTheFirstEndOfACallCounts() {
        stock.list(healthy("a"));
        Call<String> call = stock.pick();

        call.end(SUCCESS, stock.now);
        call.end(ERROR, stock.now);

        assertThat(stock.statistics("a").calls()).isEqualTo(1);
        assertThat(stock.statistics("a").failures()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "200, SUCCESS",
        "304, SUCCESS",
        "302, REDIRECT",
        "404, CLIENT_ERROR",
        "429, THROTTLED",
        "500, ERROR",
        "502, BAD_GATEWAY",
        "503, UNAVAILABLE",
        "504, BAD_GATEWAY"
    })
    void eachHttpStatusHasAnOutcome(int status, Outcome outcome) {
        assertThat(Outcome.ofHttpStatus(status)).isEqualTo(outcome);
    }

    @Test
    void callsFromManyThreadsAllEnd() throws Exception {
        Callable<Void> calls = () -> {
            Random random = new Random(1);
            for (int i = 0; i < 2000; i++) {
                stock.list(healthy("a"), healthy("b"), standby("us"));
                Call<String> call = stock.pick();
                switch (random.nextInt(10)) {
                    case 0 -> call.end(REFUSED, stock.now);
                    case 1 -> call.end(ERROR, stock.now);
                    default -> call.end(SUCCESS, stock.now);
                }
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<Void> result : threads.invokeAll(Collections.nCopies(8, calls))) {
                result.get();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(stock.balancer.snapshot(stock.now).statistics().values())
                .hasSize(3)
                .allMatch(it -> it.running() == 0);
    }

    @Test
    void badArgumentsAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BalancerFixture(ofSeconds(-1), true))
                .withMessageContaining("ejection-time");
        assertThatNullPointerException().isThrownBy(() -> healthy(null)).withMessage("instance");
    }
}
