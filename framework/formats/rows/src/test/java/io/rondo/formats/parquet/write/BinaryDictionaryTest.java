package io.rondo.formats.parquet.write;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BinaryDictionaryTest {
    /** The texts differ in single bits and in trailing zeros, and the span of a null may point anywhere. */
    @Test
    void aSearchForManyTextsFindsWhatASingleOneDoesOrNothing() {
        Random random = new Random(1);
        Column texts = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
        byte[] bytes = texts.packed.bytes;
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (random.nextInt(8) / 7);
        }
        BinaryDictionary dictionary = new BinaryDictionary();
        for (int row = 0; row < Column.BATCH_ROWS; row++) {
            int start = random.nextInt(bytes.length);
            texts.numbers[row] = Column.span(start, Math.min(bytes.length, start + random.nextInt(20)));
            if (row % 2 == 0) {
                ChunkWriter.beginSized(dictionary.entries);
                dictionary.entries.write(bytes, start, texts.length(row));
                dictionary.idOfLast();
            }
        }
        texts.numbers[0] = -1;
        texts.numbers[1] = Column.span(Integer.MAX_VALUE - 2, Integer.MAX_VALUE);

        int[] ids = new int[Column.BATCH_ROWS];
        dictionary.findAll(texts, Column.ALL_ROWS, 0, ids.length, ids, new long[2 * ids.length]);

        int found = 0;
        for (int row = 0; row < ids.length; row++) {
            assertTrue(ids[row] == -1 || ids[row] == dictionary.find(bytes, texts.start(row), texts.length(row)));
            found += ids[row] >= 0 ? 1 : 0;
        }
        assertTrue(found > ids.length / 4);
    }
}
