package io.gossipdiscovery.network;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.network.Event.Kind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns what a node learns about other members into events. Runs on the event loop. */
final class EventReporter implements MemberListener {
    private final int node;
    private final Consumer<Event> output;

    EventReporter(int node, Consumer<Event> output) {
        this.node = node;
        this.output = output;
    }

    /** Reports an event of the node itself. */
    void report(Kind kind, long generation, long value) {
        output.accept(new Event(System.nanoTime(), node, kind, node, generation, value));
    }

    @Override
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        if (after == null) {
            if (before != null) {
                report(Kind.FORGOTTEN, before);
            }
            return;
        }
        Member same = before != null && before.id().equals(after.id()) ? before : null;
        if (same == null || same.status() != after.status()) {
            report(kind(after.status()), after);
        }
        if (after.metadata().isPresent() && (same == null || !same.metadata().equals(after.metadata()))) {
            report(Kind.METADATA, after);
        }
    }

    private void report(Kind kind, Member member) {
        int number = Addresses.node(member.id().address());
        if (number != 0 && number != node) {
            long generation = member.id().generation();
            output.accept(new Event(System.nanoTime(), node, kind, number, generation, 0));
        }
    }

    private static Kind kind(MemberStatus status) {
        return switch (status) {
            case ALIVE -> Kind.ALIVE;
            case SUSPECT -> Kind.SUSPECT;
            case DEAD -> Kind.DEAD;
            case LEFT -> Kind.LEFT;
        };
    }
}
