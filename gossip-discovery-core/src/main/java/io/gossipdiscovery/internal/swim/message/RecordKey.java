package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;

import java.util.Comparator;
import java.util.Locale;

/**
 * Identifies a record in the metadata of a node. A record is an instance announced for another
 * process, the state of a link to another site, or a problem report. A {@link Rumor.MetadataDelta}
 * replaces or removes individual records.
 *
 * @param kind {@link #HELD_INSTANCE}, {@link #LINK} or {@link #PROBLEM}
 * @param service the instance's service name in lower case; empty for a link or a problem
 * @param site the name of the remote site; empty for an instance of the local site, and for a
 *     problem
 * @param id the instance id, or the name of the problem's kind; empty for a link
 */
public record RecordKey(int kind, String service, String site, String id)
        implements Comparable<RecordKey> {
    /**
     * The tag byte that marks an entry of a {@link Rumor.MetadataDelta} as a removal. It is
     * followed by the key of the removed record.
     */
    static final int REMOVAL = 0;

    static final int HELD_INSTANCE = 1;
    static final int LINK = 2;
    static final int PROBLEM = 3;

    private static final Comparator<RecordKey> ORDER =
            Comparator.comparingInt(RecordKey::kind)
                    .thenComparing(RecordKey::service)
                    .thenComparing(RecordKey::site)
                    .thenComparing(RecordKey::id);

    static RecordKey of(Instance.Key key) {
        return new RecordKey(HELD_INSTANCE, key.service(), key.site().orElse(""), key.id());
    }

    static RecordKey ofInstance(String service, String site, String id) {
        return new RecordKey(HELD_INSTANCE, service.toLowerCase(Locale.ROOT), site, id);
    }

    static RecordKey ofLink(String site) {
        return new RecordKey(LINK, "", site, "");
    }

    static RecordKey ofProblem(String kind) {
        return new RecordKey(PROBLEM, "", "", kind);
    }

    RecordKey readOrWrite(Codec codec) {
        return new RecordKey(
                codec.int8(kind),
                // The service name may be longer than NAME_BYTES here. It has not been validated,
                // and converting it to lower case can add bytes for some non-ASCII letters.
                codec.text(service, Limits.VALUE_BYTES),
                codec.text(site, Limits.NAME_BYTES),
                codec.text(id, Limits.NAME_BYTES));
    }

    @Override
    public int compareTo(RecordKey other) {
        return ORDER.compare(this, other);
    }
}
