package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.ProblemKind;

/**
 * A problem that an operator should know about. Immutable. The wording of the texts may change in
 * any release.
 *
 * @param subject the name of the service or the site, or the address of the node that announces the
 *     problem
 * @param affectsCalls whether calls of this application are affected now. If not, the problem is a
 *     risk, or affects only others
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
