package io.gossipdiscovery.fuzzing;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.gossipdiscovery.fuzzing.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random packets and faults must not break the invariants of a node. Afterwards, it must be a
 * healthy member again.
 */
@Timeout(60) // a node that never comes to rest
class SwimFuzzTest {
    /** Each sample packet, each other step, and all of them together. */
    static Stream<byte[]> samples() {
        List<List<Step>> samples = new ArrayList<>();
        Packets.samples()
                .map(packet -> List.of(new Step(Kind.PACKET, 0, packet), new Step(Kind.WAIT, 9)))
                .forEach(samples::add);
        for (Kind kind : Kind.values()) {
            samples.add(List.of(new Step(kind, 1), new Step(kind, 13)));
        }
        samples.add(samples.stream().flatMap(List::stream).toList());
        return samples.stream().map(Step::write);
    }

    @MethodSource("samples")
    @FuzzTest
    void aNodeKeepsItsInvariants(byte[] input) {
        FuzzedPair pair = new FuzzedPair();
        Step.read(input).forEach(pair::run);
        pair.finish();
    }
}
