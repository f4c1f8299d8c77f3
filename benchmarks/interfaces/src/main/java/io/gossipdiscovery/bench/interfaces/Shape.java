package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import java.util.Map;
import java.util.TreeMap;

/**
 * The services of a cluster, in which each member has one instance.
 *
 * @param replicas the number of instances of each service, except for {@link #OTHER}
 * @param metadataBytes the metadata of each instance, in addition to the usual entries
 */
record Shape(int members, int replicas, int metadataBytes) {
    /** The service of the first members, which the application looks up and calls. */
    static final String CALLED = "service-0";

    /** The service of the last members, which the application never calls. */
    static final String OTHER = "other";

    static final int OTHER_MEMBERS = 10;
    static final int SMALLEST = 2 * OTHER_MEMBERS;
    static final int HTTP_PORT = 8080;
    static final int GRPC_PORT = 9090;

    private static final int ENTRY_BYTES = 100;
    private static final int FIRST_IP = 0x7f010001;

    Shape {
        if (members < SMALLEST || replicas < 2) {
            throw new IllegalArgumentException("A cluster needs 20 members, and a service 2 replicas");
        }
    }

    static Address addressOf(int member) {
        return Address.v4(FIRST_IP + member, StandIns.PORT);
    }

    static int memberAt(Address address) {
        return (int) address.low() - FIRST_IP;
    }

    String serviceOf(int member) {
        return member < members - OTHER_MEMBERS ? "service-" + member / replicas : OTHER;
    }

    Instance instanceOf(int member, int restarts) {
        Map<String, String> metadata = new TreeMap<>(Map.of(
                "zone", "zone-" + member % 3, "management.port", "8081", MetadataKeys.GRPC_PORT, "" + GRPC_PORT));
        for (int i = 0; i < metadataBytes / ENTRY_BYTES; i++) {
            metadata.put("entry-%04d".formatted(i), "%010d".formatted(member).repeat(9));
        }
        String service = serviceOf(member);
        String id = "%s-%04x%04x".formatted(service, member, restarts);
        return Instance.of(service, id, addressOf(member).host(), HTTP_PORT)
                .withVersion(restarts == 0 ? "1.0" : "1.1")
                .withMetadata(metadata);
    }
}
