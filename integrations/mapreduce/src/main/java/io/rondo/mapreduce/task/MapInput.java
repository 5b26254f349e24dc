package io.rondo.mapreduce.task;

import java.io.IOException;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.serializer.Deserializer;
import org.apache.hadoop.io.serializer.SerializationFactory;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Counter;
import org.apache.hadoop.mapreduce.InputFormat;
import org.apache.hadoop.mapreduce.InputSplit;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.RecordReader;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.lib.input.FileSplit;
import org.apache.hadoop.mapreduce.lib.input.LineRecordReader;
import org.apache.hadoop.mapreduce.split.JobSplit.TaskSplitIndex;

/** A map's split and its reader, of either API. It counts the records and knows where the task is. */
final class MapInput {
    /** A reader's progress may cost a system call, so it is asked for one in this many records, after the first ones. */
    private static final int PROGRESS_SAMPLE = 256;

    private final HadoopAttempt attempt;
    private final AttemptReporter reporter;
    private final Object split;
    private final Path file;
    private final Counter counted;
    private final FileTraffic.Meter bytes;

    private boolean keysAreOffsets;
    private long records;
    private long offset;
    private boolean atRecord;

    MapInput(HadoopAttempt attempt) throws IOException, ClassNotFoundException {
        this.attempt = attempt;
        this.reporter = attempt.reporter;
        this.split = readSplit(
                attempt.surroundings.split(attempt.task.getPartition()).getSplitIndex());
        this.file = split instanceof FileSplit slice
                ? slice.getPath()
                : split instanceof org.apache.hadoop.mapred.FileSplit old ? old.getPath() : null;
        this.counted = reporter.getCounter(TaskCounter.MAP_INPUT_RECORDS);
        this.bytes = attempt.traffic.reading(file, attempt.conf);
        attempt.context.positionBy(this::position);
    }

    private Object readSplit(TaskSplitIndex index) throws IOException, ClassNotFoundException {
        Path splits = new Path(index.getSplitLocation());
        try (FSDataInputStream in = splits.getFileSystem(attempt.conf).open(splits)) {
            in.seek(index.getStartOffset());
            Class<?> type = attempt.conf.getClassByName(Text.readString(in));
            Deserializer<?> deserializer = new SerializationFactory(attempt.conf).getDeserializer(type);
            deserializer.open(in);
            Object read = deserializer.deserialize(null);
            reporter.getCounter(TaskCounter.SPLIT_RAW_BYTES).increment(in.getPos() - index.getStartOffset());
            return read;
        }
    }

    Object split() {
        return split;
    }

    private String position() {
        if (atRecord && keysAreOffsets && file != null) {
            return "input " + file + ", record at byte offset " + offset;
        }
        String name = "input " + Steps.shown(split);
        return atRecord ? name + ", record " + records : records == 0 ? name : name + ", after record " + records;
    }

    /** Returns whether it is time to ask for the reader's progress. */
    private boolean advanced(boolean found, Object key) {
        reporter.progress();
        atRecord = found;
        if (found) {
            records++;
            counted.increment(1);
            if (keysAreOffsets) {
                offset = ((LongWritable) key).get();
            }
        }
        return !found || records < PROGRESS_SAMPLE || records % PROGRESS_SAMPLE == 0;
    }

    RecordReader<Object, Object> open(InputFormat<Object, Object> format, TaskAttemptContext context)
            throws IOException, InterruptedException {
        long start = bytes.now();
        RecordReader<Object, Object> reader = format.createRecordReader((InputSplit) split, context);
        bytes.countSince(start);
        keysAreOffsets = reader.getClass().equals(LineRecordReader.class);
        return new NewReader(reader);
    }

    @SuppressWarnings("unchecked")
    org.apache.hadoop.mapred.RecordReader<Object, Object> openOld() throws IOException {
        JobConf conf = attempt.conf;
        if (split instanceof org.apache.hadoop.mapred.FileSplit slice) {
            conf.set(MRJobConfig.MAP_INPUT_FILE, slice.getPath().toString());
            conf.setLong(MRJobConfig.MAP_INPUT_START, slice.getStart());
            conf.setLong(MRJobConfig.MAP_INPUT_PATH, slice.getLength()); // the constant is misnamed
        }
        reporter.setInputSplit((org.apache.hadoop.mapred.InputSplit) split);
        long start = bytes.now();
        org.apache.hadoop.mapred.RecordReader<Object, Object> reader =
                conf.getInputFormat().getRecordReader(reporter.getInputSplit(), conf, reporter);
        bytes.countSince(start);
        keysAreOffsets = reader.getClass().equals(org.apache.hadoop.mapred.LineRecordReader.class);
        return new OldReader(reader);
    }

    private final class NewReader extends RecordReader<Object, Object> {
        private final RecordReader<Object, Object> reader;

        NewReader(RecordReader<Object, Object> reader) {
            this.reader = reader;
        }

        @Override
        public void initialize(InputSplit own, TaskAttemptContext context) throws IOException, InterruptedException {
            long start = bytes.now();
            reader.initialize(own, context);
            bytes.countSince(start);
        }

        @Override
        public boolean nextKeyValue() throws IOException, InterruptedException {
            reporter.dropForeignInterrupt();
            atRecord = false;
            long start = bytes.now();
            boolean found = reader.nextKeyValue();
            bytes.countSince(start);
            if (advanced(found, keysAreOffsets ? reader.getCurrentKey() : null)) {
                reporter.setProgress(reader.getProgress());
            }
            return found;
        }

        @Override
        public Object getCurrentKey() throws IOException, InterruptedException {
            return reader.getCurrentKey();
        }

        @Override
        public Object getCurrentValue() throws IOException, InterruptedException {
            return reader.getCurrentValue();
        }

        @Override
        public float getProgress() throws IOException, InterruptedException {
            return reader.getProgress();
        }

        @Override
        public void close() throws IOException {
            long start = bytes.now();
            reader.close();
            bytes.countSince(start);
        }
    }

    private final class OldReader implements org.apache.hadoop.mapred.RecordReader<Object, Object> {
        private final org.apache.hadoop.mapred.RecordReader<Object, Object> reader;

        OldReader(org.apache.hadoop.mapred.RecordReader<Object, Object> reader) {
            this.reader = reader;
        }

        @Override
        public synchronized boolean next(Object key, Object value) throws IOException {
            reporter.dropForeignInterrupt();
            atRecord = false;
            long start = bytes.now();
            boolean found = reader.next(key, value);
            bytes.countSince(start);
            if (advanced(found, key)) {
                reporter.setProgress(reader.getProgress());
            }
            return found;
        }

        @Override
        public Object createKey() {
            return reader.createKey();
        }

        @Override
        public Object createValue() {
            return reader.createValue();
        }

        @Override
        public long getPos() throws IOException {
            return reader.getPos();
        }

        @Override
        public float getProgress() throws IOException {
            return reader.getProgress();
        }

        @Override
        public void close() throws IOException {
            long start = bytes.now();
            reader.close();
            bytes.countSince(start);
        }
    }
}
