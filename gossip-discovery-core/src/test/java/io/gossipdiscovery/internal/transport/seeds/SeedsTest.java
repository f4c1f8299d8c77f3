package io.gossipdiscovery.internal.transport.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SeedsTest {
    /** Longer than a label of a host name may be, so no name server is asked. */
    private static final String NO_NAME = "a".repeat(70);

    private static final Address EIGHT = Address.parse("127.0.0.8:1");
    private static final Address NINE = Address.parse("127.0.0.9:1");

    @Test
    void addressesAreKnownBeforeTheLookup() {
        Seeds seeds = Seeds.parse(List.of("127.0.0.8:1", "[::1]:2", "127.0.0.8:1", "localhost:3"));
        List<List<Address>> found = new ArrayList<>();
        seeds.resolve(Runnable::run, found::add);
        assertThat(found.get(0)).containsExactlyInAnyOrder(EIGHT, Address.parse("[::1]:2"));
        assertThat(found.get(1)).contains(EIGHT, Address.parse("127.0.0.1:3"));
    }

    @Test
    void aNameThatFailsDoesNotHideTheOthers() {
        Seeds seeds = Seeds.parse(List.of(NO_NAME + ":1", "localhost:7", "127.0.0.8:1"));
        assertThat(seeds.resolve()).contains(EIGHT, Address.parse("127.0.0.1:7"));
        assertThat(seeds.answers().get(0).failure()).startsWith("unknown host " + NO_NAME);
    }

    @Test
    void aSourceThatFailsKeepsItsLastAnswerAndTheReason() {
        List<Address> answer = new ArrayList<>(List.of(EIGHT));
        SeedSource changing = () -> {
            if (answer.isEmpty()) {
                throw new IllegalStateException("on purpose: no answer");
            }
            return answer;
        };
        Seeds seeds = new Seeds(List.of(changing, HostSeed.of("127.0.0.9:1")));
        assertThat(seeds.resolve()).containsExactly(EIGHT, NINE);

        answer.clear();

        assertThat(seeds.resolve()).containsExactly(EIGHT, NINE);
        assertThat(seeds.answers()).extracting(SeedLookup::failure).containsExactly("on purpose: no answer", "");
        assertThat(seeds.answers().get(1).source()).isEqualTo("127.0.0.9:1");
    }

    @Test
    void aHostWithoutAPortIsReachedAtAnyDefaultPort() {
        SeedLookup host = Seeds.lookUpEach(NodeConfig.lan().seeds("10.0.0.8")).get(0);

        assertThat(host.missingGroups(any -> false).get(0)).hasSize(10).contains(Address.of("10.0.0.8", 7955));
        assertThat(host.missingGroups(it -> it.port() == 7947)).isEmpty();
        assertThat(Seeds.lookUpEach(NodeConfig.lan().seeds("10.0.0.8:7946"))
                        .get(0)
                        .missingGroups(it -> it.port() == 7947))
                .hasSize(1);
    }

    @Test
    void namesThatNeverAnswerDoNotHideOneThatDoes() {
        CompletableFuture<List<Address>> never = new CompletableFuture<>();
        try {
            assertThat(ParallelLookup.of(List.<SeedSource>of(never::join, never::join, () -> List.of(EIGHT)), 0))
                    .extracting(SeedLookup::addresses)
                    .containsExactly(List.of(), List.of(), List.of(EIGHT));
        } finally {
            never.complete(List.of());
        }
    }

    /** The delay exceeds the 500 ms for which the lookup of several seeds waits after the first answer. */
    @Test
    void aSlowNameOfAFileOrSrvSeedIsNotLeftOut() {
        SeedSource slow = () -> CompletableFuture.supplyAsync(
                        () -> List.of(NINE), CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS))
                .join();

        assertThat(Seeds.resolveAll(List.of(() -> List.of(EIGHT), slow))).containsExactly(EIGHT, NINE);
    }

    @Test
    void aLookupEndsIfAllNamesFail() {
        assertThat(Seeds.lookUpEach(NodeConfig.lan().seeds(NO_NAME + ":1", NO_NAME + ":2")))
                .hasSize(2)
                .allMatch(it -> it.failure().startsWith("unknown host"));
    }
}
