package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.MemberCatalog;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.routing.CallHistory.Target;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The instances of one service, as a catalog. Each has a number, and a node of its own. */
final class Fleet {
    static final String SERVICE = "stock";

    private final List<Member> members = new ArrayList<>();
    private MemberCatalog catalog = MemberCatalog.EMPTY;
    private long generation = 1;

    Fleet(int size) {
        for (int number = 0; number < size; number++) {
            start(number);
        }
    }

    static Target target(int number) {
        return new Target(SERVICE, "10.0.0." + (number + 1), 8080);
    }

    Catalog catalog() {
        return catalog;
    }

    int size() {
        return members.size();
    }

    /** Starts a process, which replaces the one with the same number. */
    void start(int number) {
        Target target = target(number);
        Instance instance = Instance.of(SERVICE, "stock-" + number, target.host(), target.port());
        List<Member> before = List.copyOf(members);
        Member member =
                new Member(
                        new NodeId(Address.v4(0x0a000001 + number, 7946), generation++),
                        MemberStatus.ALIVE,
                        1,
                        Optional.of(NodeMetadata.first(Map.of()).next(List.of(instance))),
                        false,
                        false,
                        false);
        if (number < members.size()) {
            members.set(number, member);
        } else {
            members.add(member);
        }
        catalog = catalog.next(before, List.copyOf(members));
    }
}
