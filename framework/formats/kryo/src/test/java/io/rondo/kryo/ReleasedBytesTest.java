package io.rondo.kryo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rondo.engine.data.codec.Codecs;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The constants are what 0.6.0 writes. Never change them, nor the classes below, whose names and fields they hold. */
@SuppressWarnings("serial")
class ReleasedBytesTest {
    private static final String USUAL =
            "AQHpDwoaAuFFdXJvcGUvQmVybGnuDQFFdXJvcGUvQmVybGnuwJaw76EzAQIE////////////ABUBAgEEAQBqYXZh"
                    + "LnV0aWwuSW1tdXRhYmxlQ29sbGVjdGlvbnMkTGlzdDGyAYIDAWhv9AF0ZeEKAAAAAAAA4D8BeuiBgRABAgMBgmED"
                    + "AYJiDgHoBxcBAgwBAgEAAAA=";
    private static final String AWKWARD =
            "AQHpDwoaAuFFdXJvcGUvQmVybGnuDQFFdXJvcGUvQmVybGnuwJaw76EzAQIE////////////AQIDAYJhAg4VAQIB"
                    + "BAEAamF2YS51dGlsLkltbXV0YWJsZUNvbGxlY3Rpb25zJExpc3QxsgGCAwFob/QBdGXhCgAAAAAAAOA/AXrogYEQ"
                    + "AQIDBgMBgmIOAegHFwECBgECAQAAAA==";

    record Line(String name, int amount, Object note, List<String> marks) {}

    static final class Counts extends HashMap<String, Integer> {
        int total;

        @Override
        public Integer put(String word, Integer count) {
            total += count;
            return super.put(word, count);
        }
    }

    static final class Order {
        ZonedDateTime at;
        GregorianCalendar calendar;
        Timestamp stamp;
        Locale locale;
        Properties settings = new Properties();
        Map<String, Long> sums = new LinkedHashMap<>(Map.of("a", 1L));
        List<Line> lines = new ArrayList<>(List.of(new Line("tea", 2, 0.5, List.of("hot"))));
        Counts counts;

        List<Object> all() {
            return List.of(at, calendar, stamp, locale, settings, sums, lines, String.valueOf(counts));
        }
    }

    static Order usual() {
        Order order = new Order();
        order.at = Instant.parse("2025-10-26T00:30:00Z").atZone(ZoneId.of("Europe/Berlin"));
        order.calendar = GregorianCalendar.from(order.at);
        order.stamp = Timestamp.from(Instant.ofEpochSecond(1, 1));
        order.locale = Locale.CHINESE;
        order.settings.setProperty("a", "b");
        return order;
    }

    static Order awkward() {
        Order order = usual();
        order.at = order.at.plusHours(1);
        order.locale = Locale.forLanguageTag("zh-Hant");
        order.counts = new Counts();
        order.counts.put("a", 7);
        return order;
    }

    private static Order decode(String bytes) {
        return Codecs.value(Order.class).decode(Base64.getDecoder().decode(bytes));
    }

    private static String encode(Order order) {
        return Base64.getEncoder().encodeToString(Codecs.value(Order.class).encode(order));
    }

    @Test
    void storedValuesOpenAsInTheirRelease() {
        assertEquals(usual().all(), decode(USUAL).all());

        Order expected = usual();
        expected.counts = awkward().counts;
        assertEquals(expected.all(), decode(AWKWARD).all());
        assertEquals(7, decode(AWKWARD).counts.total);
    }

    @Test
    void onlyAValueThatKryoWouldChangeGetsOtherBytes() {
        assertEquals(USUAL, encode(usual()));
        assertNotEquals(AWKWARD, encode(awkward()));
        assertEquals(awkward().all(), decode(encode(awkward())).all());
    }
}
