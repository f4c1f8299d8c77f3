package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.model.ServiceLane;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates and verifies the <em>mark</em> of a lane: its name, a dot, and an HMAC of the name. A
 * mark is a credential, so it belongs in no log.
 *
 * @param isLoopback whether only this machine reaches the node. Without a key, the name alone is
 *     then a valid mark
 */
public record LaneMarks(KeyRing keys, boolean isLoopback) {

    public static final String HEADER = "Gossip-Lane";

    /** Returns the mark under the first key, or empty if these keys cannot create one. */
    public Optional<String> create(String lane) {
        return accepted(lane).findFirst();
    }

    /** Returns the lane that a mark selects, or null unless it is valid under one of the keys. */
    public @Nullable String verify(String mark) {
        int dot = mark.indexOf('.');
        String lane = dot < 0 ? mark : mark.substring(0, dot);
        boolean isValid =
                ServiceLane.isName(lane)
                        && accepted(lane)
                                .anyMatch(it -> MessageDigest.isEqual(bytes(it), bytes(mark)));
        return isValid ? lane : null;
    }

    private Stream<String> accepted(String lane) {
        if (isLoopback && keys.keys().equals(List.of(EncryptionKey.PLAIN))) {
            return Stream.of(lane);
        }
        return keys.keys().stream()
                .filter(it -> it != EncryptionKey.PLAIN && !it.isReadOnly())
                .map(
                        it ->
                                lane
                                        + "."
                                        + Base64.getUrlEncoder()
                                                .withoutPadding()
                                                .encodeToString(it.signLane(lane)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
