package io.gossipdiscovery.spring.internal.properties;

import java.io.Serial;

/** Reports that an application needs one of our optional modules, but does not have it. */
public final class MissingModuleException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final String problem;
    private final String fix;

    /**
     * Creates an exception whose message has both the problem and the fix.
     *
     * @param problem what would go wrong, as a sentence without its period
     * @param artifact the artifact id of the module
     * @param alternative a sentence that says how to do without the module
     */
    public MissingModuleException(String problem, String artifact, String alternative) {
        this(
                problem,
                "Add the dependency io.gossipdiscovery:%s, and do not exclude its auto-configuration. %s"
                        .formatted(artifact, alternative));
    }

    MissingModuleException(String problem, String fix) {
        this.problem = problem + ".";
        this.fix = fix;
    }

    @Override
    public String getMessage() {
        return problem + " " + fix;
    }

    String problem() {
        return problem;
    }

    String fix() {
        return fix;
    }
}
