package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.membership.InstanceHostValidator;
import io.gossipdiscovery.internal.swim.message.InstanceCodec;
import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives extensions the encoding, the size calculation and the validation that a node applies to
 * instances, so that they need no copies of their own. All methods are thread-safe and do no I/O.
 */
public final class Instances {
    /** The maximum number of instances that one node can announce on behalf of other processes. */
    public static final int MAX_HELD = Limits.HELD_INSTANCES;

    /**
     * The maximum total {@linkplain #heldBytes size}, in bytes, of the instances that one node
     * announces on behalf of other processes.
     */
    public static final int MAX_HELD_BYTES = Limits.FULL_HELD_BYTES;

    /**
     * The metadata key under which a bridge stores the Eureka-specific fields of a client's
     * registration.
     */
    public static final String EUREKA_METADATA = "_eureka";

    private Instances() {}

    /** Returns the bytes of an instance in the wire format, starting with their length. */
    public static byte[] encode(Instance instance) {
        return InstanceCodec.encode(instance);
    }

    /**
     * Decodes a sequence of {@linkplain #encode encoded} instances. Invalid instances are omitted,
     * and fields that a newer release has added are ignored.
     *
     * @param max the maximum number of instances to read. If there are more, they are omitted and
     *     {@code dropped} is called once for all of them
     * @param dropped is called with the reason for each omitted instance
     */
    public static List<Instance> decodeAll(byte[] bytes, int max, Consumer<String> dropped) {
        return InstanceCodec.decodeAll(bytes, max, dropped);
    }

    /**
     * Returns the encoded size of an instance that a node announces on behalf of another process.
     * This size counts against {@link #MAX_HELD_BYTES}.
     */
    public static int heldBytes(Instance instance) {
        return MetadataCodec.size(new HeldInstance(instance, Holding.ELSEWHERE, 1, false));
    }

    /**
     * Returns the reason why a node would reject the instance's host or management address, for
     * example because it is a loopback address. Returns empty if both are acceptable.
     *
     * @param node the address of that node
     */
    public static Optional<String> hostProblem(Instance instance, Address node) {
        return InstanceHostValidator.at(node).problem(instance);
    }

    /**
     * Returns whether a node with the address {@code node} would accept an instance that has the
     * given host name or IP address.
     */
    public static boolean isAllowedHost(String host, Address node) {
        return InstanceHostValidator.at(node).allows(host);
    }

    /**
     * Returns whether a text is only a path, or an http or https URL with an {@linkplain
     * #isAllowedHost allowed} host.
     */
    public static boolean isAllowedUrl(String url, Address node) {
        return InstanceHostValidator.at(node).allowsUrl(url);
    }
}
