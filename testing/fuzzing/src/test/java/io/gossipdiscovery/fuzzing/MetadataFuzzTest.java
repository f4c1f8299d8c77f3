package io.gossipdiscovery.fuzzing;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.internal.swim.message.MetadataCodec;
import io.gossipdiscovery.model.NodeMetadata;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/** Metadata is rejected, or writing it again gives the same metadata. */
class MetadataFuzzTest {
    static Stream<byte[]> samples() {
        return Stream.of(MetadataCodec.encode(Packets.metadata()));
    }

    @MethodSource("samples")
    @FuzzTest
    void anyBytesAreReadOrRejected(byte[] bytes) {
        NodeMetadata metadata =
                MetadataCodec.decode(
                        1, bytes, reason -> assertThat(TextSanitizer.isPrintable(reason)).isTrue());
        if (metadata != null) {
            assertThat(MetadataCodec.decode(1, MetadataCodec.encode(metadata), Assertions::fail))
                    .isEqualTo(metadata);
        }
    }
}
