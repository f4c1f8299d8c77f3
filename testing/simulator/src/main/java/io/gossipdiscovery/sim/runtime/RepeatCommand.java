package io.gossipdiscovery.sim.runtime;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * Adds the command that repeats a failure to its message, because Maven's summary shows only the
 * position of the seed.
 */
final class RepeatCommand implements InvocationInterceptor {
    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        try {
            invocation.proceed();
        } catch (TestAbortedException e) {
            throw e;
        } catch (AssertionError | Exception e) {
            throw new AssertionError(
                    "To repeat this failure: ./dev test %s#%s -D%s=%s%n%s"
                            .formatted(
                                    call.getTargetClass().getSimpleName(),
                                    call.getExecutable().getName(),
                                    RandomSeedSource.SINGLE_SEED,
                                    call.getArguments().get(0),
                                    e),
                    e);
        }
    }
}
