package io.gossipdiscovery.internal.transport.encryption;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The value of the header that sends a request to a lane, such as {@code
 * pr-42:orders+stock:SIGNATURE}. {@link LaneHeaders} creates and verifies it.
 *
 * @param services the services under test, in lower case. Their shared instances must not answer
 * @param header the whole value, which is a credential
 */
public record LaneHeader(String lane, Set<String> services, String header) {
    public static final String NAME = "Gossip-Lane";

    /** Reads any text, and does not verify it. */
    public static LaneHeader parse(String header) {
        String[] parts = header.split(":", 3);
        List<String> services = parts.length < 2 || parts[1].isEmpty()
                ? List.of()
                : List.of(parts[1].toLowerCase(Locale.ROOT).split("\\+", -1));
        return new LaneHeader(parts[0], Set.copyOf(services), header);
    }

    public boolean names(String service) {
        return services.contains(service.toLowerCase(Locale.ROOT));
    }

    /** Leaves out the signature, which belongs in no log. */
    @Override
    public String toString() {
        return lane + " " + services;
    }
}
