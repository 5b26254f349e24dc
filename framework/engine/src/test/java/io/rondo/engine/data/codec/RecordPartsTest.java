package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.codec.Descending;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecordPartsTest {
    private record Inner(String text, @Descending Integer rank) {}

    private record All(
            long id,
            @Descending long down,
            int count,
            double real,
            float single,
            boolean flag,
            char letter,
            Long boxed,
            @Descending String text,
            Inner inner,
            List<String> words,
            Instant time) {}

    private static All random(Random random) {
        String text = random.nextInt(5) == 0 ? null : "\0é".repeat(random.nextInt(3));
        return new All(
                random.nextLong(),
                random.nextLong(),
                random.nextInt(),
                random.nextBoolean() ? Double.NaN : random.nextGaussian(),
                random.nextFloat(),
                random.nextBoolean(),
                (char) random.nextInt(),
                random.nextBoolean() ? null : random.nextLong(),
                text,
                random.nextInt(5) == 0 ? null : new Inner(text, random.nextBoolean() ? null : random.nextInt(3)),
                Collections.nCopies(random.nextInt(3), "word"),
                Instant.ofEpochMilli(random.nextInt()));
    }

    @Test
    void generatedCodeGivesTheBytesOfAFreshCodec() {
        Random random = new Random(1);
        for (Supplier<Codec<All>> codecs :
                List.<Supplier<Codec<All>>>of(() -> Codecs.key(All.class), () -> Codecs.value(All.class))) {
            Codec<All> used = codecs.get();
            for (int i = 0; i < 10_000; i++) {
                All record = random(random);
                byte[] bytes = used.encode(record);
                assertEquals(record, used.decode(bytes));
                if (i % 50 == 0) {
                    assertArrayEquals(codecs.get().encode(record), bytes);
                }
            }
        }
    }
}
