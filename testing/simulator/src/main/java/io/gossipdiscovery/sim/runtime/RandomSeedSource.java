package io.gossipdiscovery.sim.runtime;

import io.gossipdiscovery.internal.swim.message.WireFormat;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.AnnotationConsumer;
import org.junit.jupiter.params.support.ParameterDeclarations;

import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The seeds of {@link RandomSeeds}: 1, 2, 3 and so on, then new ones made from the clock. */
final class RandomSeedSource implements ArgumentsProvider, AnnotationConsumer<RandomSeeds> {
    /** Name of the system property that selects a single seed. */
    static final String SINGLE_SEED = "sim.seed";

    /** New seeds are below this, so that they are easy to type. */
    private static final long MAX_FRESH_SEED = 1_000_000_000L;

    @SuppressWarnings("NullAway.Init") // set before the arguments are requested
    private RandomSeeds annotation;

    @Override
    public void accept(RandomSeeds annotation) {
        this.annotation = annotation;
    }

    @Override
    public Stream<? extends Arguments> provideArguments(
            ParameterDeclarations parameters, ExtensionContext context) {
        Long single = Long.getLong(SINGLE_SEED);
        LongStream seeds =
                single != null ? LongStream.of(single) : seeds(annotation, System.nanoTime());
        return seeds.mapToObj(Arguments::of);
    }

    static LongStream seeds(RandomSeeds annotation, long clock) {
        int count =
                annotation.countProperty().isEmpty()
                        ? annotation.value()
                        : Integer.getInteger(annotation.countProperty(), annotation.value());
        int fresh = Math.min(annotation.fresh(), count);
        return LongStream.concat(
                LongStream.rangeClosed(1, count - fresh),
                LongStream.range(0, fresh)
                        .map(i -> Math.floorMod(WireFormat.mix(clock + i), MAX_FRESH_SEED)));
    }
}
