package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LaneHeadersTest {

    private static final String OLD = "kW6m0PNm3WbmYc1nYg9hLr0lQyJm7S2cXo5vT8aUeZk=";
    private static final String NEW = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    private static final List<String> SERVICES = List.of("Stock", "orders");

    private final LaneHeader laneHeader =
            laneHeaders(false, OLD).create("pr-42", SERVICES).orElseThrow();

    @Test
    void aLaneHeaderNamesItsLaneAndItsServicesButPrintsNoSignature() {
        assertThat(laneHeader.header()).matches("pr-42:orders\\+stock:[\\w-]{43}");
        assertThat(laneHeader.lane()).isEqualTo("pr-42");
        assertThat(Stream.of("ORDERS", "stock", "shop", "").filter(laneHeader::names))
                .containsExactly("ORDERS", "stock");
        assertThat(laneHeader.toString()).doesNotContain(laneHeader.header().substring(20));
    }

    @Test
    void aLaneHeaderIsValidForAsLongAsItsKeyIsAccepted() {
        assertThat(laneHeaders(false, OLD, NEW).verify(laneHeader.header())).contains(laneHeader);
        assertThat(laneHeaders(false, NEW, OLD).verify(laneHeader.header())).contains(laneHeader);
        assertThat(laneHeaders(false, NEW).verify(laneHeader.header())).isEmpty();
    }

    @Test
    void noChangedOrShortenedLaneHeaderIsValid() {
        LaneHeaders laneHeaders = laneHeaders(true, OLD);
        String header = laneHeader.header();
        for (int i = 0; i < header.length(); i++) {
            assertThat(laneHeaders.verify(header.substring(0, i))).isEmpty();
            assertThat(laneHeaders.verify(header.substring(0, i) + header.substring(i + 1)))
                    .isEmpty();
            for (char other = 0; other < 300; other++) {
                String changed = header.substring(0, i) + other + header.substring(i + 1);
                assertThat(laneHeaders.verify(changed).isPresent()).isEqualTo(changed.equals(header));
            }
        }
        assertThat(laneHeaders.verify(header.replace("+stock", ""))).isEmpty();
    }

    @Test
    void onlyANodeOnLoopbackWithoutAKeyAcceptsAnUnsignedLaneHeader() {
        assertThat(laneHeaders(true).create("pr-42", SERVICES).map(LaneHeader::header))
                .contains("pr-42:orders+stock");
        for (String unsigned : List.of("pr-42", "pr-42:stock+orders")) {
            assertThat(laneHeaders(true).verify(unsigned).map(LaneHeader::lane)).contains("pr-42");
            assertThat(laneHeaders(false).verify(unsigned)).isEmpty();
            assertThat(laneHeaders(true, "plain", OLD).verify(unsigned)).isEmpty();
        }
        for (String malformed : List.of("", "PR 42", "pr-42:a,b", "pr-42:a+", laneHeader.header())) {
            assertThat(laneHeaders(true).verify(malformed)).isEmpty();
        }
        assertThat(laneHeaders(false).create("pr-42", SERVICES)).isEmpty();
    }

    @Test
    void theReadOnlyKeyCreatesNoLaneHeader() {
        KeyRing readOnly = KeyRing.parse(List.of(EncryptionKey.readOnlyText(OLD)), "test");

        assertThat(new LaneHeaders(readOnly, true).create("pr-42", SERVICES)).isEmpty();
        assertThat(readOnly.first().signLaneHeader("pr-42:orders"))
                .isNotEqualTo(laneHeaders(false, OLD).keys().first().signLaneHeader("pr-42:orders"));
    }

    private static LaneHeaders laneHeaders(boolean isLoopback, String... keys) {
        return new LaneHeaders(KeyRing.parse(List.of(keys), "test"), isLoopback);
    }
}
