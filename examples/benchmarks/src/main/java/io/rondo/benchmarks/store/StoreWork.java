package io.rondo.benchmarks.store;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * The work by which stores are compared, through Hadoop's FileSystem only. Two threads write two files, read them and
 * read random positions; eight threads create, stat, list, rename and delete empty files, and write and read files of 4 KiB.
 * All of it runs once before
 * the measurement, with smaller files, so that the code is compiled. Before each measurement all cached writes are
 * flushed to disk. The data that is read is compared with the data that was written.
 *
 * <p>Prints a line {@code figure VALUE NAME} for each measurement, and writes a result file that is equal for all
 * stores that work correctly.
 */
public final class StoreWork {
    private static final int STREAMS = 2;
    private static final int CLIENTS = 8;
    private static final int BUFFER = 1 << 20;
    private static final int RANDOM = 64 << 10;
    private static final int FILES_IN_DIRECTORY = 100;
    private static final int FILES = 24_000;
    private static final int SMALL = 4 << 10;
    /** Number of stats of each file and of listings of each directory, since one takes very little time. */
    private static final int STATS = 3;

    private static final int LISTS = 20;

    private final FileSystem store;
    private final Path root;
    private final boolean measured;
    private final List<String> found = new CopyOnWriteArrayList<>();

    private StoreWork(FileSystem store, Path root, boolean measured) {
        this.store = store;
        this.root = root;
        this.measured = measured;
    }

    /** @param args the store's URI, the scale, the file for the result */
    public static void main(String[] args) throws IOException, InterruptedException {
        run(URI.create(args[0]), new Configuration(), Double.parseDouble(args[1]), java.nio.file.Path.of(args[2]));
    }

    /** @param scale factor for the sizes; 1 means two files of 512 MB, 4,000 random reads, 24,000 empty files and 2,400 small ones */
    public static void run(URI uri, Configuration conf, double scale, java.nio.file.Path result)
            throws IOException, InterruptedException {
        try (FileSystem store = FileSystem.newInstance(uri, conf)) {
            new StoreWork(store, new Path("/warm"), false).run(Math.min(scale, 0.25), scale);
            StoreWork work = new StoreWork(store, new Path("/work"), true);
            work.run(scale, scale);
            Files.write(result, work.found);
        }
    }

    private void run(double scale, double filesScale) throws IOException, InterruptedException {
        long blocks = Math.max(1, (long) (512 * scale));
        int reads = Math.max(1, (int) (2_000 * scale));
        int directories = Math.max(1, (int) (FILES * filesScale) / FILES_IN_DIRECTORY / CLIENTS);
        long bytes = STREAMS * blocks * BUFFER;
        figure("write, MB/s", bytes / 1e6, STREAMS, stream -> write(stream, blocks));
        figure("read, MB/s", bytes / 1e6, STREAMS, stream -> read(stream, blocks));
        figure("random reads of 64 KiB, 1/s", STREAMS * reads, STREAMS, stream -> readAtRandom(stream, blocks, reads));
        int files = CLIENTS * directories * FILES_IN_DIRECTORY;
        figure(
                "create, 1/s",
                files,
                CLIENTS,
                client -> each(
                        client, directories, path -> store.create(path, false).close()));
        figure("stat, 1/s", STATS * files, CLIENTS, times(STATS, client -> each(client, directories, this::stat)));
        figure(
                "list of 100, 1/s",
                LISTS * CLIENTS * directories,
                CLIENTS,
                times(LISTS, client -> list(client, directories)));
        figure("rename, 1/s", files, CLIENTS, client -> each(client, directories, this::rename));
        figure(
                "delete, 1/s",
                files,
                CLIENTS,
                client -> each(client, directories, path -> require(store.delete(moved(path), false))));
        int fewer = Math.max(1, directories / 10);
        int small = CLIENTS * fewer * FILES_IN_DIRECTORY;
        figure("write files of 4 KiB, 1/s", small, CLIENTS, client -> each(client, fewer, this::writeSmall));
        figure("read files of 4 KiB, 1/s", small, CLIENTS, client -> each(client, fewer, this::readSmall));
        store.delete(root, true);
    }

    /** The work of one thread. */
    private interface Work {
        void run(int thread) throws IOException;
    }

    private static Work times(int times, Work once) {
        return thread -> {
            for (int i = 0; i < times; i++) {
                once.run(thread);
            }
        };
    }

    private void figure(String name, double amount, int threads, Work work) throws IOException, InterruptedException {
        flushDisks();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            long start = System.nanoTime();
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                int thread = i;
                running.add(pool.submit(() -> {
                    work.run(thread);
                    return null;
                }));
            }
            for (Future<?> one : running) {
                one.get();
            }
            if (measured) {
                double seconds = (System.nanoTime() - start) / 1e9;
                System.out.printf(Locale.ROOT, "figure %.1f %s%n", amount / seconds, name);
            }
        } catch (ExecutionException e) {
            throw new IOException(name + " failed", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    /** Flushes cached writes of earlier work, which would slow down the next measurement. */
    private static void flushDisks() throws IOException, InterruptedException {
        if (new ProcessBuilder("sync").inheritIO().start().waitFor() != 0) {
            throw new IOException("sync failed");
        }
    }

    private Path file(int stream) {
        return new Path(root, "file-" + stream);
    }

    /** The content of a file's blocks. Each block starts with its number. */
    private static byte[] block(int stream) {
        byte[] block = new byte[BUFFER];
        new Random(stream).nextBytes(block);
        return block;
    }

    private static void number(byte[] block, long number) {
        for (int i = 0; i < Long.BYTES; i++) {
            block[i] = (byte) (number >> 8 * i);
        }
    }

    private void write(int stream, long blocks) throws IOException {
        byte[] block = block(stream);
        try (FSDataOutputStream out = store.create(file(stream), false)) {
            for (long i = 0; i < blocks; i++) {
                number(block, i);
                out.write(block);
            }
        }
    }

    private void read(int stream, long blocks) throws IOException {
        byte[] read = new byte[BUFFER];
        byte[] written = block(stream);
        CRC32C all = new CRC32C();
        try (FSDataInputStream in = store.open(file(stream))) {
            for (long i = 0; i < blocks; i++) {
                in.readFully(read);
                all.update(read);
                number(written, i);
                if (i % 16 == 0 && crc(read) != crc(written)) {
                    throw new IOException("block " + i + " of " + file(stream) + " was read otherwise than written");
                }
            }
            if (in.read() >= 0) {
                throw new IOException(file(stream) + " is longer than it was written");
            }
            found.add(file(stream) + " has " + blocks * BUFFER + " bytes with the checksum " + all.getValue());
        } catch (EOFException e) {
            throw new IOException(file(stream) + " is shorter than it was written", e);
        }
    }

    private static long crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }

    private void readAtRandom(int stream, long blocks, int reads) throws IOException {
        Random random = new Random(stream);
        byte[] read = new byte[RANDOM];
        byte[] written = block(stream);
        int places = BUFFER / RANDOM;
        try (FSDataInputStream in = store.open(file(stream))) {
            for (int i = 0; i < reads; i++) {
                long block = random.nextInt((int) blocks);
                int at = random.nextInt(places) * RANDOM;
                in.readFully(block * BUFFER + at, read);
                number(written, block);
                if (read[RANDOM - 1] != written[at + RANDOM - 1] || read[0] != written[at]) {
                    throw new IOException(
                            "block " + block + " of " + file(stream) + " was read otherwise than written");
                }
            }
        }
    }

    /** An operation on one small file. */
    private interface OnFile {
        void run(Path file) throws IOException;
    }

    private Path directory(int client, int directory) {
        return new Path(root, "client-" + client + "/folder-" + directory);
    }

    private void each(int client, int directories, OnFile work) throws IOException {
        for (int directory = 0; directory < directories; directory++) {
            for (int i = 0; i < FILES_IN_DIRECTORY; i++) {
                work.run(new Path(directory(client, directory), "file-" + i));
            }
        }
    }

    private static byte[] smallContent(Path file) {
        byte[] content = new byte[SMALL];
        new Random(file.toString().hashCode()).nextBytes(content);
        return content;
    }

    private void writeSmall(Path file) throws IOException {
        try (FSDataOutputStream out = store.create(file, false)) {
            out.write(smallContent(file));
        }
    }

    private void readSmall(Path file) throws IOException {
        try (FSDataInputStream in = store.open(file)) {
            require(Arrays.equals(smallContent(file), in.readAllBytes()));
        }
    }

    private void stat(Path file) throws IOException {
        require(store.getFileStatus(file).getLen() == 0);
    }

    private void list(int client, int directories) throws IOException {
        for (int directory = 0; directory < directories; directory++) {
            FileStatus[] listed = store.listStatus(directory(client, directory));
            require(listed.length == FILES_IN_DIRECTORY);
            found.add(
                    directory(client, directory) + " has " + listed[0].getPath().getName() + " to "
                            + listed[FILES_IN_DIRECTORY - 1].getPath().getName());
        }
    }

    private static Path moved(Path file) {
        return file.suffix(".moved");
    }

    private void rename(Path file) throws IOException {
        require(store.rename(file, moved(file)));
    }

    private static void require(boolean right) throws IOException {
        if (!right) {
            throw new IOException("the store answered otherwise than it should");
        }
    }
}
