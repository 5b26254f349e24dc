package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

/** Cases that files of apache/parquet-testing have shown. */
class OddFilesTest {
    private static final ColumnDescriptor TIMES = MessageTypeParser.parseMessageType(
                    "message m { repeated int96 times; }")
            .getColumns()
            .get(0);

    @Test
    void aColumnThatBeginsWithinAListIsRefused() {
        byte[] levelOne = {2, 0, 0, 0, 2, 1};
        var page = new DataPageV1(
                BytesInput.from(levelOne), 1, levelOne.length, null, Encoding.RLE, Encoding.RLE, Encoding.PLAIN);
        assertThrows(BadValue.class, () -> ChunkPages.requireStartOfRow(page, TIMES));
    }

    @Test
    @SuppressWarnings("deprecation")
    void theOldestLevelsHaveTheirHighestBitFirst() throws IOException {
        record Only(Integer x) {}
        byte[] page = {(byte) 0b1010_0000, 7, 0, 0, 0, 9, 0, 0, 0};
        byte[] file = RandomFile.ofPage(
                MessageTypeParser.parseMessageType("message m { optional int32 x; }"), 4, Encoding.BIT_PACKED, page);
        assertEquals(
                List.of(new Only(7), new Only(null), new Only(9), new Only(null)),
                new MemoryFile("old", file).rows(Parquet.rows("in", Only.class)));
    }

    @Test
    void aTimestampThatOverflowedInSparkComesBack() {
        Instant time = Instant.parse("+290000-12-30T23:00:00Z");
        long day = 86_400_000_000L;
        long julianMicros = StoredValues.micros(time) + 2_440_588 * day;
        ByteBuffer stored = ByteBuffer.allocate(12).order(ByteOrder.LITTLE_ENDIAN);
        stored.putLong(julianMicros % day * 1000).putInt((int) (julianMicros / day));
        assertEquals(time, LogicalValues.int96(stored.flip()));
    }
}
