package io.gossipdiscovery.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** Runs with Jackson 3, and in the starter for Spring Boot 3 with Jackson 2. Both must agree. */
class EventJsonTest {
    private static final ZonedDateTime TIME = ZonedDateTime.parse("2030-01-02T03:04:05.123456789+01:00[Europe/Paris]");

    private final JsonMapper json = EventJson.builder().build();

    static Stream<Arguments> values() {
        return Stream.of(
                arguments(TIME, "'2030-01-02T03:04:05.123456789+01:00[Europe/Paris]'"),
                arguments(TIME.toOffsetDateTime(), "'2030-01-02T03:04:05.123456789+01:00'"),
                arguments(TIME.toInstant(), "'2030-01-02T02:04:05.123456789Z'"),
                arguments(TIME.toLocalDateTime(), "'2030-01-02T03:04:05.123456789'"),
                arguments(TIME.toLocalDate(), "'2030-01-02'"),
                arguments(LocalTime.NOON, "'12:00:00'"),
                arguments(Duration.ofMillis(1500), "'PT1.5S'"),
                arguments(Period.ofDays(3), "'P3D'"),
                arguments(Year.of(2030), "2030"),
                arguments(YearMonth.of(2030, 1), "'2030-01'"),
                arguments(MonthDay.of(1, 2), "'--01-02'"),
                arguments(Month.JANUARY, "1"),
                arguments(Month.DECEMBER, "12"),
                arguments(DayOfWeek.MONDAY, "'MONDAY'"),
                arguments(new Date(1), "'1970-01-01T00:00:00.001Z'"),
                arguments(new java.sql.Timestamp(1), "'1970-01-01T00:00:00.001Z'"),
                arguments(new BigDecimal("1.50"), "1.50"),
                arguments(new byte[] {1, 2}, "'AQI='"),
                arguments(new UUID(0, 1), "'00000000-0000-0000-0000-000000000001'"),
                arguments(URI.create("lb://shop/a"), "'lb://shop/a'"),
                arguments(Locale.forLanguageTag("zh-Hant-TW"), "'zh-Hant-TW'"),
                arguments(Size.LARGE, "'L'"),
                arguments(
                        new Keys(Map.of(Size.LARGE, 1), Map.of(Month.MAY, 2), Map.of(TIME.toLocalDate(), 3)),
                        "{'sizes':{'L':1},'months':{'MAY':2},'days':{'2030-01-02':3}}"),
                arguments(new Order("a", 1, Optional.of("b")), "{'id':'a','count':1,'note':'b'}"),
                arguments(new Order(null, 0, Optional.empty()), "{'id':null,'count':0,'note':null}"),
                arguments(new Empty(), "{}"),
                arguments(new WithConstructor("a", 1), "{'id':'a','count':1}"),
                arguments(new WithFinalField("a"), "{'id':'a'}"),
                arguments(new Bean().with("a", 1), "{'URL':'a','xPosition':1}"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void bothVersionsWriteAndReadTheSameJson(Object value, String text) throws Exception {
        String expected = text.replace('\'', '"');

        // Jackson 2 writes the zone of a Date as +00:00. Both read both forms, see the next test.
        String written = json.writeValueAsString(value).replace("+00:00", "Z");

        assertThat((Object) json.readTree(written)).isEqualTo(json.readTree(expected));
        assertThat((Object) json.readValue(expected, value.getClass()))
                .usingRecursiveComparison()
                .isEqualTo(value);
    }

    @Test
    void aDateMayHaveAnOffset() throws Exception {
        assertThat(json.readValue("\"1970-01-01T00:00:00.001+00:00\"", Date.class))
                .hasTime(1);
    }

    @Test
    void aSenderMayHaveMoreOrFewerFields() throws Exception {
        assertThat(json.readValue("{\"id\": \"a\", \"color\": 1}", Order.class))
                .isEqualTo(new Order("a", 0, Optional.empty()));
    }

    @Test
    void textAfterTheValueIsRefused() {
        assertThatException().isThrownBy(() -> json.readValue("{} {}", Order.class));
    }

    record Order(String id, int count, Optional<String> note) {}

    record Keys(Map<Size, Integer> sizes, Map<Month, Integer> months, Map<LocalDate, Integer> days) {}

    enum Size {
        LARGE;

        @Override
        public String toString() {
            return "L";
        }
    }

    static final class Empty {}

    static final class WithConstructor {
        public final String id;
        public final int count;

        public WithConstructor(String id, int count) {
            this.id = id;
            this.count = count;
        }
    }

    static final class WithFinalField {
        private final String id;

        private WithFinalField() {
            this(null);
        }

        private WithFinalField(String id) {
            this.id = id;
        }

        public String getId() {
            return id;
        }
    }

    /** Jackson 2 and 3 have different defaults for the names of these properties. */
    static final class Bean {
        private String url;
        private int xPosition;

        Bean with(String url, int xPosition) {
            this.url = url;
            this.xPosition = xPosition;
            return this;
        }

        public String getURL() {
            return url;
        }

        public void setURL(String url) {
            this.url = url;
        }

        public int getXPosition() {
            return xPosition;
        }

        public void setXPosition(int xPosition) {
            this.xPosition = xPosition;
        }
    }
}
