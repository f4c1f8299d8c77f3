package io.gossipdiscovery.sim.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Runs a test once for each of some random seeds. The seed is its only argument, a {@code long}.
 *
 * <p>The seeds are 1, 2, 3 and so on, so that the same code always gives the same result. {@code
 * -Dsim.first-seed=5000} tries other ones. A failure names the command that repeats it. {@code
 * -Dsim.seed=42} runs the test with that seed only.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(RandomSeedSource.class)
@ExtendWith(RepeatCommand.class)
public @interface RandomSeeds {
    /** Number of seeds before a release. Other builds run {@linkplain SeedCount a part} of them. */
    int value();

    /** Name of a system property that overrides the number of seeds. */
    String countProperty() default "";
}
