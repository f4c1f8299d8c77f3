package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.Optional;

/** What one member says about one instance, which it either runs itself or holds. */
final class Announcement {
    final NodeId node;
    final Instance instance;
    final Target target;

    /** The details of a held instance, or null if the member runs the instance itself. */
    final @Nullable HeldInstance held;

    final boolean isSuspect;
    final boolean isFlapping;

    /** Whether the member has stopped announcing the instance, which is now unconfirmed. */
    boolean isUnconfirmed;

    /**
     * The latest result of {@link #entry}, so that a change of one instance allocates no others.
     */
    private @Nullable CatalogEntry entry;

    Announcement(Member member, Instance instance, @Nullable HeldInstance held) {
        this.node = member.id();
        this.instance = instance;
        this.target = Target.of(instance);
        this.held = held;
        // The state of a member says something only about the instances on its own machine.
        boolean sharesMachine = held == null || is(Holding.BESIDE);
        this.isSuspect = sharesMachine ? member.isUnresponsive() : is(Holding.UNREACHABLE);
        this.isFlapping = sharesMachine && member.isFlapping();
    }

    /** Returns whether two versions of a member would announce an unchanged instance alike. */
    static boolean isSameState(Member one, Member other) {
        return one.id().equals(other.id())
                && one.isUnresponsive() == other.isUnresponsive()
                && one.isFlapping() == other.isFlapping();
    }

    String service() {
        return instance.key().service();
    }

    /** Returns whether the catalog has not listed this announcement yet. */
    boolean isNew() {
        return entry == null;
    }

    boolean is(Holding holding) {
        return held != null && held.holding() == holding;
    }

    CatalogEntry entry(InstanceState state, boolean isAnswering) {
        boolean isAnnounced = !isUnconfirmed;
        if (entry == null
                || entry.state() != state
                || entry.isAnnounced() != isAnnounced
                || entry.isAnswering() != isAnswering) {
            Optional<CatalogEntry.Hold> hold =
                    Optional.ofNullable(held)
                            .map(it -> new CatalogEntry.Hold(it.holding(), it.claim()));
            entry = new CatalogEntry(node, instance, state, isAnnounced, isAnswering, hold);
        }
        return entry;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Announcement that
                && node.equals(that.node)
                && instance.equals(that.instance)
                && Objects.equals(held, that.held)
                && isSuspect == that.isSuspect
                && isFlapping == that.isFlapping;
    }

    @Override
    public int hashCode() {
        return 31 * node.hashCode() + instance.key().hashCode();
    }
}
