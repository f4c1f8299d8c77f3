package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * A problem that a node has found in itself. It is part of the node's metadata, so that all other
 * nodes and the command line see it. Immutable.
 *
 * @param detail one or two English sentences that say what is affected, or what to do. For {@link
 *     ProblemKind#MISSING_SERVICE}, it is the name of the service, for {@link ProblemKind#INDICATORS_FAIL} the names of the indicators with commas between them,
 *     and for {@link ProblemKind#UDP_BLOCKED} the address of the other node. Characters
 *     other than printable ASCII are replaced by question marks, and it is cut after 200 characters
 * @param service for {@link ProblemKind#INSTANCE_UNREACHABLE}, the service that does not answer. Otherwise, and from a node
 *     before 0.3.0, it is empty
 * @param instance the name of the instance that does not answer, or empty if none of that service does
 * @since 0.1.0
 */
@UnstableApi
public record NodeProblem(ProblemKind kind, String detail, String service, String instance) {

    private static final int MAX_CHARS = 200;

    /**
     * Checks the kind, and shortens the detail if necessary.
     *
     * @throws IllegalArgumentException if nodes do not {@linkplain ProblemKind#isAnnounced
     *     announce} this kind
     */
    public NodeProblem {
        if (!kind.isAnnounced()) {
            throw new IllegalArgumentException("a node cannot announce the problem " + kind);
        }
        if (detail.length() > MAX_CHARS) {
            detail = detail.substring(0, MAX_CHARS - 3) + "...";
        }
        detail = detail.replaceAll("[^ -~]", "?");
    }

    /** Creates a problem that names no service. */
    public NodeProblem(ProblemKind kind, String detail) {
        this(kind, detail, "", "");
    }
}
