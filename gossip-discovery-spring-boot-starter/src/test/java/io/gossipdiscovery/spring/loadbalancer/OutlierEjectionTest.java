package io.gossipdiscovery.spring.loadbalancer;

import static io.gossipdiscovery.spring.loadbalancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.spring.loadbalancer.ConnectionFailure.UNKNOWN_HOST;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;

import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import java.time.Duration;
import java.util.List;

/** For how long a failed call keeps an instance from being chosen. */
class OutlierEjectionTest {
    private static final Duration FIRST = Duration.ofSeconds(5);

    private final ServiceInstance first = cart(1);
    private final ServiceInstance second = cart(2);
    private final List<ServiceInstance> both = List.of(first, second);

    /** Starts near the maximum, because {@code System.nanoTime()} may overflow. */
    private long now = Long.MAX_VALUE - Duration.ofSeconds(3).toNanos();

    private final OutlierEjection ejection = new OutlierEjection(FIRST, () -> now);

    @Test
    void aFailedInstanceIsEjectedForTheFirstTime() {
        assertThat(ejection.eject(first, REFUSED)).isEqualTo(FIRST);

        pass(FIRST.minusNanos(1));
        assertThat(ejection.withoutEjected(both)).containsExactly(second);
        pass(Duration.ofNanos(1));
        assertThat(ejection.withoutEjected(both)).isEqualTo(both);
    }

    @Test
    void eachFurtherFailureDoublesTheTimeUpToTheMaximum() {
        for (int seconds : new int[] {5, 10, 20, 40, 60, 60}) {
            Duration time = Duration.ofSeconds(seconds);
            assertThat(ejection.eject(first, REFUSED)).isEqualTo(time);
            pass(time);
        }
    }

    @Test
    void failuresOfAnEjectedInstanceCountOnce() {
        ejection.eject(first, REFUSED);
        pass(FIRST.minusNanos(1));

        assertThat(ejection.eject(first, REFUSED)).isZero();

        pass(Duration.ofNanos(1));
        assertThat(ejection.withoutEjected(both)).isEqualTo(both);
    }

    @Test
    void aSuccessfulCallEndsTheEjectionAndResetsTheTime() {
        ejection.eject(first, REFUSED);

        ejection.readmit(first);

        assertThat(ejection.withoutEjected(both)).isEqualTo(both);
        assertThat(ejection.eject(first, REFUSED)).isEqualTo(FIRST);
    }

    @Test
    void theLastSuccessfulCallIsKnown() {
        long before = now;
        assertThat(ejection.hasAnsweredSince(first, before)).isFalse();

        pass(Duration.ofNanos(1));
        ejection.readmit(first);

        assertThat(ejection.hasAnsweredSince(first, before)).isTrue();
        assertThat(ejection.hasAnsweredSince(first, now)).isFalse();
        assertThat(ejection.hasAnsweredSince(second, before)).isFalse();
    }

    @Test
    void ifAllInstancesAreEjectedAllAreReturned() {
        ejection.eject(first, REFUSED);

        assertThat(ejection.withoutEjected(List.of(first))).containsExactly(first);
        ejection.eject(second, REFUSED);
        assertThat(ejection.withoutEjected(both)).isEqualTo(both);
    }

    @Test
    void anInstanceIsRecognisedByServiceAndAddress() {
        ejection.eject(new DefaultServiceInstance("", "CART", "127.0.0.1", 8001, true), REFUSED);
        ejection.eject(new DefaultServiceInstance("", "cart", "[::1]", 8003, false), REFUSED);

        assertThat(ejection.withoutEjected(both)).containsExactly(second);
        assertThat(ejection.isEjected(Instance.of("cart", "cart-1", "127.0.0.1", 8001))).isTrue();
        assertThat(ejection.isEjected(Instance.of("stock", "cart-1", "127.0.0.1", 8001))).isFalse();
        assertThat(ejection.isEjected(Instance.of("cart", "cart-3", "::1", 8003))).isTrue();
    }

    @Test
    void aFirstTimeOfZeroEjectsNothing() {
        OutlierEjection off = new OutlierEjection(Duration.ZERO, () -> now);

        assertThat(off.eject(first, REFUSED)).isZero();
        assertThat(off.withoutEjected(both)).isEqualTo(both);
    }

    @Test
    void theInstanceThatFailedLongestAgoIsForgottenFirst() {
        for (int i = 0; i <= OutlierEjection.MAX_INSTANCES; i++) {
            ejection.eject(cart(i), REFUSED);
        }

        assertThat(ejection.withoutEjected(List.of(cart(0), cart(1)))).containsExactly(cart(0));
    }

    @Test
    void afterAFaultOfTheCallerTheFirstInstanceThatAnswersDoesNotGetAllCalls() {
        ejection.eject(first, UNKNOWN_HOST);
        ejection.eject(second, UNKNOWN_HOST);
        ejection.eject(cart(3), REFUSED);

        ejection.readmit(first);

        assertThat(ejection.withoutEjected(List.of(first, second, cart(3)))).isEqualTo(both);
    }

    @Test
    void anInstanceThatIsBeingCheckedIsAvoidedUnlessTheOthersAreEjected() {
        assertThat(ejection.startCheck(InstanceAddress.of(first))).isTrue();
        assertThat(ejection.startCheck(InstanceAddress.of(first))).isFalse();
        assertThat(ejection.withoutEjected(both)).containsExactly(second);

        ejection.eject(second, REFUSED);

        assertThat(ejection.withoutEjected(both)).containsExactly(first);
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private static ServiceInstance cart(int number) {
        return new GossipServiceInstance(
                Instance.of("cart", "cart-" + number, "127.0.0.1", 8000 + number));
    }
}
