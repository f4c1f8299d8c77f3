package io.gossipdiscovery.network;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test class and prints a warning if this machine cannot create network namespaces. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresNamespaces.Condition.class)
public @interface RequiresNamespaces {
    /** Checks the machine once for all test classes. */
    final class Condition implements ExecutionCondition {
        private static final Optional<String> MISSING = Namespace.missing();

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if (MISSING.isEmpty()) {
                return ConditionEvaluationResult.enabled("Network namespaces work");
            }
            String reason = "Skipped " + context.getDisplayName() + ": " + MISSING.get();
            if (context.getTestMethod().isEmpty()) {
                System.err.println("\n*** " + reason + "\n");
            }
            return ConditionEvaluationResult.disabled(reason);
        }
    }
}
