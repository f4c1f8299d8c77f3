package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class KeyWarningsTest {
    private static final Address OTHER = Address.parse("10.0.0.8:7946");

    private final Queue<SubstituteLoggingEvent> lines = new ConcurrentLinkedQueue<>();
    private final KeyWarnings warnings = new KeyWarnings(
            new EventRecordingLogger(new SubstituteLogger("test", lines, false), lines),
            NodeConfig.lan().key(EncryptionKey.generate()));

    @ParameterizedTest
    @CsvSource({
        "0x5c, 0xa1, another key (its id is a1, not 5c). Set the same security.key",
        "0x5c, 0x00, does not encrypt its packets. Give it the key",
        "0x00, 0xa1, this node has no key. Set security.key here",
        "0x5c, 0x5c, another cluster name"
    })
    void eachWarningNamesTheSetting(int ownKey, int otherKey, String text) {
        warnings.keysDiffer(OTHER, ownKey, otherKey, 0);

        assertThat(lines)
                .singleElement()
                .satisfies(it -> assertThat(it.getArgumentArray()[1]).asString().contains(text));
    }

    @Test
    void theSourcePortOfAConnectionIsNotNamedAsThePeersPort() {
        warnings.keysDiffer(OTHER.withPort(45515), 1, 2, 0);

        assertThat(lines)
                .singleElement()
                .satisfies(it -> assertThat(it.getArgumentArray()[0]).hasToString("10.0.0.8"));
    }

    @Test
    void twoProjectsWithoutAKeyDoNotWarnOfEachOther() {
        KeyWarnings unconfigured = new KeyWarnings(
                new EventRecordingLogger(new SubstituteLogger("test", lines, false), lines), NodeConfig.lan());
        unconfigured.keysDiffer(OTHER, 0, 0, 0);
        unconfigured.keysDiffer(OTHER, 0x5c, 0x5c, 0);

        assertThat(lines).isEmpty();
    }

    @Test
    void thereIsOneWarningPerHostInTenMinutes() {
        for (int port = 1; port < 100; port++) {
            warnings.keysDiffer(OTHER.withPort(port), 1, 2, 0);
        }
        assertThat(lines).hasSize(1);

        warnings.keysDiffer(OTHER, 1, 2, Duration.ofMinutes(10).toNanos());
        assertThat(lines).hasSize(2);
    }

    @Test
    void theNumberOfHostsInTenMinutesIsLimited() {
        for (int host = 1; host < 100; host++) {
            warnings.keysDiffer(Address.parse("10.0.0." + host + ":7946"), 1, 2, 0);
        }
        assertThat(lines).hasSize(16);

        Address later = Address.parse("10.0.1.1:7946");
        warnings.keysDiffer(later, 1, 2, Duration.ofMinutes(10).toNanos());
        assertThat(lines).hasSize(17);
    }
}
