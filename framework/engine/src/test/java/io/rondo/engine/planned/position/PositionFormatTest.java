package io.rondo.engine.planned.position;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.planned.position.ConsumedFiles.Version;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PositionFormatTest {
    /** As a release has written it, so it must never change. */
    private static final String VERSION_1 = """
            rondo-position\t1\tan-id\t2026-01-02T03:04:05Z
            source\ttable t\tid > 7\\u000a
            files\t/in
            directory\tfile:///in/\t0
            file\tsüß\\u0009.csv\t12\t1700000000000000000
            crc32c\t1accf52f
            """;

    private static final Version FILE = new Version(12, "1700000000000000000");

    @Test
    void theFirstVersionStaysReadable() throws Exception {
        Position position = PositionFormat.decode(VERSION_1.getBytes(UTF_8));
        assertEquals("an-id", position.id());
        assertEquals(Map.of("table t", "id > 7\n"), position.sources());
        assertEquals(
                Map.of("file:///in/süß\t.csv", FILE),
                position.files().get("/in").all());
        assertArrayEquals(VERSION_1.getBytes(UTF_8), PositionFormat.encode(position));
    }

    @Test
    void anyTextOfASourceComesBack() throws Exception {
        for (String text : Set.of("", "\\u0041\\", "\t\r\n\0", "\uD83D\uDE00 \uD83D", "crc32c\t00000000\n")) {
            Position position = new Position("id", Instant.EPOCH, Map.of(), Map.of(text, text));
            assertEquals(position, PositionFormat.decode(PositionFormat.encode(position)));
        }
    }

    @Test
    void eachFlippedBitAndEachLostEndIsRefused() {
        byte[] whole = VERSION_1.getBytes(UTF_8);
        for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            byte[] cut = Arrays.copyOf(whole, bit / Byte.SIZE);
            assertThrows(PositionFormat.Unreadable.class, () -> PositionFormat.decode(flipped));
            assertThrows(PositionFormat.Unreadable.class, () -> PositionFormat.decode(cut));
        }
    }

    @Test
    void aLaterVersionIsNamed() {
        byte[] later = VERSION_1.replace("position\t1", "position\t2").getBytes(UTF_8);
        assertTrue(assertThrows(PositionFormat.Unreadable.class, () -> PositionFormat.decode(later))
                .getMessage()
                .contains("later release"));
    }

    @Test
    void filesOutOfSightAreKeptForAWhileAndThoseOfAnEmptyInputForEver() {
        ConsumedFiles consumed = after(new ConsumedFiles(), "/away/a", "/here/gone");
        for (int run = 0; run < 10; run++) {
            consumed = after(consumed);
        }
        for (int run = 0; run < ConsumedFiles.RUNS_OF_GRACE; run++) {
            consumed = after(consumed, "/here/" + run);
            assertEquals(Set.of("/away/a", "/here/" + run), consumed.all().keySet());
        }
        assertEquals(Set.of("/here/last"), after(consumed, "/here/last").all().keySet());
    }

    private static ConsumedFiles after(ConsumedFiles earlier, String... listed) {
        ConsumedFiles next = new ConsumedFiles();
        Arrays.stream(listed).forEach(uri -> next.add(uri, FILE));
        next.keepUnseen(earlier);
        return next;
    }
}
