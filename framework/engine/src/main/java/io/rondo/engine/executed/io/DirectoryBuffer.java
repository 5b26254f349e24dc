package io.rondo.engine.executed.io;

import io.rondo.engine.executed.resources.ConnectorMemory;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.recorded.graph.StepTypes;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Holds a task's records by directory, so that their files can be written one after the other: an open Parquet or
 * compressed file takes megabytes. When the buffer is full, each directory's records go to a temporary file as one
 * block.
 */
final class DirectoryBuffer implements Closeable {
    /** Each directory adds a file to the task's manifest, whose size is limited. */
    static final int MAX_DIRECTORIES = 200_000;

    private static final int MAX_BYTES = 8 << 20;
    private static final int FIRST_CAPACITY = 32;

    private final ObjectEncoding keys;
    private final ObjectEncoding values;
    private final PagedBytes file;
    private final UnaryOperator<String> paths;
    private final Map<String, Directory> directories = new LinkedHashMap<>();
    private final Runnable releaseMemory = ConnectorMemory.reserve(MAX_BYTES);
    private long buffered;

    /** Takes the records of a directory. */
    interface Target {
        void write(Object key, Object value) throws IOException;
    }

    /** @param paths gives the path for a directory's name */
    DirectoryBuffer(StepTypes types, Path scratch, UnaryOperator<String> paths) {
        this.paths = paths;
        this.keys = new ObjectEncoding(types.keys());
        this.values = new ObjectEncoding(types.values());
        this.file = PagedBytes.onDisk(scratch);
    }

    void add(String name, Object key, Object value) throws IOException {
        ByteOutput tail = directories.computeIfAbsent(DirectoryNames.orDefault(name), this::newDirectory).tail;
        int before = tail.position;
        keys.write(key, tail);
        values.write(value, tail);
        buffered += tail.position - before;
        if (buffered > MAX_BYTES) {
            spill();
        }
    }

    private Directory newDirectory(String name) {
        requireRoom(directories.size());
        return new Directory(paths.apply(name));
    }

    /** Throws unless a task that has so many directories may have another. */
    static void requireRoom(int directories) {
        if (directories == MAX_DIRECTORIES) {
            throw new RefusedDirectory(
                    "A task writes to more than " + MAX_DIRECTORIES
                            + " directories or partitions. Name fewer, or group the records by their directory first, with more reducers.");
        }
    }

    private void spill() throws IOException {

        for (Directory directory : directories.values()) {
            directory.spill();
        }
        buffered = 0;
    }

    /** Removes the next directory, so that its memory is free once it is written. Null after the last. */
    Directory take() {
        Iterator<Directory> left = directories.values().iterator();
        if (!left.hasNext()) {
            return null;
        }
        Directory next = left.next();
        left.remove();
        return next;
    }

    @Override
    public void close() throws IOException {
        releaseMemory.run();
        file.close();
    }

    /**
     * The records of one directory. Each block's header names the block before, so memory does not grow with their
     * number.
     */
    final class Directory {
        private static final int HEADER = Long.BYTES + Integer.BYTES;

        private final String path;
        private ByteOutput tail = new ByteOutput(FIRST_CAPACITY);
        private long lastBlock = -1;

        private Directory(String path) {
            this.path = path;
        }

        String path() {
            return path;
        }

        private void spill() throws IOException {
            if (tail.position > 0) {
                ByteBuffer header =
                        ByteBuffer.allocate(HEADER).putLong(lastBlock).putInt(tail.position);
                lastBlock = file.length();
                file.append(header.array(), 0, HEADER);
                file.append(tail.bytes, 0, tail.position);
                tail = new ByteOutput(FIRST_CAPACITY);
            }
        }

        /** Writes the records in the order in which they were added. */
        void copyTo(Target writer, Runnable progress) throws IOException {
            record Block(long position, int length) {}
            file.seal();
            Deque<Block> blocks = new ArrayDeque<>();
            for (long at = lastBlock; at >= 0; ) {
                ByteBuffer header = ByteBuffer.wrap(file.read(at, HEADER));
                blocks.push(new Block(at + HEADER, header.getInt(Long.BYTES)));
                at = header.getLong(0);
            }
            for (Block block : blocks) {
                copy(file.read(block.position, block.length), block.length, writer);
                progress.run();
            }
            copy(tail.bytes, tail.position, writer);
            progress.run();
        }

        private void copy(byte[] bytes, int length, Target writer) throws IOException {
            for (ByteInput in = new ByteInput().reset(bytes, 0, length); in.remaining() > 0; ) {
                writer.write(keys.read(in), values.read(in));
            }
        }
    }
}
