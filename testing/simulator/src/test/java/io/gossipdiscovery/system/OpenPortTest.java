package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** An instance has failed, but a proxy or another program answers at its port. It must not get calls for that. */
@Tag("simulate")
class OpenPortTest {

    private static final Duration STEP = Duration.ofMillis(100);

    @RandomSeeds(300)
    void aCrashedOrFrozenInstanceBehindAProxyGetsNoCallsBesideAHealthyOne(long seed) {
        World world = new World(seed);
        NodeProcess failed = world.platform.startProvider(Platform.ORDERS);
        NodeProcess healthy = world.platform.startProvider(Platform.ORDERS);
        RoundRobinCaller caller = startCaller(world);
        world.cluster.network().setQuality(LinkQuality.calm().withLoss(world.pick(List.of(0.0, 0.0, 0.05))));
        world.cluster.runFor(world.between(Duration.ofSeconds(2), Duration.ofSeconds(60)));

        if (world.random.nextBoolean()) {
            world.cluster.kill(failed.index);
        } else {
            world.cluster.pause(failed.index);
        }

        for (Duration left = Duration.ofMinutes(1); !left.isNegative(); left = left.minus(STEP)) {
            world.cluster.runFor(STEP);
            caller.call();
            if (left.toSeconds() < 50) {
                assertThat(caller.list()).containsExactly(world.program(healthy.host));
            }
        }
    }

    @RandomSeeds(100)
    void aProgramAtTheAddressOfALostAndReplacedInstanceGetsNoCalls(long seed) {
        World world = new World(seed);
        NodeProcess lost = world.platform.startProvider(Platform.ORDERS);
        RoundRobinCaller caller = startCaller(world);
        world.cluster.runFor(Duration.ofSeconds(20));

        world.platform.kill(lost, true);
        world.cluster.runFor(world.between(Duration.ofSeconds(10), Duration.ofSeconds(60)));
        NodeProcess replacement = world.platform.startProvider(Platform.ORDERS);
        world.cluster.runFor(world.between(Duration.ofSeconds(20), Duration.ofSeconds(60)));
        world.program(lost.host).port = Result.ACCEPTED;
        world.cluster.runFor(Duration.ofMinutes(5));
        world.platform.stop(replacement);
        world.cluster.runFor(Duration.ofSeconds(5));

        assertThat(caller.list()).isEmpty();
    }

    private static RoundRobinCaller startCaller(World world) {
        Stream.generate(() -> "ledger").limit(world.pick(List.of(0, 1, 5, 20))).forEach(world.platform::startProvider);
        NodeProcess process = world.platform.startProvider("shop");
        RoundRobinCaller caller = new RoundRobinCaller(process, Platform.ORDERS);
        process.answers.add(caller.balancer);
        return caller;
    }
}
