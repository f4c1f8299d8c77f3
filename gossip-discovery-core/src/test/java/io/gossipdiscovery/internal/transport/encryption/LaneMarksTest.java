package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class LaneMarksTest {

    private static final String OLD = "kW6m0PNm3WbmYc1nYg9hLr0lQyJm7S2cXo5vT8aUeZk=";
    private static final String NEW = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    private final String mark = marks(false, OLD).create("pr-42").orElseThrow();

    @Test
    void aMarkIsValidForAsLongAsItsKeyIsAccepted() {
        assertThat(marks(false, OLD, NEW).verify(mark)).isEqualTo("pr-42");
        assertThat(marks(false, NEW, OLD).verify(mark)).isEqualTo("pr-42");
        assertThat(marks(false, NEW).verify(mark)).isNull();
    }

    @Test
    void noChangedOrShortenedMarkIsValid() {
        LaneMarks marks = marks(true, OLD);
        for (int i = 0; i < mark.length(); i++) {
            assertThat(marks.verify(mark.substring(0, i))).isNull();
            for (char other = 0; other < 300; other++) {
                String changed = mark.substring(0, i) + other + mark.substring(i + 1);
                assertThat(marks.verify(changed)).isEqualTo(changed.equals(mark) ? "pr-42" : null);
            }
        }
    }

    @Test
    void onlyANodeOnLoopbackWithoutAKeyAcceptsThePlainName() {
        assertThat(marks(true).verify("pr-42")).isEqualTo("pr-42");
        assertThat(marks(true).verify("PR 42")).isNull();
        assertThat(marks(false).verify("pr-42")).isNull();
        assertThat(marks(true, "plain", OLD).verify("pr-42")).isNull();
        assertThat(marks(false).create("pr-42")).isEmpty();
    }

    @Test
    void theReadOnlyKeyCreatesNoMark() {
        KeyRing readOnly = KeyRing.parse(List.of(EncryptionKey.readOnlyText(OLD)), "test");

        assertThat(new LaneMarks(readOnly, true).create("pr-42")).isEmpty();
        assertThat(readOnly.first().signLane("pr-42"))
                .isNotEqualTo(marks(false, OLD).keys().first().signLane("pr-42"));
    }

    private static LaneMarks marks(boolean isLoopback, String... keys) {
        return new LaneMarks(KeyRing.parse(List.of(keys), "test"), isLoopback);
    }
}
