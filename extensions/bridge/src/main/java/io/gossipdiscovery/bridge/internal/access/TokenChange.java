package io.gossipdiscovery.bridge.internal.access;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The parties by their credentials, before and after a change of the token file. */
public record TokenChange(Map<String, Party> before, Map<String, Party> after) {

    /**
     * Returns whether the token of a registration has been removed, or has lost a right that the
     * registration needs.
     *
     * @param owner the name of its party, which all bridges know
     * @param credential empty unless its client has spoken to this bridge
     */
    public boolean revokes(String owner, String credential, Predicate<Party> hasRights) {
        List<Party> owners =
                before.values().stream()
                        .filter(
                                it ->
                                        credential.isEmpty()
                                                ? it.name().equals(owner)
                                                : it.credential().equals(credential))
                        .toList();
        return !owners.isEmpty()
                && owners.stream()
                        .flatMap(it -> Stream.ofNullable(after.get(it.credential())))
                        .noneMatch(hasRights);
    }
}
