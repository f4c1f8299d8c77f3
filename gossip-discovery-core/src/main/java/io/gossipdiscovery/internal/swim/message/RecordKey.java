package io.gossipdiscovery.internal.swim.message;

/**
 * Identifies one of a member's records. Keys are ordered by kind, and then by number.
 *
 * <p>A key is a number, because a name would repeat the service and the id of an instance. In return, there are only
 * 32 kinds, and only the decoder of the records can notice a duplicate instance.
 *
 * @param kind tells readers how to decode the record, from 0 to 31
 * @param number distinguishes the records of one kind. The member chooses it, and a low number
 *     takes fewer bytes
 */
public record RecordKey(int kind, long number) implements Comparable<RecordKey> {
    private static final int KIND_BITS = 5;

    public RecordKey {
        if (kind >>> KIND_BITS != 0 || number >>> (Long.SIZE - 1 - KIND_BITS) != 0) {
            throw new IllegalArgumentException("no record has the key " + kind + "/" + number);
        }
    }

    /** Returns both parts as one number, which is how the key is sent. */
    long tag() {
        return number << KIND_BITS | kind;
    }

    static RecordKey ofTag(long tag) {
        return new RecordKey((int) (tag & (1 << KIND_BITS) - 1), tag >>> KIND_BITS);
    }

    @Override
    public int compareTo(RecordKey other) {
        return kind != other.kind ? kind - other.kind : Long.compare(number, other.number);
    }
}
