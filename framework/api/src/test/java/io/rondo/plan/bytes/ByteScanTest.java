package io.rondo.plan.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ByteScanTest {
    @Test
    void everyRangeOfShortArraysGivesWhatALoopOverItsBytesGives() {
        Random random = new Random(1);
        byte[] alphabet = {0, 1, '\b', '\t', 'a', 'a', 'a', 'a', 127, (byte) 0x89};
        for (int round = 0; round < 500; round++) {
            byte[] bytes = new byte[round % 27];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = alphabet[random.nextInt(alphabet.length)];
            }
            for (int from = 0; from <= bytes.length; from++) {
                for (int to = from; to <= bytes.length; to++) {
                    check(bytes, from, to);
                }
            }
        }
    }

    private static void check(byte[] bytes, int from, int to) {
        assertEquals(IntStream.range(from, to).allMatch(i -> bytes[i] >= 0), ByteScan.isAscii(bytes, from, to));
        assertEquals(
                IntStream.range(from, to)
                        .filter(i -> bytes[i] == '\t')
                        .findFirst()
                        .orElse(-1),
                ByteScan.indexOf('\t', bytes, from, to));
        assertEquals(
                Arrays.equals(bytes, 0, to - from, bytes, from, to), ByteScan.equal(bytes, 0, bytes, from, to - from));
        assertTrue(ByteScan.equal(Arrays.copyOfRange(bytes, from, to), 0, bytes, from, to - from));
    }
}
