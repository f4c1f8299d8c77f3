package io.gossipdiscovery.bridge.internal.access;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The contents of the bridge's token file before and after it was edited. The bridge compares them
 * to find the registrations that are no longer permitted.
 *
 * @param before the permissions that each token used to grant, keyed by the hash of the token
 * @param after the permissions that each token grants now, keyed in the same way
 */
public record TokenChange(Map<String, Tenant> before, Map<String, Tenant> after) {

    /**
     * Returns whether the token with which an instance was registered has been removed, or has lost
     * a permission that the registration needs.
     *
     * @param owner the {@link Tenant#name} that is stored in the registration
     * @param credential the hash of the token, or an empty string if the client has not contacted
     *     this bridge
     */
    public boolean revokes(String owner, String credential, Predicate<Tenant> hasRights) {
        List<Tenant> owners =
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
