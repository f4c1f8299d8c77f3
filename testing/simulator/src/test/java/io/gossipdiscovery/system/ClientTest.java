package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.client.ClientCatalog;
import io.gossipdiscovery.internal.node.CatalogServer;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.runtime.SeedCount;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that follows one seed and calls a service. The control, a list that never changes, would keep all instances. */
@Tag("simulate")
class ClientTest {

    private static final Duration STEP = Duration.ofMillis(50);
    private static final String CLIENT = "10.2.0.1";

    @ParameterizedTest
    @EnumSource(names = {"NO_REPLY", "REFUSED"})
    void aSeedThatIsCutOffFromSomeOrAllMembersTakesNoInstanceFromABusyClient(Result firewall) {
        for (long seed : seeds()) {
            Run run = new Run(seed, 3);
            NodeProcess other = run.world.platform.startProvider("shop");
            boolean keepsPeer = run.world.random.nextBoolean();
            run.call(Duration.ofSeconds(70), () -> {});

            List<NodeProcess> side = keepsPeer ? List.of(run.seed, other) : List.of(run.seed);
            run.world
                    .cluster
                    .network()
                    .isolate(side.stream().mapToInt(it -> it.index).toArray());
            Runnable open =
                    run.world.firewall.add((from, to) -> from.equals(run.seed.host) && !to.equals(from), firewall);
            Runnable check = () -> assertThat(run.listed())
                    .as("seed %d at %s", seed, run.world.now())
                    .hasSize(3);
            run.call(Duration.ofMinutes(3), check);
            assertThat(run.client.problem().isPresent()).as("seed %d", seed).isEqualTo(!keepsPeer);

            open.run();
            run.world.cluster.network().heal();
            run.call(Duration.ofMinutes(1), check);
            assertThat(run.client.problem()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void theOnlyInstanceStaysWhileItPausesBehindAFirewallThatRejectsTheSeed() {
        for (long seed : seeds()) {
            Run run = new Run(seed, 0);
            NodeProcess orders = run.world.platform.startProvider(Platform.ORDERS);
            run.world.platform.startProvider("shop");
            run.world.firewall.add((from, to) -> from.equals(run.seed.host), Result.REFUSED);
            run.call(Duration.ofSeconds(20), () -> {});
            Runnable check = () -> assertThat(run.listed())
                    .as("seed %d at %s", seed, run.world.now())
                    .hasSize(1);

            run.world.cluster.pause(orders.index);
            run.call(run.world.between(Duration.ofSeconds(1), Duration.ofSeconds(60)), check);
            orders.resume();
            run.call(Duration.ofSeconds(30), check);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aKilledInstanceLeavesTheListEvenIfItWasTheSeedsLastPeer(int instances) {
        for (long seed : seeds()) {
            Run run = new Run(seed, instances);
            run.call(Duration.ofSeconds(20), () -> {});

            run.world.platform.kill(run.world.platform.processes.get(1), false);
            run.call(Duration.ofSeconds(2), () -> {});

            assertThat(run.listed()).as("seed %d", seed).hasSize(instances - 1);
            assertThat(run.client.problem()).as("seed %d", seed).isEmpty();
        }
    }

    private static long[] seeds() {
        long first = Long.getLong("sim.first-seed", 1);
        return LongStream.range(first, first + SeedCount.of(100)).toArray();
    }

    /** The seed is the first instance of the service, or a gateway if there are none. */
    private static final class Run {
        final World world;
        final NodeProcess seed;
        final ClientCatalog client;

        private final ServiceCalls<Instance> balancer = new ServiceCalls<>(
                Platform.ORDERS, Target::of, any -> "", Rules.DEFAULT, new SplittableRandom(1)::nextDouble);
        private final CalledServices calls = new CalledServices(List.of(balancer), nanos -> {});
        private final CatalogServer server;

        Run(long number, int instances) {
            world = new World(number);
            seed = world.platform.startProvider(instances == 0 ? "gateway" : Platform.ORDERS);
            IntStream.range(1, instances).forEach(any -> world.platform.startProvider(Platform.ORDERS));
            server = new CatalogServer(seed.nanoTime());
            client = new ClientCatalog(calls, it -> world.connect(CLIENT, it.host()));
            seed.every(500, this::poll);
        }

        private void poll() {
            ReadOnlyRequest.Changes request = client.request();
            boolean hasJoined = seed.joinStatus().hasView()
                    && !world.cluster.node(seed.index).isIsolated();
            List<Member> members = seed.members();
            boolean hasPeer = hasJoined && members.stream().skip(1).anyMatch(it -> it.status() == MemberStatus.ALIVE);
            List<NodeId> dead = members.stream()
                    .filter(it -> it.status() == MemberStatus.DEAD)
                    .map(Member::id)
                    .toList();
            byte[] answer =
                    server.answer(request, seed.catalog(), members.get(0).id(), hasPeer, () -> dead, seed.nanoTime());
            client.apply(request.decodeResponse(answer).orElseThrow(), seed.nanoTime());
            client.sweep(seed.nanoTime());
        }

        List<Instance> listed() {
            return client.catalog().select(Platform.ORDERS).instances();
        }

        void call(Duration time, Runnable check) {

            for (long i = time.dividedBy(STEP); i > 0; i--) {
                world.cluster.runFor(STEP);
                check.run();
                if (!listed().isEmpty()) {
                    long now = seed.nanoTime();
                    Instance called = balancer.pick(listed(), now);
                    Call<Instance> call = balancer.start(called, Call.Listener.NONE, now);
                    if (world.cluster
                            .node(SimAddresses.node(
                                    Address.of(
                                            called.host(), seed.self().address().port()),
                                    World.MACHINES))
                            .isRunning()) {
                        call.end(Outcome.SUCCESS, now);
                    }
                }
            }
        }
    }
}
