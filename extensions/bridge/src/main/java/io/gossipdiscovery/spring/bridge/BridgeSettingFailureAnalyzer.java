package io.gossipdiscovery.spring.bridge;

import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Shows which property of the bridge is wrong, and what to write instead. */
final class BridgeSettingFailureAnalyzer extends AbstractFailureAnalyzer<BridgeSettingException> {
    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, BridgeSettingException cause) {
        return new FailureAnalysis(cause.getMessage(), null, cause);
    }
}
