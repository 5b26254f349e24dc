package io.rondo.spark.task;

import io.rondo.engine.executed.segment.MapOutput;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import scala.Tuple2;

/** Reads a map output as blocks, one at a time, each with the index of its segment. An empty segment has no block. */
final class OutputBlocks implements Iterator<Tuple2<Integer, byte[]>>, Closeable {
    private static final int BLOCK_BYTES = 64 << 10;

    private final int task;
    private final List<MapOutput.Segment> segments;
    private final RandomAccessFile file;
    private int index;
    private long offset;

    OutputBlocks(int task, MapOutput output) throws IOException {
        this.task = task;
        this.segments = output.segments();
        this.file = new RandomAccessFile(output.file().toFile(), "r");
    }

    @Override
    public boolean hasNext() {
        while (index < segments.size() && segments.get(index).isEmpty()) {
            index++;
        }
        return index < segments.size();
    }

    @Override
    public Tuple2<Integer, byte[]> next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        MapOutput.Segment segment = segments.get(index);
        byte[] bytes = new byte[(int) Math.min(BLOCK_BYTES, segment.length() - offset)];
        try {
            file.seek(segment.offset() + offset);
            file.readFully(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var block = new Tuple2<>(index, Block.WIRE.encode(new Block(task, segment.length(), offset, bytes)));
        offset += bytes.length;
        if (offset == segment.length()) {
            index++;
            offset = 0;
        }
        return block;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
