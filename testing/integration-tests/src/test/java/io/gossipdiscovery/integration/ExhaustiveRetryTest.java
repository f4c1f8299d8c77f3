package io.gossipdiscovery.integration;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tries every combination of client, fault, method and body. */
@Tag("release")
class ExhaustiveRetryTest extends RetryTest {
    @Override
    <T> List<T> select(List<T> variants, String client, Fault fault) {
        return variants;
    }
}
