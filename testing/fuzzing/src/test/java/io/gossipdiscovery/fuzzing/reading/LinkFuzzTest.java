package io.gossipdiscovery.fuzzing.reading;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sites.internal.link.InstanceBatch;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.PollRequest;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads any bytes as a poll and as an answer, as a site with the key of a link could send them. */
class LinkFuzzTest {
    private static final Instance ORDERS =
            Instance.of("orders", "orders-1", "10.0.0.1", 80).withMetadata(Map.of("scheme", "grpc", "weight", "3"));
    private static final InstanceBatches EXPORTED = InstanceBatches.of(List.of(new InstanceBatches.Entry(ORDERS)));

    static Stream<byte[]> samples() {
        List<String> names = List.of("orders", "stock");
        InstanceBatches none = InstanceBatches.EMPTY;
        PollRequest poll = new PollRequest("eu", "us", 1, 2, true, names, none.hash(), none.shortHashes());
        PollResponse answer =
                new PollResponse(1, 2, 3, false, false, names, names, EXPORTED.hash(), EXPORTED.missingIn(poll));
        return Stream.of(poll.write(), answer.write());
    }

    @MethodSource("samples")
    @FuzzTest
    void anyMessageIsReadOrRefused(byte[] bytes) {
        valid(() -> PollRequest.read(bytes))
                .ifPresent(poll -> assertThat(EXPORTED.missingIn(poll).isEmpty())
                        .isEqualTo(poll.hash().equals(EXPORTED.hash())));
        valid(() -> EXPORTED.with(PollResponse.read(bytes).groups()))
                .ifPresent(groups -> groups.all().forEach(LinkFuzzTest::survivesAnotherLink));
    }

    private static void survivesAnotherLink(InstanceBatch group) {
        for (Instance instance : group.content().instances()) {
            assertThat(InstanceBatches.of(List.of(new InstanceBatches.Entry(instance)))
                            .all())
                    .flatMap(it -> it.content().instances())
                    .containsExactly(instance);
        }
    }

    private static <T> Optional<T> valid(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
