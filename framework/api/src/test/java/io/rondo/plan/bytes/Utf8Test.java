package io.rondo.plan.bytes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class Utf8Test {
    @Test
    void aLongTextIsEncodedLikeItsShortPieces() {
        List<String> pieces = List.of("plain", "?", "é", "語", "😀", "\uDC80", "\uD800.", "\uFFFD");
        for (String first : pieces) {
            for (String second : pieces) {
                ByteOutput whole = new ByteOutput(0);
                ByteOutput parts = new ByteOutput(0);
                Utf8.encode((first + second).repeat(20), whole);
                for (int i = 0; i < 20; i++) {
                    Utf8.encode(first + second, parts);
                }
                assertArrayEquals(
                        Arrays.copyOf(parts.bytes, parts.position), Arrays.copyOf(whole.bytes, whole.position));
            }
        }
    }

    @Test
    void oneCharacterBeyondAsciiIsEncodedWhereverItIsInALongText() {
        for (String odd : List.of("\u00e9", "\u0141", "\u4e2d")) { // the low bytes of the last two are ASCII
            for (int at = 0; at <= 40; at++) {
                String text = "a".repeat(at) + odd + "b".repeat(40 - at);
                ByteOutput out = new ByteOutput(1);
                out.writeByte('>');
                Utf8.encode(text, out);
                assertEquals(">" + text, new String(out.bytes, 0, out.position, StandardCharsets.UTF_8));
            }
        }
    }
}
