package io.rondo.mapreduce.format;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.planned.io.PathConnector;
import io.rondo.jobmaster.client.submit.HadoopConnector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.apache.hadoop.io.serializer.Deserializer;
import org.apache.hadoop.io.serializer.SerializationFactory;
import org.apache.hadoop.io.serializer.Serializer;
import org.apache.hadoop.mapred.FileInputFormat;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.InputFormat;
import org.apache.hadoop.mapreduce.InputSplit;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.task.JobContextImpl;
import org.apache.hadoop.mapreduce.task.MapContextImpl;
import org.apache.hadoop.mapreduce.task.TaskAttemptContextImpl;
import org.apache.hadoop.util.ReflectionUtils;

/** The records of an input format of either API. */
public final class FormatSource<K, V> implements Source<K, V, FormatSource.Part>, PathConnector, HadoopConnector {
    /** The master reads splits of up to 1 MiB, with their hosts. */
    private static final int MAX_SPLIT_BYTES = 1_000_000;

    private static final JobID JOB = new JobID("rondo", 0);

    private final FormatSetup setup;
    private final boolean newApi;
    private final Class<K> keyType;
    private final Class<V> valueType;

    /** @param deflated one of Hadoop's splits, of the class {@code type} */
    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    public record Part(int index, String type, byte[] deflated, long length, List<String> hosts) implements Split {
        @Override
        public String toString() {
            return "split " + index;
        }
    }

    public FormatSource(FormatSetup setup, Class<K> keyType, Class<V> valueType) {
        this.setup = setup;
        this.newApi = setup.hasNewApi(InputFormat.class, org.apache.hadoop.mapred.InputFormat.class);
        this.keyType = keyType;
        this.valueType = valueType;
    }

    @Override
    public Class<K> keyType() {
        return keyType;
    }

    @Override
    public Class<V> valueType() {
        return valueType;
    }

    @Override
    public String name() {
        return setup.toString();
    }

    @Override
    public String path() {
        return setup.path();
    }

    private JobConf conf() {
        JobConf conf = setup.conf();
        if (!path().isEmpty()) {
            FileInputFormat.setInputPaths(conf, setup.hadoopPath());
        }
        return conf;
    }

    /** The format and its settings decide the lengths, as in Hadoop. */
    @Override
    public List<Part> splits(long length) throws IOException, InterruptedException {
        JobConf conf = conf();
        Object format = ReflectionUtils.newInstance(setup.format(), conf);
        List<Part> parts = new ArrayList<>();
        if (newApi) {
            for (InputSplit split : ((InputFormat<?, ?>) format).getSplits(new JobContextImpl(conf, JOB))) {
                parts.add(part(parts.size(), split, split.getLength(), split.getLocations(), conf));
            }
        } else {
            for (var split :
                    ((org.apache.hadoop.mapred.InputFormat<?, ?>) format).getSplits(conf, conf.getNumMapTasks())) {
                parts.add(part(parts.size(), split, split.getLength(), split.getLocations(), conf));
            }
        }
        return parts;
    }

    @SuppressWarnings("unchecked")
    private static Part part(int index, Object split, long length, String[] hosts, JobConf conf) throws IOException {
        String type = split.getClass().getName();
        Serializer<Object> serializer = new SerializationFactory(conf).getSerializer((Class<Object>) split.getClass());
        if (serializer == null) {
            throw new IllegalPlan("Its splits are sent to tasks, so " + type + " must be a Writable.");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            serializer.open(out);
            serializer.serialize(split);
            serializer.close();
        }
        if (bytes.size() > MAX_SPLIT_BYTES) {
            throw new IllegalPlan("The description of a " + type + " takes " + bytes.size() + " bytes when compressed,"
                    + " and at most " + MAX_SPLIT_BYTES + " are sent to a task. Have the format make smaller splits.");
        }
        List<String> known = hosts == null
                ? List.of()
                : Stream.of(hosts).filter(Objects::nonNull).limit(10).toList();
        return new Part(index, type, bytes.toByteArray(), length, known);
    }

    private static <S> S split(Part part, Class<S> type, JobConf conf) throws IOException {
        Deserializer<S> deserializer = new SerializationFactory(conf).getDeserializer(type);
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(part.deflated()))) {
            deserializer.open(new ByteArrayInputStream(in.readAllBytes()));
            return deserializer.deserialize(null);
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public RecordReader<K, V> open(Part part) throws Exception {
        JobConf conf = conf();
        TaskAttemptID id = new TaskAttemptID(new TaskID(JOB, TaskType.MAP, part.index()), 0);
        FormatSetup.describe(id, conf);
        Object split = split(part, conf.getClassByName(part.type()), conf);
        Object format = ReflectionUtils.newInstance(setup.format(), conf);
        if (!newApi) {
            return new OfOldApi(((org.apache.hadoop.mapred.InputFormat<Object, Object>) format)
                    .getRecordReader((org.apache.hadoop.mapred.InputSplit) split, conf, Reporter.NULL));
        }
        var context = new MapContextImpl<>(
                conf, id, null, null, null, new TaskAttemptContextImpl.DummyReporter(), (InputSplit) split);
        var reader = ((InputFormat<?, ?>) format).createRecordReader((InputSplit) split, context);
        try {
            reader.initialize((InputSplit) split, context);
        } catch (IOException | InterruptedException | RuntimeException e) {
            try (reader) { // it may have opened a file, and the process outlives the attempt
                throw e;
            }
        }
        return new OfNewApi(reader);
    }

    private abstract class Reader implements RecordReader<K, V> {
        private final Detached<K> keys = new Detached<>(keyType, "keys");
        private final Detached<V> values = new Detached<>(valueType, "values");
        private K key;
        private V value;

        final void take(Object readKey, Object readValue) throws IOException {
            key = keys.of(readKey);
            value = values.of(readValue);
        }

        abstract float progress() throws IOException, InterruptedException;

        @Override
        public final K key() {
            return key;
        }

        @Override
        public final V value() {
            return value;
        }

        @Override
        public final double fraction() {
            try {
                return progress();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return 0;
            } catch (IOException e) {
                return 0; // the next record will meet it too
            }
        }
    }

    private final class OfNewApi extends Reader {
        private final org.apache.hadoop.mapreduce.RecordReader<?, ?> reader;

        OfNewApi(org.apache.hadoop.mapreduce.RecordReader<?, ?> reader) {
            this.reader = reader;
        }

        @Override
        public boolean next() throws IOException, InterruptedException {
            boolean more = reader.nextKeyValue();
            if (more) {
                take(reader.getCurrentKey(), reader.getCurrentValue());
            }
            return more;
        }

        @Override
        float progress() throws IOException, InterruptedException {
            return reader.getProgress();
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }

    private final class OfOldApi extends Reader {
        private final org.apache.hadoop.mapred.RecordReader<Object, Object> reader;
        private final Object reusedKey;
        private final Object reusedValue;

        OfOldApi(org.apache.hadoop.mapred.RecordReader<Object, Object> reader) {
            this.reader = reader;
            this.reusedKey = reader.createKey();
            this.reusedValue = reader.createValue();
        }

        @Override
        public boolean next() throws IOException {
            boolean more = reader.next(reusedKey, reusedValue);
            if (more) {
                take(reusedKey, reusedValue);
            }
            return more;
        }

        @Override
        float progress() throws IOException {
            return reader.getProgress();
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
