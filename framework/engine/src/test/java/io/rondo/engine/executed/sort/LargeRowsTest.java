package io.rondo.engine.executed.sort;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.PartitionRecords;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.FlatRows;
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each open run of a merge holds a row, so large rows allow few runs. */
class LargeRowsTest {
    private static final int ROW = 2 << 20;

    private final ShuffleShape<String, String> shape = new ShuffleShape<>(
            Codecs.key(String.class), Codecs.value(String.class), Optional.empty(), Optional.empty(), List.of(), 1);
    private final FlatRows flat = FlatRows.ofEncodings(null);
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger mostOpen = new AtomicInteger();

    /** The large row is not in the first chunk. */
    private SegmentSource segment(int number) throws IOException {
        PagedBytes bytes = TestSegments.memory();
        SegmentWriter writer = new SegmentWriter(bytes);
        RowSender<String, String> sender = new RowSender<>(shape, flat, writer::write);
        sender.emit("a", "" + number);
        sender.flush();
        sender.emit("b", ("" + number).repeat(ROW));
        sender.flush();
        SegmentSource source = writer.end().source();
        bytes.seal();
        return new SegmentSource.Opened(source.length(), () -> {
            mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
            return new FilterInputStream(source.open()) {
                @Override
                public void close() throws IOException {
                    open.decrementAndGet();
                    super.close();
                }
            };
        });
    }

    @Test
    void aMergeOpensOnlyTheRunsWhoseRowsFit(@TempDir Path scratch) throws IOException {
        List<SegmentSource> segments = new ArrayList<>();
        for (int number = 0; number < 7; number++) {
            segments.add(segment(number));
        }
        StringBuilder seen = new StringBuilder();
        try (Partition partition = new Partition(
                segments,
                Partition.Order.MERGE_FOLDED,
                flat,
                shape.keys(),
                TestSegments.settings(13 * ROW / 2, scratch))) {
            for (var rows = new PartitionRecords<>(partition, shape, false); rows.next(); ) {
                seen.append(rows.key()).append(((String) rows.value()).charAt(0));
            }
        }
        assertEquals("a0a1a2a3a4a5a6b0b1b2b3b4b5b6", seen.toString());
        assertEquals(3, mostOpen.get());
        assertEquals(0, TestSegments.files(scratch));
    }
}
