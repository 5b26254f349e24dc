package io.rondo.mapreduce.shuffle;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.RawKeys;
import io.rondo.engine.data.shuffle.RawPartition;
import java.io.IOException;
import java.util.Optional;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobConfigurable;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.RawKeyValueIterator;

/**
 * Connects one attempt of a Hadoop task to the engine's shuffle. The comparator is made from the task's own
 * configuration, as it may need the task's cache files, and is there before the engine compares the first keys.
 */
public final class HadoopShuffle {
    private Optional<EncodedOrder> order = Optional.empty();

    /** The memory of one task. It decides which records a combiner gets together, so all attempts must give the same. */
    public interface MemoryShare {
        long bytes() throws IOException;
    }

    public RawKeys keys() {
        return new RawKeys(() -> order);
    }

    /** For the task's thread. */
    public <K, V> MapOutputCollector<K, V> collector(Emitter<RawKey, ByteView> out, MemoryShare memory) {
        return new MapCollector<>(this::configure, new Sender(out, () -> order), memory);
    }

    /** The result is a {@link JobConfigurable}, which needs the task's configuration before it is read. */
    public RawKeyValueIterator records(RawPartition partition) {
        return new ReduceRecords(partition, this::configure);
    }

    private KeyForm configure(JobConf task) {
        Comparators.unshare(task);
        KeyForm form = KeyForm.of(task);
        order = Comparators.order(task, form);
        return form;
    }
}
