package io.rondo.mapreduce.streaming;

import io.rondo.engine.recorded.pipe.RunningCommand;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.DataOutputBuffer;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.serializer.Deserializer;
import org.apache.hadoop.io.serializer.SerializationFactory;
import org.apache.hadoop.io.serializer.Serializer;
import org.apache.hadoop.streaming.io.OutputReader;

/** Reads a command's output with any {@link OutputReader}, such as that of typed bytes, and copies its records. */
final class PrintedObjects implements RunningCommand.Reader<PrintedRecords> {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAX_OBJECTS = 4_096;

    private final Buffered in;
    private final OutputReader<?, ?> reader;
    private final SerializationFactory serializations;
    private final DataOutputBuffer written = new DataOutputBuffer();
    private final DataInputBuffer toRead = new DataInputBuffer();
    private boolean ended;

    PrintedObjects(InputStream output, OutputReader<?, ?> reader, Configuration conf) {
        this.in = new Buffered(output);
        this.reader = reader;
        this.serializations = new SerializationFactory(conf);
    }

    /** What the reader must read from. */
    InputStream buffered() {
        return in;
    }

    /** A block also ends with the bytes that have arrived, so that a slow command's records show that it is alive. */
    @Override
    public PrintedRecords read() throws IOException {
        List<Object> keysAndValues = new ArrayList<>();
        written.reset();
        while (!ended && (keysAndValues.isEmpty() || (hasRoom(keysAndValues) && in.hasBytes()))) {
            ended = !reader.readKeyValue();
            if (!ended) {
                keysAndValues.add(copy(reader.getCurrentKey()));
                keysAndValues.add(copy(reader.getCurrentValue()));
            }
        }
        if (keysAndValues.isEmpty()) {
            return null;
        }
        return collector -> {
            for (int i = 0; i < keysAndValues.size(); i += 2) {
                collector.collect(keysAndValues.get(i), keysAndValues.get(i + 1));
            }
            return keysAndValues.size() / 2;
        };
    }

    private boolean hasRoom(List<Object> block) {
        return block.size() < MAX_OBJECTS && written.getLength() < BUFFER_BYTES;
    }

    /** A reader uses its objects again. Strings and numbers of Java do not change, and need no serialization. */
    @SuppressWarnings("unchecked")
    private Object copy(Object original) throws IOException {
        if (original == null
                || original instanceof NullWritable
                || original instanceof String
                || original instanceof Number) {
            return original;
        }
        Class<Object> type = (Class<Object>) original.getClass();
        Serializer<Object> serializer = serializations.getSerializer(type);
        if (serializer == null) {
            throw new IOException(reader.getClass().getName() + " gives a " + type.getName()
                    + ", which none of io.serializations accepts");
        }
        int start = written.getLength();
        serializer.open(written);
        serializer.serialize(original);
        toRead.reset(written.getData(), start, written.getLength() - start);
        Deserializer<Object> deserializer = serializations.getDeserializer(type);
        deserializer.open(toRead);
        return deserializer.deserialize(null);
    }

    private static final class Buffered extends BufferedInputStream {
        Buffered(InputStream in) {
            super(in, BUFFER_BYTES);
        }

        /** Unlike {@link #available}, it makes no system call. */
        boolean hasBytes() {
            return pos < count;
        }
    }
}
