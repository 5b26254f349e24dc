package io.rondo.formats.parquet.write;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RunsAndBitsTest {
    @Test
    void valuesOfEachWidthArePackedFromTheLowestBit() {
        Random random = new Random(1);
        for (int width = 1; width < Integer.SIZE; width++) {
            for (int count = 0; count < 42; count++) {
                int[] values = random.longs(3 + count, 0, 1L << width)
                        .mapToInt(value -> (int) value)
                        .toArray();
                byte[] expected = new byte[(count + 7) / 8 * width];
                for (int bit = 0; bit < count * width; bit++) {
                    expected[bit / 8] |= (byte) ((values[3 + bit / width] >> bit % width & 1) << bit % 8);
                }
                ByteOutput out = new ByteOutput(0);
                RunsAndBits.pack(values, 3, values.length, width, out);
                assertArrayEquals(expected, Arrays.copyOf(out.bytes, out.position), count + " of " + width + " bits");
            }
        }
    }
}
