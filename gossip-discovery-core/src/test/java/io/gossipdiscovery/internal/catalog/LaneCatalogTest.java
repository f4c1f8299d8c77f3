package io.gossipdiscovery.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A catalog with lanes, beside a control that has never heard of their nodes. */
class LaneCatalogTest {

    private static final List<String> SERVICES = List.of("orders", "stock");
    private static final Duration TICK = Duration.ofMillis(500);

    private final CatalogKeeper keeper = new CatalogKeeper();
    private final CatalogKeeper control = new CatalogKeeper();
    private final Map<String, Result> ports = new HashMap<>();
    private int started;
    private long now;

    LaneCatalogTest() {
        List<Member> first = List.of(member("shop", ""), member("shop", ""), member("shop", ""));
        keeper.update(first, now);
        control.update(first, now);
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("sim.lanes", 40));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void ordinaryCallsGoWhereTheyGoWithoutLanes(long seed) {
        Random random = new Random(seed);
        List<Member> running = new ArrayList<>();
        for (int step = 0; step < 60; step++) {
            if (running.isEmpty() || random.nextBoolean()) {
                running.add(
                        start(SERVICES.get(random.nextInt(2)), random.nextBoolean() ? "" : "pr-" + random.nextInt(3)));
            } else {
                Member it = running.remove(random.nextInt(running.size()));
                switch (random.nextInt(5)) {
                    case 0 -> set(it, MemberStatus.LEFT);
                    case 1 ->
                        running.add(set(
                                withStatus(it, InstanceStatus.values()[random.nextInt(InstanceStatus.values().length)]),
                                MemberStatus.ALIVE));
                    case 2 -> running.add(set(it, MemberStatus.SUSPECT));
                    default ->
                        kill(
                                it,
                                List.of(Result.REFUSED, Result.NO_REPLY, Result.ACCEPTED)
                                        .get(random.nextInt(3)));
                }
            }
            pass(Duration.ofSeconds(random.nextInt(10) == 0 ? 200 : 15));

            Catalog catalog = keeper.catalog();
            assertThat(catalog.services()).isEqualTo(control.catalog().services());
            for (String service : SERVICES) {
                assertThat(catalog.select(service).instances())
                        .as("step %s", step)
                        .isEqualTo(control.catalog().select(service).instances());
            }
            for (Member it : running) {
                it.laneInstances()
                        .forEach(instance -> assertThat(catalog.inLane(
                                        instance.service(), it.lane().orElseThrow()))
                                .extracting(CatalogEntry::instance)
                                .contains(instance));
            }
        }
    }

    @Test
    void noLookupFindsALane() {
        CatalogSnapshot before = keeper.catalog();
        start("Orders", "pr-42");
        CatalogSnapshot catalog = keeper.catalog();

        assertThat(usable("ORDERS", "pr-42")).hasSize(1);
        assertThat(catalog.services()).containsExactly("shop");
        assertThat(catalog.all("orders")).isEmpty();
        assertThat(catalog.all("orders@pr-42")).isEmpty();
        assertThat(catalog.changedSince(before)).isEmpty();
    }

    @Test
    void aLaneAtTheAddressOfADeadSharedInstanceGetsNoneOfItsCalls() {
        Member shared = start("orders", "");
        kill(shared, Result.ACCEPTED);
        assertThat(keeper.catalog().select("orders").instances()).hasSize(1);

        Member inLane = member("orders", "pr-42");
        set(inLane.withMetadata(inLane.metadata().orElseThrow().next(shared.instances())), MemberStatus.ALIVE);

        assertThat(keeper.catalog().all("orders")).isEmpty();
    }

    @Test
    void lanesThatHaveEndedLeaveNothingBehind() {
        for (int i = 0; i < 100; i++) {
            Member it = start("orders", "pr-" + i);
            if (i % 2 == 0) {
                set(it, MemberStatus.LEFT);
            } else {
                kill(it, Result.REFUSED);
            }
            pass(Duration.ofSeconds(1));
        }
        pass(Duration.ofSeconds(30));

        assertThat(keeper.catalog().lanes()).isEmpty();
        assertThat(keeper.waitNanos()).isEmpty();
    }

    private List<Instance> usable(String service, String lane) {
        return Router.create()
                .selectInLane(keeper.catalog().inLane(service, lane))
                .instances();
    }

    private Member member(String service, String lane) {
        started++;
        String host = "10.0." + started / 250 + "." + (1 + started % 250);
        NodeMetadata metadata = NodeMetadata.first(lane.isEmpty() ? Map.of() : Map.of(NodeMetadata.LANE, lane))
                .next(List.of(Instance.of(service, "id-" + started, host, 8080)));
        return new Member(new NodeId(Address.of(host, 7946), 1), MemberStatus.ALIVE, 0, Optional.of(metadata));
    }

    private static Member withStatus(Member member, InstanceStatus status) {
        NodeMetadata metadata = member.metadata().orElseThrow();
        return member.withMetadata(
                metadata.next(List.of(metadata.instances().get(0).withStatus(status))));
    }

    private Member start(String service, String lane) {
        return set(member(service, lane), MemberStatus.ALIVE);
    }

    private void kill(Member member, Result port) {
        ports.put(member.id().address().host(), port);
        set(member, MemberStatus.DEAD);
    }

    private Member set(Member member, MemberStatus status) {
        Member next = new Member(member.id(), status, 0, member.metadata());
        keeper.apply(Map.of(next.id().address(), next), now);
        if (member.lane().isEmpty()) {
            control.apply(Map.of(next.id().address(), next), now);
        }
        return next;
    }

    private void pass(Duration time) {
        for (long end = now + time.toNanos(); now < end; ) {
            now += TICK.toNanos();
            for (CatalogKeeper it : List.of(keeper, control)) {
                for (PortCheckScheduler.Check check : it.advance(now)) {
                    Result result = ports.getOrDefault(check.target().host(), Result.ACCEPTED);
                    it.checked((PortCheckScheduler.InstanceCheck) check, result, now);
                }
            }
        }
    }
}
