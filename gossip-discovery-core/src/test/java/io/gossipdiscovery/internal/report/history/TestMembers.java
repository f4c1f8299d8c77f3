package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Members and probes for the tests of this package. */
final class TestMembers {
    private TestMembers() {}

    static NodeId node(int i, long generation) {
        return new NodeId(Address.v4(0x0a000000 + i, 7946), generation);
    }

    /** A member whose services are not known. */
    static Member unknown(NodeId id, MemberStatus status) {
        return new Member(id, status, 1, Optional.empty());
    }

    /** A member with an instance that is named after it, such as cart-2. */
    static Member member(NodeId id, String name, MemberStatus status) {
        return member(id, name, status, "", InstanceStatus.UP);
    }

    static Member member(NodeId id, String name, MemberStatus status, String version, InstanceStatus instance) {
        Instance first = Instance.of(name.replaceFirst("-.*", ""), name, "10.0.0.7", 8080)
                .withVersion(version)
                .withStatus(instance);
        NodeMetadata metadata = NodeMetadata.first(Map.of()).next(List.of(first));
        return new Member(id, status, 1, Optional.of(metadata));
    }

    static ProbeResult reply(NodeId target, ReplyPath path, int attempts, long millis) {
        return new ProbeResult(target, path, attempts, List.of(), List.of(), null, millis * 1_000_000);
    }

    static ProbeResult noReply(NodeId target) {
        return new ProbeResult(target, null, 3, List.of(), List.of(), null, 600_000_000);
    }
}
