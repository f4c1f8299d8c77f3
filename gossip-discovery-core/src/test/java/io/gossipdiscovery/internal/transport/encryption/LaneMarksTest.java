package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class LaneMarksTest {

    private static final String OLD = "kW6m0PNm3WbmYc1nYg9hLr0lQyJm7S2cXo5vT8aUeZk=";
    private static final String NEW = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    private static final List<String> SERVICES = List.of("Stock", "orders");

    private final LaneMark mark = marks(false, OLD).create("pr-42", SERVICES).orElseThrow();

    @Test
    void aMarkNamesItsLaneAndItsServicesButPrintsNoSignature() {
        assertThat(mark.header()).matches("pr-42:orders\\+stock:[\\w-]{43}");
        assertThat(mark.lane()).isEqualTo("pr-42");
        assertThat(Stream.of("ORDERS", "stock", "shop", "").filter(mark::names))
                .containsExactly("ORDERS", "stock");
        assertThat(mark.toString()).doesNotContain(mark.header().substring(20));
    }

    @Test
    void aMarkIsValidForAsLongAsItsKeyIsAccepted() {
        assertThat(marks(false, OLD, NEW).verify(mark.header())).contains(mark);
        assertThat(marks(false, NEW, OLD).verify(mark.header())).contains(mark);
        assertThat(marks(false, NEW).verify(mark.header())).isEmpty();
    }

    @Test
    void noChangedOrShortenedMarkIsValid() {
        LaneMarks marks = marks(true, OLD);
        String header = mark.header();
        for (int i = 0; i < header.length(); i++) {
            assertThat(marks.verify(header.substring(0, i))).isEmpty();
            assertThat(marks.verify(header.substring(0, i) + header.substring(i + 1))).isEmpty();
            for (char other = 0; other < 300; other++) {
                String changed = header.substring(0, i) + other + header.substring(i + 1);
                assertThat(marks.verify(changed).isPresent()).isEqualTo(changed.equals(header));
            }
        }
        assertThat(marks.verify(header.replace("+stock", ""))).isEmpty();
    }

    @Test
    void onlyANodeOnLoopbackWithoutAKeyAcceptsAnUnsignedMark() {
        assertThat(marks(true).create("pr-42", SERVICES).map(LaneMark::header))
                .contains("pr-42:orders+stock");
        for (String unsigned : List.of("pr-42", "pr-42:stock+orders")) {
            assertThat(marks(true).verify(unsigned).map(LaneMark::lane)).contains("pr-42");
            assertThat(marks(false).verify(unsigned)).isEmpty();
            assertThat(marks(true, "plain", OLD).verify(unsigned)).isEmpty();
        }
        for (String malformed : List.of("", "PR 42", "pr-42:a,b", "pr-42:a+", mark.header())) {
            assertThat(marks(true).verify(malformed)).isEmpty();
        }
        assertThat(marks(false).create("pr-42", SERVICES)).isEmpty();
    }

    @Test
    void theReadOnlyKeyCreatesNoMark() {
        KeyRing readOnly = KeyRing.parse(List.of(EncryptionKey.readOnlyText(OLD)), "test");

        assertThat(new LaneMarks(readOnly, true).create("pr-42", SERVICES)).isEmpty();
        assertThat(readOnly.first().signMark("pr-42:orders"))
                .isNotEqualTo(marks(false, OLD).keys().first().signMark("pr-42:orders"));
    }

    private static LaneMarks marks(boolean isLoopback, String... keys) {
        return new LaneMarks(KeyRing.parse(List.of(keys), "test"), isLoopback);
    }
}
