package io.rondo.plan.bytes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Utf8Test {
    @Test
    void bytesHaveTheHashCodeOfTheirString() {
        Random random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) (round % 5 == 0 ? 127 : random.nextInt(random.nextInt(30) == 0 ? 256 : 128));
            }
            int offset = random.nextInt(bytes.length / 4 + 1);
            int length = random.nextInt(bytes.length - offset + 1);
            assertEquals(Utf8.decode(bytes, offset, length).hashCode(), Utf8.hashCode(bytes, offset, length));
        }
    }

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

    @Test
    void sequencesAreValidWhereTheJdkSaysSoAndAllComeBackWhole() {
        byte[] edges = HexFormat.of().parseHex("41808f909fa0bfc1c2dfe0edeff0f4f8");
        for (int choice = 0; choice < 1 << 16; choice++) {
            byte[] bytes = {edges[choice & 15], edges[choice >> 4 & 15], edges[choice >> 8 & 15], edges[choice >> 12]};
            for (int length = 3; length <= bytes.length; length++) {
                String ofJdk = new String(bytes, 0, length, StandardCharsets.UTF_8);
                String text = Utf8.decode(bytes, 0, length);
                boolean valid = ofJdk.indexOf(0xFFFD) < 0;
                assertEquals(List.of(valid, valid), List.of(Utf8.isValid(bytes, 0, length), text.equals(ofJdk)));
                ByteOutput out = new ByteOutput(4);
                Utf8.encode(text, out);
                assertArrayEquals(Arrays.copyOf(bytes, length), Arrays.copyOf(out.bytes, out.position));
            }
        }
    }

    private static byte[] encoded(String text) {
        ByteOutput out = new ByteOutput(4);
        Utf8.encode(text, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    @Test
    void halvesOfSurrogatePairsComeBack() {
        List<String> pieces = List.of("", "a", "é", "😀", "\uD83D", "\uDE00", "\uDC80", "\uDBFF", "\uDC00");
        for (int choice = 0; choice < 9 * 9 * 9; choice++) {
            String text = pieces.get(choice % 9) + pieces.get(choice / 9 % 9) + pieces.get(choice / 81);
            assertEquals(text, Utf8.decode(encoded(text), 0, encoded(text).length));
        }
    }

    @Test
    void bytesThatLookLikeSurrogatesComeBack() {
        List<String> pieces = List.of("", "41", "80", "ed", "eda0", "eda0bd", "edb880", "edb280", "f09f9880");
        for (int choice = 0; choice < 9 * 9 * 9 * 9; choice++) {
            byte[] bytes = HexFormat.of()
                    .parseHex(pieces.get(choice % 9)
                            + pieces.get(choice / 9 % 9)
                            + pieces.get(choice / 81 % 9)
                            + pieces.get(choice / 729));
            assertArrayEquals(bytes, encoded(Utf8.decode(bytes, 0, bytes.length)));
        }
    }
}
