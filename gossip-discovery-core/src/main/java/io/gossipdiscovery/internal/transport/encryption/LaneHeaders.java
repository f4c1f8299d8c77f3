package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.model.ServiceLane;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates and verifies a {@link LaneHeader}. Its signature is an HMAC of the lane and the services.
 *
 * @param isLoopback whether only this machine reaches the node. Without a key, a lane header then
 *     has no signature, and may consist of the lane alone
 */
public record LaneHeaders(KeyRing keys, boolean isLoopback) {
    private static final Pattern SERVICE = Pattern.compile("[\\w.-]+");

    /** Returns whether a name has only letters, digits, dots, hyphens and underscores. */
    public static boolean canName(String service) {
        return SERVICE.matcher(service).matches();
    }

    /** Returns the lane header under the first key, or empty if these keys cannot create one. */
    public Optional<LaneHeader> create(String lane, Collection<String> services) {
        String names = services.stream()
                .map(it -> it.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .collect(Collectors.joining("+"));
        String text = lane + ":" + names;
        return (isUnsigned() ? Optional.of(text) : signed(text).findFirst()).map(LaneHeader::parse);
    }

    /** Parses a value of the header. Returns empty unless it is valid under one of the keys. */
    public Optional<LaneHeader> verify(String header) {
        LaneHeader laneHeader = LaneHeader.parse(header);
        if (!ServiceLane.isName(laneHeader.lane())
                || !laneHeader.services().stream().allMatch(LaneHeaders::canName)) {
            return Optional.empty();
        }
        int end = header.indexOf(':', laneHeader.lane().length() + 1);
        boolean isValid = end < 0
                ? isUnsigned()
                : signed(header.substring(0, end)).anyMatch(it -> MessageDigest.isEqual(bytes(it), bytes(header)));
        return isValid ? Optional.of(laneHeader) : Optional.empty();
    }

    private boolean isUnsigned() {
        return isLoopback && keys.keys().equals(List.of(EncryptionKey.PLAIN));
    }

    private Stream<String> signed(String text) {
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return keys.keys().stream()
                .filter(it -> it != EncryptionKey.PLAIN && !it.isReadOnly())
                .map(it -> text + ":" + encoder.encodeToString(it.signLaneHeader(text)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
