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
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads the metadata of another member, without the instances that callers on this machine must not
 * use. A node still stores, hashes and passes on the original bytes. So nodes that drop different
 * instances agree on their views.
 */
public final class ReceivedMetadata {
    /** The names of loopback in RFC 6761 §6.3 and in the hosts files of common systems. */
    private static final Pattern LOOPBACK_NAME =
            Pattern.compile(
                    "(?i)((.*\\.)?localhost|localhost[46]?(\\.localdomain[46]?)?|ip(6|v6)-(localhost|loopback))\\.?");

    private ReceivedMetadata() {}

    /**
     * Decodes and checks metadata.
     *
     * @param here the address of the receiver
     * @param dropped gets the reason for each part that is left out
     * @return null if the bytes do not have the structure of metadata
     */
    public static @Nullable NodeMetadata read(
            Rumor.Metadata rumor, Address here, Consumer<String> dropped) {
        return read(rumor, null, here, dropped);
    }

    /** Does not decode and check again the held instances that {@code known} has already. */
    static @Nullable NodeMetadata read(
            Rumor.Metadata rumor,
            @Nullable MemberState known,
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
        Address owner = rumor.about().address();
        Map<Instance.Key, Instance> kept = new LinkedHashMap<>();
        for (Instance instance : all.instances()) {
            String forbidden = forbiddenHost(instance, owner, here);
            if (forbidden != null) {
                dropped.accept(forbidden);
            } else if (kept.putIfAbsent(instance.key(), instance) != null) {
                dropped.accept("two instances of " + instance.service() + " have the same id");
            }
        }
        Set<HeldInstance> checked = Collections.newSetFromMap(new IdentityHashMap<>(0));
        checked.addAll(earlier == null ? List.of() : earlier.held());
        List<HeldInstance> held = new ArrayList<>();
        for (HeldInstance it : all.held()) {
            boolean needsCheck = !it.isWithdrawn() && !checked.contains(it);
            String forbidden = needsCheck ? forbiddenHost(it.instance(), owner, here) : null;
            if (forbidden != null) {
                dropped.accept(forbidden);
            } else {
                held.add(it);
            }
        }
        return new NodeMetadata(all.version(), all.labels(), List.copyOf(kept.values()), held);
    }

    /**
     * Returns why a node must not use the addresses of an instance, or null if it may.
     *
     * @param owner the address of the node that announces the instance
     * @param here the address of the receiver
     */
    public static @Nullable String forbiddenHost(Instance instance, Address owner, Address here) {
        boolean isHost = !isAllowed(instance.host(), owner, here);
        String host =
                isHost ? instance.host() : instance.metadata().get(Instance.MANAGEMENT_ADDRESS);
        if (host == null || isAllowed(host, owner, here)) {
            return null;
        }
        return "the %s of %s is '%s', which is a loopback or link-local address"
                .formatted(
                        isHost ? "host" : "metadata " + Instance.MANAGEMENT_ADDRESS,
                        instance.service(),
                        host);
    }

    /**
     * Returns whether the host leads to the same machine from both nodes. Otherwise, the owner
     * could make callers call their own machine, or the metadata service of their cloud.
     */
    private static boolean isAllowed(String host, Address owner, Address here) {
        // An equal IP address would prove nothing, because the owner can advertise any.
        boolean isSameMachine = here.isLoopback() && owner.isLoopback();
        Address ip;
        try {
            ip = Address.of(host, owner.port());
        } catch (IllegalArgumentException e) {
            return isSameMachine || !LOOPBACK_NAME.matcher(host).matches();
        }
        if (ip.inet().isLinkLocalAddress()) {
            return here.inet().isLinkLocalAddress() && ip.equals(owner); // a cluster on one link
        }
        // 0.0.0.0/8 means "this network". ::/96 contains :: and an obsolete form of IPv4 addresses.
        boolean isZero = ip.isV4() ? ip.ip()[0] == 0 : ip.high() == 0 && ip.low() >>> 32 == 0;
        return isSameMachine || !(ip.isLoopback() || isZero);
    }
}
