package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One member's registration of an instance, which the member either runs itself or registers on behalf of another
 * process.
 */
final class Registration {
    final NodeId node;
    final Instance instance;
    final Target target;

    /** The details of an external instance, or null if the member runs the instance itself. */
    final @Nullable ExternalInstance external;

    final boolean isSuspect;
    final boolean isFlapping;

    /**
     * Whether the member that registered the instance has gone or released it, so that it is
     * unconfirmed.
     */
    boolean isUnconfirmed;

    /**
     * The cached result of {@link #entry}, which is reused when the service is rebuilt because another instance has
     * changed.
     */
    private @Nullable CatalogEntry entry;

    Registration(Member member, Instance instance, @Nullable ExternalInstance external) {
        this.node = member.id();
        this.instance = instance;
        this.target = Target.of(instance);
        this.external = external;
        // An instance inherits the suspect or flapping state of its member only if both run on the same machine.
        boolean sharesMachine = external == null || is(ExternalState.BESIDE);
        this.isSuspect = sharesMachine ? member.isUnresponsive() : is(ExternalState.UNREACHABLE);
        this.isFlapping = sharesMachine && member.isFlapping();
    }

    /**
     * Returns whether two snapshots of a member agree in everything that a registration takes from them: the node id,
     * and whether the member is unresponsive or flapping.
     */
    static boolean isSameState(Member one, Member other) {
        return one.id().equals(other.id())
                && one.isUnresponsive() == other.isUnresponsive()
                && one.isFlapping() == other.isFlapping();
    }

    String service() {
        return instance.key().service();
    }

    /** Returns whether the catalog has not listed this registration yet. */
    boolean isNew() {
        return entry == null;
    }

    boolean is(ExternalState state) {
        return external != null && external.state() == state;
    }

    CatalogEntry entry(InstanceState state, boolean isAnswering) {
        boolean isRegistered = !isUnconfirmed;
        if (entry == null
                || entry.state() != state
                || entry.isRegistered() != isRegistered
                || entry.isAnswering() != isAnswering) {
            Optional<CatalogEntry.External> details =
                    Optional.ofNullable(external).map(it -> new CatalogEntry.External(it.state(), it.version()));
            entry = new CatalogEntry(node, instance, state, isRegistered, isAnswering, details);
        }
        return entry;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Registration that
                && node.equals(that.node)
                && instance.equals(that.instance)
                && Objects.equals(external, that.external)
                && isSuspect == that.isSuspect
                && isFlapping == that.isFlapping;
    }

    @Override
    public int hashCode() {
        return 31 * node.hashCode() + instance.key().hashCode();
    }
}
