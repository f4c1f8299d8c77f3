package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.ProblemKind;

/**
 * A problem that an operator should know about. Immutable. The wording of the texts may change in
 * any release.
 *
 * @param subject the name of the affected service or site. For a problem that a node announces, it
 *     is the address of that node
 * @param affectsCalls whether calls of this application are affected now. If not, the problem may
 *     affect them later, or affects only other applications
 * @param summary one English sentence, such as "Most calls to stock fail."
 * @param detail the cause, the effect or what to do, in one or more English sentences
 * @since 0.1.0
 */
@UnstableApi
public record Problem(
        ProblemKind kind, String subject, boolean affectsCalls, String summary, String detail) {

    /** Returns the summary and the detail as one line. */
    public String text() {
        return (summary + " " + detail).strip();
    }
}
