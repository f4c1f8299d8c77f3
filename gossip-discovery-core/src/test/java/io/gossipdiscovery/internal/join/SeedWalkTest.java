package io.gossipdiscovery.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.join.SeedAnswer.Kind;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedWalkTest {

    private final List<String> asked = new ArrayList<>();
    private final Map<Address, Kind> results = new LinkedHashMap<>();

    @Test
    void thePreferredAddressesComeFirstAndThenTheFirstPortOfEachSeed() {
        walk(List.of(Address.parse("10.0.0.9:7950")), Map.of(), "10.0.0.8", "10.0.0.9", "10.0.0.10:9000");

        assertThat(asked)
                .startsWith("10.0.0.9:7950", "10.0.0.8:7946", "10.0.0.9:7946", "10.0.0.10:9000", "10.0.0.8:7947")
                .hasSize(21);
    }

    @Test
    void aLostHostWithoutAPortCostsOneTimeoutAndEachOfItsAddressesHasAResult() {
        walk(List.of(), Map.of("10.0.0.8:7946", Kind.NO_CONNECTION), "10.0.0.8");

        assertThat(asked).containsExactly("10.0.0.8:7946");
        assertThat(results.values()).hasSize(10).containsOnly(Kind.NO_CONNECTION);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.8, NO_REPLY, 10.0.0.8",
        "10.0.0.8, OTHER_CLUSTER, 10.0.0.8",
        "127.0.0.1, NO_CONNECTION, 127.0.0.1",
        "10.0.0.8, NO_CONNECTION, 10.0.0.8:7946 10.0.0.8:7947"
    })
    void theSecondSeedOfAHostIsAskedUnlessTheHostIsLost(String host, Kind first, String seeds) {
        walk(List.of(), Map.of(host + ":7946", first, host + ":7947", Kind.NODE), seeds.split(" ", -1));

        assertThat(asked).containsExactly(host + ":7946", host + ":7947");
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSED REFUSED REFUSED, false",
        "REFUSED NO_CONNECTION NO_CONNECTION, false",
        "REFUSED REFUSED NO_CONNECTION, false",
        "SELF REFUSED REFUSED, false",
        "SELF OTHER_CLUSTER REFUSED, true",
        "NO_CONNECTION NO_CONNECTION NO_CONNECTION, true",
        "FORWARDED_TO_SELF REFUSED REFUSED, true",
        "REFUSED NO_REPLY REFUSED, true",
        "REFUSED UNUSABLE REFUSED, true",
        "REFUSED REFUSED, true"
    })
    void aSeedWithoutAPortIsNotAwaitedIfThePortsThatItsFirewallOpensAreUnused(String kinds, boolean isAwaited) {
        List<Address> ports = IntStream.rangeClosed(7946, 7948)
                .mapToObj(it -> Address.of("10.0.0.8", it))
                .toList();
        SeedAnswers answers = new SeedAnswers();
        Iterator<Address> next = ports.iterator();
        Stream.of(kinds.split(" ", -1))
                .forEach(it -> answers.record(next.next(), SeedAnswer.of(Kind.valueOf(it), it), 0));

        assertThat(answers.mayRunNode(ports, false, 0)).isEqualTo(isAwaited);
    }

    private void walk(List<Address> preferred, Map<String, Kind> kinds, String... seeds) {
        SeedWalk.run(
                preferred,
                Seeds.parse(List.of(seeds)).resolve(),
                seed -> {
                    asked.add(seed.toString());
                    return SeedAnswer.of(kinds.getOrDefault(seed.toString(), Kind.REFUSED), "");
                },
                (seed, answer) -> {
                    results.put(seed, answer.kind());
                    return answer.kind() == Kind.NODE;
                });
    }
}
