package io.rondo.plan.bytes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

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
}
