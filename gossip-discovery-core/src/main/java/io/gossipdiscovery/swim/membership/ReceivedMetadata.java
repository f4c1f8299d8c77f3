package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.swim.message.MetadataCodec;
import io.gossipdiscovery.swim.message.Rumor;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
        NodeMetadata all = MetadataCodec.decode(rumor.version(), rumor.content(), dropped);
        if (all == null) {
            return null;
        }
        Address owner = rumor.about().address();
        Map<Instance.Key, Instance> kept = new LinkedHashMap<>();
        for (Instance instance : all.instances()) {
            String management =
                    instance.metadata().getOrDefault(Instance.MANAGEMENT_ADDRESS, instance.host());
            String forbidden =
                    Stream.of(instance.host(), management)
                            .distinct()
                            .filter(host -> !isAllowed(host, owner, here))
                            .findFirst()
                            .orElse(null);
            if (forbidden != null) {
                dropped.accept(
                        "the host of "
                                + instance.service()
                                + " is '"
                                + forbidden
                                + "', which is a loopback or link-local address");
            } else if (kept.putIfAbsent(instance.key(), instance) != null) {
                dropped.accept("two instances of " + instance.service() + " have the same id");
            }
        }
        return new NodeMetadata(all.version(), all.labels(), List.copyOf(kept.values()));
    }

    /**
     * Returns whether the host leads to the same machine from both nodes. Otherwise, the owner
     * could make callers call their own machine, or the metadata service of their cloud.
     */
    private static boolean isAllowed(String host, Address owner, Address here) {
        boolean isSameMachine =
                here.isLoopback() ? owner.isLoopback() : owner.withPort(here.port()).equals(here);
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
