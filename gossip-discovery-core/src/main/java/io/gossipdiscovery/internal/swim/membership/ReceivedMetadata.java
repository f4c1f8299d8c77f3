package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decodes another member's metadata, omitting instances that are invalid or whose host is unusable
 * from this machine. The original bytes are still stored, hashed and forwarded, so member list
 * hashes match even between nodes that omit different instances.
 */
public final class ReceivedMetadata {
    private ReceivedMetadata() {}

    /**
     * Decodes and validates a member's metadata.
     *
     * @param here the address of the node that has received the metadata
     * @param dropped is called with the reason whenever an instance or another entry is omitted
     * @return the metadata, or null if it is malformed
     */
    public static @Nullable NodeMetadata read(
            Rumor.Metadata rumor, Address here, Consumer<String> dropped) {
        return read(rumor, null, here, dropped);
    }

    /**
     * Decodes and validates a member's metadata. To save work, each {@link HeldInstance} that has
     * not changed is taken from the member's previous metadata instead of being decoded again.
     *
     * @param known the member with its previous metadata, or null if the member is unknown
     */
    static @Nullable NodeMetadata read(
            Rumor.Metadata rumor,
            @Nullable TrackedMember known,
            Address here,
            Consumer<String> dropped) {
        NodeMetadata earlier = known == null ? null : known.metadata();
        byte[] earlierContent =
                known == null || earlier == null ? new byte[0] : known.metadataRumor().content();
        NodeMetadata all =
                MetadataCodec.decode(
                        rumor.version(), rumor.content(), earlier, earlierContent, dropped);
        if (all == null) {
            return null;
        }
        InstanceHostValidator validator = new InstanceHostValidator(rumor.about().address(), here);
        Map<Instance.Key, Instance> kept = new LinkedHashMap<>();
        for (Instance instance : all.instances()) {
            Optional<String> problem = validator.problem(instance);
            if (problem.isPresent()) {
                dropped.accept(problem.get());
            } else if (kept.putIfAbsent(instance.key(), instance) != null) {
                dropped.accept("two instances of " + instance.service() + " have the same id");
            }
        }
        Set<HeldInstance> checked = Collections.newSetFromMap(new IdentityHashMap<>(0));
        checked.addAll(earlier == null ? List.of() : earlier.held());
        List<HeldInstance> held = new ArrayList<>();
        for (HeldInstance it : all.held()) {
            boolean needsCheck = !it.isWithdrawn() && !checked.contains(it);
            Optional<String> problem =
                    needsCheck ? validator.problem(it.instance()) : Optional.empty();
            problem.ifPresentOrElse(dropped, () -> held.add(it));
        }
        return new NodeMetadata(
                all.version(),
                all.labels(),
                List.copyOf(kept.values()),
                held,
                all.links(),
                all.problems());
    }
}
