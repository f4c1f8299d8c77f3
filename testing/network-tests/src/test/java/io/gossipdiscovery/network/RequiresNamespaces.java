package io.gossipdiscovery.network;

import io.gossipdiscovery.network.sites.Wan;
import io.gossipdiscovery.processes.ChildProcess;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test class and prints a warning if this machine cannot create network namespaces. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresNamespaces.Condition.class)
public @interface RequiresNamespaces {
    /** Whether the tests also need wires between namespaces. */
    boolean wires() default false;

    /** Further programs that the tests need. */
    String[] programs() default {};

    /** Checks the machine once for all test classes. */
    final class Condition implements ExecutionCondition {
        private static final Optional<String> MISSING = Namespace.missing();

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            RequiresNamespaces needs = context.getRequiredTestClass().getAnnotation(RequiresNamespaces.class);
            Optional<String> missing = MISSING.or(() -> missing(needs));
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("Network namespaces work");
            }
            String reason = "Skipped " + context.getDisplayName() + ": " + missing.get();
            if (context.getTestMethod().isEmpty()) {
                System.err.println("\n*** " + reason + "\n");
            }
            return ConditionEvaluationResult.disabled(reason);
        }

        private static Optional<String> missing(RequiresNamespaces needs) {
            return Stream.of(needs.programs())
                    .filter(program -> ChildProcess.find(program).isEmpty())
                    .map(program -> program + " not installed")
                    .findFirst()
                    .or(() -> needs.wires() ? Wan.missing() : Optional.empty());
        }
    }
}
