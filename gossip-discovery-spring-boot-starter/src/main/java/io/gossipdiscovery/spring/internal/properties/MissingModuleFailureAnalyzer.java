package io.gossipdiscovery.spring.internal.properties;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Shows why the application needs a module, and which dependency to add. */
final class MissingModuleFailureAnalyzer extends AbstractFailureAnalyzer<MissingModuleException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, MissingModuleException cause) {
        return new FailureAnalysis(cause.problem(), cause.fix(), cause);
    }
}
