package io.gossipdiscovery.spring.internal.properties;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Shows which property is invalid, and what to write instead. */
final class InvalidGossipPropertyFailureAnalyzer extends AbstractFailureAnalyzer<InvalidGossipPropertyException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidGossipPropertyException cause) {
        return new FailureAnalysis((cause.getMessage() + ".").replaceFirst("\\.\\.$", "."), cause.fix(), cause);
    }
}
