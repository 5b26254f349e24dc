package io.rondo.formats.parquet.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;

/** What the writer says of NaN and of long values. */
class ChunkStatisticsTest {
    record Numbers(Double odd, float plain, long whole) {}

    record Texts(String text) {}

    private static InputStream from(byte[] file, long offset) {
        return new ByteArrayInputStream(file, (int) offset, file.length);
    }

    @Test
    void floatsHaveACountOfNaNsEvenIfItIsZero() throws IOException {
        List<Numbers> rows =
                List.of(new Numbers(Double.NaN, 1, 1), new Numbers(null, 2, 2), new Numbers(Double.NaN, 3, 3));
        byte[] file = MemoryFile.of(Parquet.rows("out"), Numbers.class, rows).bytes;
        int footer = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        List<ColumnChunk> chunks = Util.readFileMetaData(from(file, file.length - 8L - footer))
                .getRow_groups()
                .get(0)
                .getColumns();
        assertEquals(
                List.of(2L, 0L, -1L),
                chunks.stream()
                        .map(chunk -> chunk.getMeta_data().getStatistics())
                        .map(found -> found.isSetNan_count() ? found.getNan_count() : -1)
                        .toList());
        assertEquals(
                List.of(0L),
                Util.readColumnIndex(from(file, chunks.get(1).getColumn_index_offset()))
                        .getNan_counts());
        assertFalse(Util.readColumnIndex(from(file, chunks.get(2).getColumn_index_offset()))
                .isSetNan_counts());
    }

    @Test
    void theBoundsOfALongValueEncloseIt() {
        byte[] highest = new byte[20_000];
        Arrays.fill(highest, (byte) 0xFF);
        for (byte[] value : List.of(highest, "x語".repeat(5000).getBytes(StandardCharsets.UTF_8))) {
            assertTrue(Arrays.compareUnsigned(ChunkStatistics.bound(value, 0, value.length, false), value) < 0);
            assertTrue(Arrays.compareUnsigned(ChunkStatistics.bound(value, 0, value.length, true), value) >= 0);
        }
    }

    @Test
    void aValueLongerThanAnyPageComesBack() throws IOException {
        List<Texts> rows = List.of(new Texts("a"), new Texts("x".repeat(9 << 20)), new Texts("c"));
        assertEquals(rows, MemoryFile.of(Parquet.rows("out"), Texts.class, rows).rows(Parquet.rows("in", Texts.class)));
    }
}
