package io.gossipdiscovery.sites.internal.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.link.LinkNetwork;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ImportReachabilityCheckTest {
    private static final int TICKS_PER_SECOND = 10;

    private final SimulatedNetwork network = new SimulatedNetwork();
    private long nowNanos = -TimeUnit.MINUTES.toNanos(1);
    private final ImportReachabilityCheck check = new ImportReachabilityCheck(network, nowNanos);

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 50, 500})
    void probesAtMostOnceASecondWhileNothingChanges(int count) {
        List<String> services = importServices(count);
        assertThat(probesWithin(60)).isBetween(11, 60);

        network.blocked.addAll(services);
        probesWithin(16 + count);
        assertThat(probesWithin(60)).isBetween(11, 60);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 50, 500})
    void reportsOneBlockedServiceAfterOneRound(int count) {
        List<String> services = importServices(count);
        Random random = new Random(count);
        for (int round = 0; round < 20; round++) {
            String service = services.get(random.nextInt(count));
            network.blocked.add(service);
            probesWithin(Math.max(5, count) + 12);
            assertThat(check.unreachable()).containsExactly(service);

            network.blocked.clear();
            probesWithin(Math.max(5, count) + 1);
            assertThat(check.unreachable()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 50, 500})
    void doesNotPauseWhenAWholeSiteFailsOrRecovers(int count) {
        List<String> services = importServices(count);
        probesWithin(60);

        network.blocked.addAll(services);
        probesWithin(16);
        assertThat(check.unreachable()).isNotEmpty();
        probesWithin(3 * count / TICKS_PER_SECOND);
        assertThat(check.unreachable()).hasSize(count);

        network.blocked.clear();
        probesWithin(6 + count / TICKS_PER_SECOND);
        assertThat(check.unreachable()).isEmpty();
    }

    private List<String> importServices(int count) {
        List<String> services =
                IntStream.range(0, count).mapToObj(it -> "service-" + it).toList();
        check.update(
                services.stream()
                        .map(it -> Instance.of(it, it, "10.0.0.1", 8080))
                        .toList(),
                nowNanos);
        return services;
    }

    /** Advances the simulated time, and returns the number of probes that were made. */
    private int probesWithin(int seconds) {
        int probes = 0;
        for (int tick = 0; tick < seconds * TICKS_PER_SECOND; tick++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;
            check.tick(nowNanos);
            while (!network.answers.isEmpty()) {
                network.answers.remove().run();
                probes++;
            }
        }
        return probes;
    }

    private static final class SimulatedNetwork implements LinkNetwork {
        final Set<String> blocked = new HashSet<>();
        final Queue<Runnable> answers = new ArrayDeque<>();

        @Override
        public void probe(Instance instance, Consumer<Result> listener) {
            Result result = blocked.contains(instance.key().service()) ? Result.REFUSED : Result.ACCEPTED;
            answers.add(() -> listener.accept(result));
        }

        @Override
        public void lookUp(String tenant, String host, Consumer<List<InetAddress>> listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Connection connection(String site, Target target) {
            throw new UnsupportedOperationException();
        }
    }
}
