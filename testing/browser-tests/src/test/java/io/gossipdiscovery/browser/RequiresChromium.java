package io.gossipdiscovery.browser;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test class and prints a warning if this machine has no Chromium or no driver for it. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresChromium.Condition.class)
@interface RequiresChromium {
    /** Looks for the programs. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if (Browser.program("chromium").isPresent()
                    && Browser.program("chromedriver").isPresent()) {
                return ConditionEvaluationResult.enabled("Chromium is here");
            }
            String reason = "Skipped "
                    + context.getDisplayName()
                    + ": found no chromium or no chromedriver. Debian has them in the"
                    + " packages chromium and chromium-driver";
            if (context.getTestMethod().isEmpty()) {
                System.err.println("\n*** " + reason + "\n");
            }
            return ConditionEvaluationResult.disabled(reason);
        }
    }
}
