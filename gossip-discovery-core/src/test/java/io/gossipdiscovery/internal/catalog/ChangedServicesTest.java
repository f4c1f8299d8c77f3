package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares a catalog that follows single changes with one that is built from all members. */
class ChangedServicesTest {
    private static final List<String> SERVICES = List.of("a", "b", "c", "d", "e", "f", "g", "h");

    private final Random random = new Random(1);
    private final Map<Address, Member> members = new LinkedHashMap<>();

    @Test
    void incrementalSnapshotsMatchAFullRebuildAndReportAllChangedServices() {
        CatalogKeeper keeper = new CatalogKeeper();
        List<CatalogSnapshot> earlier = new ArrayList<>(List.of(CatalogSnapshot.empty()));
        for (int step = 0; step < 300; step++) {
            Member member = change(nodeId(1 + random.nextInt(4), 1), step);
            members.put(member.id().address(), member);

            CatalogSnapshot latest = keeper.apply(Map.of(member.id().address(), member), 0);

            CatalogSnapshot control = new CatalogKeeper().update(List.copyOf(members.values()), 0);
            assertThat(differing(latest, control)).isEmpty();
            earlier.forEach(it -> assertThat(differing(latest, it)).isSubsetOf(latest.changedSince(it)));
            earlier.add(latest);
        }
    }

    /** Otherwise, the cache would hold stopped instances until somebody asks for their service again. */
    @Test
    void aChangeDropsTheCachedSelectionOfItsServiceOnly() {
        List<Instance> instances = List.of(Instance.of("a", "1", "host", 1), Instance.of("b", "1", "host", 2));
        Member member = new Member(
                nodeId(1, 1),
                MemberStatus.ALIVE,
                1,
                Optional.of(NodeMetadata.first(Map.of()).next(instances)));
        CatalogSnapshot before = new CatalogKeeper().update(List.of(member), 0);
        Selection changed = before.select("a");
        Selection unchanged = before.select("b");

        before.with(Map.of("a", List.of()));

        assertThat(before.select("a")).isNotSameAs(changed);
        assertThat(before.select("b")).isSameAs(unchanged);
    }

    /** Adds and removes instances anywhere in a member's list, and may change its status. */
    private Member change(NodeId id, int step) {
        Member before = members.get(id.address());
        List<Instance> instances = new ArrayList<>(before == null ? List.of() : before.instances());
        instances.removeIf(it -> random.nextInt(8) == 0);
        if (random.nextBoolean()) {
            String service = SERVICES.get(random.nextInt(SERVICES.size()));
            instances.add(random.nextInt(instances.size() + 1), Instance.of(service, "id-" + step, "host", 1 + step));
        }
        MemberStatus status = switch (random.nextInt(10)) {
            case 0 -> MemberStatus.LEFT;
            case 1 -> MemberStatus.SUSPECT;
            default -> MemberStatus.ALIVE;
        };
        return new Member(
                id, status, 1, Optional.of(NodeMetadata.first(Map.of()).next(instances)));
    }

    private static List<String> differing(Catalog one, Catalog other) {
        return SERVICES.stream()
                .filter(it -> !one.all(it).equals(other.all(it)))
                .toList();
    }
}
