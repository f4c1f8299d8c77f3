package io.gossipdiscovery.internal.swim.gossip;

import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rumors that are still to be sent, each a limited number of times (SWIM 4.1). Status rumors go
 * before metadata, rarely sent ones before often sent ones, new ones before old ones. A newer rumor
 * replaces the older one of the same kind about the same member.
 */
final class RumorQueue {
    /** Maximum number of rumors: two per member. Above it, the lowest-priority rumor is dropped. */
    static final int CAPACITY = 2 * MemberList.CAPACITY;

    /**
     * While a packet is being filled, rumors that are too large for the remaining space are
     * skipped. After this many are skipped, the search for a smaller one stops.
     */
    private static final int MAX_MISFITS = 8;

    private final TreeSet<Entry> order = new TreeSet<>();
    private final Map<Key, Entry> entries = new HashMap<>();
    private long sequence;

    void add(Rumor rumor) {
        Entry entry = new Entry(rumor, sequence++);
        Entry replaced = entries.put(entry.key, entry);
        if (replaced != null) {
            order.remove(replaced);
        }
        order.add(entry);
        if (order.size() > CAPACITY) {
            drop(order.last());
        }
    }

    void clear() {
        order.clear();
        entries.clear();
    }

    boolean isEmpty() {
        return order.isEmpty();
    }

    /**
     * Adds as many queued rumors to a packet as fit. A rumor is removed from the queue once it has
     * been sent the required number of times.
     *
     * @param copies how many times to send a rumor that a member is suspect, or that a suspect is
     *     alive after all
     * @param lastingCopies how many times to send any other rumor
     * @param included a member whose status the caller has already added to the packet, or null
     */
    void fill(PacketWriter packet, int copies, int lastingCopies, @Nullable Address included) {
        if (isEmpty()) {
            return;
        }
        Entry includedEntry = included == null ? null : entries.get(new Key(included, true));
        List<Entry> sent = new ArrayList<>();
        int misfits = 0;
        for (Entry entry : order) {
            if (misfits >= MAX_MISFITS) {
                break;
            }
            if (entry == includedEntry || packet.add(entry.bytes)) {
                sent.add(entry);
            } else {
                misfits++;
            }
        }
        for (Entry entry : sent) {
            order.remove(entry);
            entry.timesSent++;
            if (entry.timesSent < (entry.isShortLived ? copies : lastingCopies)) {
                order.add(entry);
            } else {
                drop(entry);
            }
        }
    }

    private void drop(Entry entry) {
        order.remove(entry);
        entries.remove(entry.key, entry);
    }

    /**
     * Identifies a queued rumor. For each member, the queue holds at most one rumor about its
     * status and one about its metadata.
     */
    private record Key(Address about, boolean isStatus) {}

    private static final class Entry implements Comparable<Entry> {
        private final Key key;

        /**
         * True if the rumor starts or ends a suspicion. It is then repeated less often than other
         * rumors.
         */
        private final boolean isShortLived;

        private final byte[] bytes;
        private final long sequence;
        private int timesSent;

        private Entry(Rumor rumor, long sequence) {
            this.key = new Key(rumor.about().address(), rumor instanceof Rumor.StatusRumor);
            this.isShortLived =
                    rumor instanceof Rumor.Suspect || rumor instanceof Rumor.Alive alive && alive.incarnation() > 1;
            this.bytes = RumorCodec.encode(rumor);
            this.sequence = sequence;
        }

        @Override
        public int compareTo(Entry other) {
            if (key.isStatus != other.key.isStatus) {
                return key.isStatus ? -1 : 1;
            }
            int byTimesSent = Integer.compare(timesSent, other.timesSent);
            return byTimesSent != 0 ? byTimesSent : Long.compare(other.sequence, sequence);
        }
    }
}
