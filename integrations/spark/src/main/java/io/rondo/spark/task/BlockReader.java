package io.rondo.spark.task;

import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.FileSegmentStream;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.shared.StageRunner;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Puts segments together from the blocks of Spark's shuffle: in memory as far as the attempt has some, and else in one
 * scratch file. The merge verifies their checksums.
 */
final class BlockReader implements ShuffleReader {
    private static final int MAX_IN_MEMORY = 64 << 20;

    private final StageRunner.Inputs inputs;
    private final Map<Integer, byte[]> choices;
    private final Path path;
    private final WorkerMemory.Share memory;
    private RandomAccessFile file;
    private long fileLength;

    /** @param directory the attempt's own */
    BlockReader(StageRunner.Inputs inputs, Map<Integer, byte[]> choices, Path directory, WorkerMemory.Share memory) {
        this.inputs = inputs;
        this.choices = choices;
        this.path = directory.resolve("fetched");
        this.memory = memory;
    }

    private interface Segment extends SegmentSource {
        void put(Block block) throws IOException;
    }

    private record InMemory(byte[] bytes) implements Segment {
        @Override
        public void put(Block block) {
            System.arraycopy(block.bytes(), 0, bytes, (int) block.offset(), block.bytes().length);
        }

        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public InputStream open() {
            return new ByteArrayInputStream(bytes);
        }
    }

    private record InFile(Path path, RandomAccessFile file, long start, long length) implements Segment {
        @Override
        public void put(Block block) throws IOException {
            file.seek(start + block.offset());
            file.write(block.bytes());
        }

        @Override
        public InputStream open() throws IOException {
            return new FileSegmentStream(path, start, length);
        }
    }

    @Override
    public List<SegmentSource> fetch(Wanted wanted, Consumer<Report> reports, IntConsumer progress) throws IOException {
        var blocks = inputs.blocks(wanted.stage(), wanted.segment());
        if (blocks.isEmpty()) {
            return List.of();
        }
        Map<Integer, Segment> segments = new TreeMap<>();
        while (blocks.get().hasNext()) {
            Block block = Block.WIRE.decode(blocks.get().next()._2());
            if (!segments.containsKey(block.task())) {
                segments.put(block.task(), allocate(block.segmentLength()));
            }
            segments.get(block.task()).put(block);
            progress.accept(segments.size());
        }
        if (segments.size() != wanted.tasks()) {
            throw new IOException("Spark's shuffle has " + segments.size() + " of " + wanted.tasks() + " segments");
        }
        return List.copyOf(segments.values());
    }

    private Segment allocate(long length) throws IOException {
        if (length <= MAX_IN_MEMORY && memory.acquire(length)) {
            return new InMemory(new byte[(int) length]);
        }
        if (file == null) {
            Files.createDirectories(path.getParent());
            file = new RandomAccessFile(path.toFile(), "rw");
        }
        fileLength += length;
        return new InFile(path, file, fileLength - length, length);
    }

    @Override
    public byte[] choice(String job, int stage) {
        return choices.get(stage);
    }

    /** Spark notices by itself that a fetch has failed, and computes again what is lost. */
    @Override
    public int reportDamagedOutputs(AttemptId reader, Consumer<Report> reports) {
        return 0;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            Files.delete(path);
        }
    }
}
