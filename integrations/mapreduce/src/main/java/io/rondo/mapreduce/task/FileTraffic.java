package io.rondo.mapreduce.task;

import java.io.IOException;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileSystem.Statistics;
import org.apache.hadoop.fs.FileSystem.Statistics.StatisticsData;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.Counters;
import org.apache.hadoop.mapreduce.Counter;
import org.apache.hadoop.mapreduce.FileSystemCounter;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormatCounter;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormatCounter;

/**
 * Counts an attempt's use of file systems. Hadoop's totals are those of the whole JVM, so this takes the numbers of the
 * attempt's thread, and those of other threads while they call the attempt's reader or writer.
 */
@SuppressWarnings("deprecation") // the newer statistics are not kept by thread
final class FileTraffic {
    private static final Map<FileSystemCounter, ToLongFunction<StatisticsData>> NUMBERS = Map.of(
            FileSystemCounter.BYTES_READ, StatisticsData::getBytesRead,
            FileSystemCounter.BYTES_WRITTEN, StatisticsData::getBytesWritten,
            FileSystemCounter.READ_OPS, StatisticsData::getReadOps,
            FileSystemCounter.LARGE_READ_OPS, StatisticsData::getLargeReadOps,
            FileSystemCounter.WRITE_OPS, StatisticsData::getWriteOps);

    private final Thread thread = Thread.currentThread();
    private final Counters counters;
    private final Map<Statistics, Map<FileSystemCounter, Long>> before = new IdentityHashMap<>();

    FileTraffic(Counters counters) {
        this.counters = counters;
    }

    void begin() {
        for (Statistics statistics : FileSystem.getAllStatistics()) {
            Map<FileSystemCounter, Long> numbers = new EnumMap<>(FileSystemCounter.class);
            NUMBERS.forEach((name, number) -> numbers.put(name, number.applyAsLong(statistics.getThreadStatistics())));
            before.put(statistics, numbers);
        }
    }

    /** Adds what the attempt's thread has done. File systems that only other jobs have used are left out. */
    void finish() {
        for (Statistics statistics : FileSystem.getAllStatistics()) {
            Map<FileSystemCounter, Long> used = new EnumMap<>(FileSystemCounter.class);
            NUMBERS.forEach((name, number) -> used.put(
                    name,
                    number.applyAsLong(statistics.getThreadStatistics())
                            - before.getOrDefault(statistics, Map.of()).getOrDefault(name, 0L)));
            if (used.values().stream().anyMatch(amount -> amount != 0)) {
                used.forEach((name, amount) ->
                        counters.findCounter(statistics.getScheme(), name).increment(amount));
            }
        }
    }

    /** @param file null if the input is no file */
    Meter reading(Path file, Configuration conf) throws IOException {
        return new Meter(file, conf, true);
    }

    /** @param directory null if the output is no directory */
    Meter writing(Path directory, Configuration conf) throws IOException {
        return new Meter(directory, conf, false);
    }

    /** Counts the bytes of the calls between {@link #now} and {@link #countSince}, as those of a file format. */
    final class Meter {
        private final boolean reads;
        private final Counter counter;
        private final String scheme;
        private final List<Statistics> all;
        private final StatisticsData[] own;

        private Meter(Path path, Configuration conf, boolean reads) throws IOException {
            this.reads = reads;
            this.counter = counters.findCounter(
                    reads ? FileInputFormatCounter.BYTES_READ : FileOutputFormatCounter.BYTES_WRITTEN);
            this.scheme = path == null ? "" : path.getFileSystem(conf).getUri().getScheme();
            this.all = FileSystem.getAllStatistics().stream()
                    .filter(statistics -> scheme.equals(statistics.getScheme()))
                    .toList();
            this.own = ofThisThread();
        }

        private StatisticsData[] ofThisThread() {
            StatisticsData[] data = new StatisticsData[all.size()];
            for (int i = 0; i < data.length; i++) {
                data[i] = all.get(i).getThreadStatistics();
            }
            return data;
        }

        long now() {
            long bytes = 0;
            for (StatisticsData data : Thread.currentThread() == thread ? own : ofThisThread()) {
                bytes += reads ? data.getBytesRead() : data.getBytesWritten();
            }
            return bytes;
        }

        void countSince(long start) {
            long bytes = now() - start;
            if (bytes != 0) {
                counter.increment(bytes);
                if (Thread.currentThread() != thread) {
                    counters.findCounter(scheme, reads ? FileSystemCounter.BYTES_READ : FileSystemCounter.BYTES_WRITTEN)
                            .increment(bytes);
                }
            }
        }
    }
}
