package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * A problem that an operator should know about. Immutable. The wording of the texts may change in
 * any release.
 *
 * @param subject the name of the service, application, instance or zone that the summary is
 *     about. For a problem of a node, it is the address of that node
 * @param severity how urgent the problem is. In a node's {@linkplain Diagnostics#problems own
 *     list}, only the calls of its application count
 * @param summary one English sentence, such as "24 % of the calls to stock fail."
 * @param detail the evidence, the effect or what to do, in English sentences
 * @param since when the fault began, by the clock of this node, or null if that is unknown
 * @param before the earlier value of the figure in the summary, such as "0 %", or empty if it is
 *     unknown
 * @param services the services whose instances or incoming calls the problem is about
 * @param affected the applications whose calls fail, get client errors or are slow. It is empty in a
 *     node's own list
 * @param service the one service or application that has the problem, or empty for a problem of a zone, a node
 *     or the configuration
 * @param ended whether the latest calls are within the threshold again. Such a problem stays listed briefly
 * @since 0.1.0
 */
@UnstableApi
public record Problem(
        ProblemKind kind,
        String subject,
        Severity severity,
        String summary,
        String detail,
        @Nullable Instant since,
        String before,
        List<String> services,
        List<String> affected,
        String service,
        boolean ended) {

    /** How urgent a problem is. The names are those that alert rules commonly use. */
    @UnstableApi
    public enum Severity {
        /** Something is wrong, but most calls work. The cluster page shows it in amber. */
        WARNING,
        /** Most calls to some service fail, or are likely to. The cluster page shows it in red. */
        CRITICAL;

        /**
         * Returns {@code CRITICAL} if calls are seriously affected now, and otherwise {@code
         * WARNING}.
         */
        public static Severity of(boolean affectsCalls) {
            return affectsCalls ? CRITICAL : WARNING;
        }
    }

    /** Makes unmodifiable copies of the lists. */
    public Problem {
        services = List.copyOf(services);
        affected = List.copyOf(affected);
    }

    /** Creates a problem without a time, services or affected applications. */
    public Problem(ProblemKind kind, String subject, boolean affectsCalls, String summary, String detail) {
        this(kind, subject, Severity.of(affectsCalls), summary, detail, null, "", List.of(), List.of(), "", false);
    }

    /** Returns whether the problem is {@linkplain Severity#CRITICAL critical}. */
    public boolean affectsCalls() {
        return severity == Severity.CRITICAL;
    }

    /** Returns a copy that is about these services, and that began at this time if it is known. */
    public Problem about(List<String> services, @Nullable Instant since) {
        return new Problem(kind, subject, severity, summary, detail, since, before, services, affected, service, ended);
    }

    /** Returns a copy that belongs to one service, and that began at this time if it is known. */
    public Problem about(String service, @Nullable Instant since) {
        return new Problem(
                kind, subject, severity, summary, detail, since, before, List.of(service), affected, service, ended);
    }

    /** Returns a copy with another detail. */
    public Problem withDetail(String detail) {
        return new Problem(kind, subject, severity, summary, detail, since, before, services, affected, service, ended);
    }

    /** Returns a copy with other affected applications. */
    public Problem withAffected(List<String> affected) {
        return new Problem(kind, subject, severity, summary, detail, since, before, services, affected, service, ended);
    }

    /** Returns the summary, the time, the earlier value and the detail as one line. */
    public String text() {
        StringJoiner notes = new StringJoiner("; ", " (", ").").setEmptyValue(".");
        if (since != null) {
            notes.add("since " + since.truncatedTo(ChronoUnit.SECONDS));
        }
        if (!before.isEmpty()) {
            notes.add("before: " + before);
        }
        return (summary.replaceFirst("\\.$", Matcher.quoteReplacement(notes.toString())) + " " + detail).strip();
    }
}
