package io.gossipdiscovery.sim.runtime;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.AnnotationConsumer;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** The seeds of {@link RandomSeeds}: consecutive numbers, by default from 1. */
final class RandomSeedSource implements ArgumentsProvider, AnnotationConsumer<RandomSeeds> {
    /** Name of the system property that selects a single seed. */
    static final String SINGLE_SEED = "sim.seed";

    /** Name of the system property that selects the first of the seeds. */
    static final String FIRST_SEED = "sim.first-seed";

    @SuppressWarnings("NullAway.Init") // set before the arguments are requested
    private RandomSeeds annotation;

    @Override
    public void accept(RandomSeeds annotation) {
        this.annotation = annotation;
    }

    @Override
    public Stream<? extends Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
        Long single = Long.getLong(SINGLE_SEED);
        LongStream seeds = single != null ? LongStream.of(single) : seeds(annotation, Long.getLong(FIRST_SEED, 1));
        return seeds.mapToObj(Arguments::of);
    }

    static LongStream seeds(RandomSeeds annotation, long first) {
        int count = Integer.getInteger(annotation.countProperty(), SeedCount.of(annotation.value()));
        return LongStream.range(first, first + count);
    }
}
