package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.hosts;
import static io.gossipdiscovery.internal.balancer.Outcome.ERROR;
import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReporterTest {
    private final BalancerFixture stock = new BalancerFixture();

    @Test
    void anInstanceThatKeepsFailingIsReportedAsAnOutlierUntilItRecovers() {
        stock.list(healthy("a"), healthy("b"));
        stock.answer(ERROR, "a");
        stock.callFor(ofMinutes(3));
        assertThat(stock.events()).containsExactly("OUTLIER_FOUND a");
        assertThat(stock.statistics("a").outlier().orElseThrow().why())
                .matches("(\\d+) of its last \\1 calls got an error.*; on the others, 0 of 20");

        stock.answer(SUCCESS, "a");
        stock.callFor(ofMinutes(2));

        assertThat(stock.events()).containsExactly("OUTLIER_CLEARED a");
        assertThat(stock.statistics("a").outlier()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 20})
    void noOutlierIsReportedIfAllInstancesFailTogether(int count) {
        String[] all = hosts("eu", count);
        stock.balancer.update(Stream.of(all).map(BalancerFixture::healthy).toList(), stock.now);
        stock.callFor(ofMinutes(1));

        stock.answer(ERROR, all);
        stock.callFor(ofMinutes(3));
        stock.answer(SUCCESS, all);
        stock.callFor(ofMinutes(1));

        assertThat(stock.events()).isEmpty();
    }

    @Test
    void instancesOfDifferentApiVersionsAreNotCompared() {
        stock.list(healthy("old").withApiVersion("1"), healthy("new").withApiVersion("2"));
        stock.answer(Outcome.CLIENT_ERROR, "old");

        stock.callFor(ofMinutes(3));

        assertThat(stock.events()).isEmpty();
    }

    @Test
    void statisticsAreNotShownAfterFiveMinutesWithoutCalls() {
        stock.list(healthy("a"));
        stock.call(5);
        assertThat(stock.statistics("a").time()).isEqualTo(BalancerFixture.CALL_TIME);

        stock.pass(ofMinutes(5));

        assertThat(stock.balancer.snapshot(stock.now).statistics()).isEmpty();
    }
}
