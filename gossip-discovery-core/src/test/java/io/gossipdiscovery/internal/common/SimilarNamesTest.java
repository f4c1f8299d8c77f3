package io.gossipdiscovery.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimilarNamesTest {
    private static final List<String> KNOWN =
            List.of("api-gateway", "customers-service", "vets-service", "visits-service", "Stock");

    @ParameterizedTest
    @CsvSource({
        "customers, customers-service",
        "custmers, customers-service",
        "CUSTOMER_SERVICE, customers-service",
        "vest-service, vets-service",
        "stcok, Stock",
        "stock-service, Stock",
        "gateway, api-gateway"
    })
    void findsWhatWasMeant(String typed, String meant) {
        assertThat(SimilarNames.of(typed, KNOWN)).containsExactly(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"genai-service", "billing", "s", ""})
    void aCommonEndingOrLetterIsNotEnough(String typed) {
        assertThat(SimilarNames.of(typed, KNOWN)).isEmpty();
    }

    @Test
    void namesTheThreeMostSimilar() {
        assertThat(SimilarNames.of("cart", List.of("card-api", "b-cart", "a-cart", "part")))
                .containsExactly("part", "a-cart", "b-cart");
    }
}
