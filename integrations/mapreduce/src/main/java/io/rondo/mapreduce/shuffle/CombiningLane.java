package io.rondo.mapreduce.shuffle;

import java.io.IOException;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;

/**
 * Passes all records through the combiner. It does so where Hadoop would: for each part that fills Hadoop's sort buffer,
 * and once more over the results if there are enough parts. So jobs that depend on how often it runs give the same
 * results and counters, unless the limits of memory here end a part earlier. Those are the same for each attempt.
 */
final class CombiningLane<K, V> implements Lane<K, V> {
    /** Just below powers of two, since a table grows by doubling. The results get half as much as a part. */
    private static final long MAX_PART_MEMORY = 60 << 20;

    private static final long MIN_PART_MEMORY = MAX_PART_MEMORY / 16;
    /** While they grow, both tables take about twice the limit of a part, and so 40% of the task's share at most. */
    private static final int SHARE_DIVISOR = 5;

    /** Bytes that Hadoop's sort buffer takes for each record besides key and value. */
    private static final int RECORD_OVERHEAD = 16;

    private static final float DEFAULT_SPILL_PERCENT = 0.8f;
    private static final int DEFAULT_MIN_PARTS = 3;

    private final JobCombiner<K, V> combiner;
    private final Sender sender;
    private final RecordEncoder<K, V> encoder;
    private final KeyTable<K, V> part;
    private final KeyTable<K, V> results;
    private final DirectLane<K, V> direct;
    private final long partMemory;
    private final long partBytes;
    private final int minParts;
    private long records;
    private long partStart;
    private int parts;
    /** With this many results, combining them again would gain little. */
    private boolean resultsOverflowed;
    /** Kept, since the mapper may catch it and go on while a part is half combined. */
    private Throwable failure;

    /** @param share the bytes of a worker's memory for one task */
    CombiningLane(JobConf job, KeyForm form, JobCombiner<K, V> combiner, Sender sender, long share) throws IOException {
        this.partMemory = partMemory(share);
        this.combiner = combiner;
        this.sender = sender;
        this.encoder = new RecordEncoder<>(job, form);
        this.part = new KeyTable<>(encoder);
        RecordEncoder<K, V> ofResults = new RecordEncoder<>(job, form);
        this.results = new KeyTable<>(ofResults);
        this.direct = new DirectLane<>(ofResults, sender);
        long buffer = (long) job.getInt(MRJobConfig.IO_SORT_MB, MRJobConfig.DEFAULT_IO_SORT_MB) << 20;
        float filled = job.getFloat(MRJobConfig.MAP_SORT_SPILL_PERCENT, DEFAULT_SPILL_PERCENT);
        this.partBytes = Math.min(Integer.MAX_VALUE, (long) (buffer * filled));
        this.minParts = Math.max(2, job.getInt(MRJobConfig.MAP_COMBINE_MIN_SPILLS, DEFAULT_MIN_PARTS));
    }

    private static long partMemory(long share) {
        long bytes = MAX_PART_MEMORY;
        while (bytes > MIN_PART_MEMORY && bytes > share / SHARE_DIVISOR) {
            bytes /= 2;
        }
        return bytes;
    }

    @Override
    public void add(K key, V value, int partition) throws IOException, InterruptedException {
        if (bufferedBytes() - partStart + RECORD_OVERHEAD >= partBytes || part.memory() >= partMemory) {
            endPart(this::keep);
        }
        part.add(key, value, partition);
        records++;
    }

    private long bufferedBytes() {
        return encoder.serializedBytes() + records * RECORD_OVERHEAD;
    }

    private void endPart(JobCombiner.Output<K, V> out) throws IOException, InterruptedException {
        parts += part.isEmpty() ? 0 : 1;
        combine(part, out);
        partStart = bufferedBytes();
    }

    private void combine(KeyTable<K, V> table, JobCombiner.Output<K, V> out) throws IOException, InterruptedException {
        if (failure != null) {
            throw new IOException("The combiner has failed: " + failure, failure);
        }
        try {
            combiner.combine(table, out);
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            failure = e;
            throw e;
        }
    }

    private void keep(K key, V value, int partition) throws IOException {
        if (resultsOverflowed) {
            direct.add(key, value, partition);
            return;
        }
        results.add(key, value, partition);
        if (results.memory() >= partMemory / 2) {
            results.drainTo(sender);
            resultsOverflowed = true;
        }
    }

    @Override
    public void finish() throws IOException, InterruptedException {
        if (parts + (part.isEmpty() ? 0 : 1) >= minParts) {
            endPart(this::keep);
            combine(results, direct::add);
        } else {
            results.drainTo(sender);
            endPart(direct::add);
        }
    }

    @Override
    public long serializedBytes() {
        return encoder.serializedBytes();
    }
}
