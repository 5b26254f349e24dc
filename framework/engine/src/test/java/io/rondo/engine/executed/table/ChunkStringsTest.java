package io.rondo.engine.executed.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkStringsTest {
    private final Schema schema = new Schema(List.of(Shape.NOTHING, Shape.of(String.class)));
    private final Delimited<Object> codec = schema.codec(0);
    private final Random random = new Random(1);

    /** "Aa" and "BB" have one hash code. Some are too long to be kept, and some have three bytes for a character. */
    private static String text(int number) {
        return switch (number % 7) {
            case 0 -> number == 0 ? null : "Aa" + number;
            case 1 -> number == 1 ? "" : "BB" + (number - 1);
            case 2 -> "€".repeat(30 + number % 5);
            case 3 -> "\0\udc80" + number;
            default -> "x".repeat(number % 35) + number;
        };
    }

    /** The format of feature level 7, without anything that outlives a chunk. Returns the weight. */
    private long writePlainly(Object[] texts, ByteOutput out) {
        String[] slots = new String[64];
        long weight = 0;
        for (int i = 0, repeated = 0; i < texts.length; i++) {
            String text = (String) texts[i];
            boolean kept = text != null && text.length() <= 32 && (i < 64 || repeated >= 4);
            int slot = kept ? (int) KeyHashes.mix(text.hashCode()) & 63 : 0;
            if (kept && text.equals(slots[slot])) {
                out.writeByte(slot);
                repeated++;
            } else {
                out.writeByte(kept ? 64 + slot : 128);
                codec.write(text, out);
                slots[slot] = kept ? text : slots[slot];
                weight += Schema.weigh(text);
            }
        }
        return weight;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20, 300, 700, 50_000})
    void earlierChunksDoNotShowInTheBytes(int values) {
        ChunkStrings writer = new ChunkStrings(codec);
        ChunkStrings reader = new ChunkStrings(codec);
        for (int chunk = 0; chunk < 200; chunk++) {
            Object[] texts = new Object[random.nextInt(Column.BATCH_ROWS + 1)];
            Arrays.setAll(texts, row -> text(random.nextInt(values)));
            ByteOutput expected = new ByteOutput(0);
            ByteOutput actual = new ByteOutput(0);
            assertEquals(writePlainly(texts, expected), writer.write(texts, Column.ALL_ROWS, 0, texts.length, actual));
            byte[] bytes = Arrays.copyOf(actual.bytes, actual.position);
            assertArrayEquals(Arrays.copyOf(expected.bytes, expected.position), bytes);
            Object[] read = new Object[texts.length];
            reader.read(new ByteInput().reset(bytes, 0, bytes.length), read, 0, read.length);
            assertArrayEquals(texts, read);
        }
    }

    @Test
    void theRowsOfSeveralChunksShareAString() {
        ByteOutput out = new ByteOutput(0);
        writePlainly(new Object[] {"shared"}, out);
        ChunkStrings reader = new ChunkStrings(codec);
        Object[] read = new Object[2];
        reader.read(new ByteInput().reset(out.bytes, 0, out.position), read, 0, 1);
        reader.read(new ByteInput().reset(out.bytes, 0, out.position), read, 1, 1);
        assertSame(read[0], read[1]);
    }

    @Test
    void aCodeIsOnlyAHintWhenTextsArePacked() {
        Chunks chunks = new Chunks(schema);
        String[] dictionary = new String[3000];
        Arrays.setAll(dictionary, ChunkStringsTest::text);
        for (int round = 0; round < 50; round++) {
            Column given = Column.ofObjects(Column.BATCH_ROWS);
            long[] numbers =
                    random.longs(Column.BATCH_ROWS, 0, dictionary.length).toArray();
            int shift = round / 10;
            Arrays.setAll(given.objects, row -> dictionary[(int) (numbers[row] + shift) % dictionary.length]);
            given.codes = round % 7 == 6 ? null : numbers;
            Column[] batch = {given};
            chunks.packTexts(batch, Column.ALL_ROWS, Column.BATCH_ROWS);
            assertEquals(Compact.TEXT, batch[0].compact);
            assertArrayEquals(given.objects, batch[0].asObjects(Column.ALL_ROWS, Column.BATCH_ROWS).objects);
        }
    }

    private ByteView chunkOf(String text) {
        Column column = Column.ofObjects(1);
        column.objects[0] = text;
        return new Chunks(schema).encode(new Column[] {column}, Column.ALL_ROWS, 0, 1);
    }

    @Test
    void aBufferLeavesTheChunkAloneWhoseTextsItHasBorrowed() {
        ByteView first = chunkOf("first");
        byte[] before = first.bytes.clone();
        Chunks chunks = new Chunks(schema);
        ColumnBuffer buffer = new ColumnBuffer(1, 0);
        chunks.decodeAlone(first, buffer);
        assertSame(first.bytes, buffer.columns()[0].packed.bytes);
        assertEquals("first", Compact.getString(buffer.columns()[0], 0));

        buffer.clear();
        chunks.decode(chunkOf("second"), buffer);
        chunks.decode(chunkOf("third"), buffer);
        assertEquals("second", Compact.getString(buffer.columns()[0], 0));
        assertEquals("third", Compact.getString(buffer.columns()[0], 1));
        assertArrayEquals(before, first.bytes);
    }
}
