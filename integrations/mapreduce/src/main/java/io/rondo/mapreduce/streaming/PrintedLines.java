package io.rondo.mapreduce.streaming;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.recorded.pipe.RunningCommand;
import io.rondo.engine.recorded.pipe.WholeLines;
import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.io.InputStream;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.util.UTF8ByteArrayUtils;

/** Makes the records that Streaming's readers of text make, straight from the blocks of a command's output. */
final class PrintedLines implements RunningCommand.Reader<PrintedRecords> {
    private final WholeLines lines;
    /** Null if a line is a key without a value. */
    private final byte[] separator;

    private final int keyFields;
    private final Text key = new Text();
    private final Text value = new Text();

    private PrintedLines(InputStream output, byte[] separator, int keyFields) {
        this.lines = new WholeLines(output, true);
        this.separator = separator;
        this.keyFields = keyFields;
    }

    /** A line with too few separators is a key with an empty value. */
    static PrintedLines withValues(InputStream output, byte[] separator, int keyFields) {
        return new PrintedLines(output, separator, keyFields);
    }

    static PrintedLines keysOnly(InputStream output) {
        return new PrintedLines(output, null, 0);
    }

    @Override
    public PrintedRecords read() throws IOException {
        ByteView block = lines.read();
        return block == null ? null : collector -> collect(block.bytes, block.length, collector);
    }

    private int collect(byte[] bytes, int length, OutputCollector<Object, Object> collector) throws IOException {
        int count = 0;
        for (int start = 0; start < length; count++) {
            int found = ByteScan.indexOfLineEnd(bytes, start, length);
            int end = found < 0 ? length : found;
            collectLine(bytes, start, end, collector);
            boolean twoBytes = end + 1 < length && bytes[end] == '\r' && bytes[end + 1] == '\n';
            start = end + (twoBytes ? 2 : 1);
        }
        return count;
    }

    private void collectLine(byte[] bytes, int start, int end, OutputCollector<Object, Object> collector)
            throws IOException {
        if (separator == null) {
            key.set(bytes, start, end - start);
            collector.collect(key, NullWritable.get());
            return;
        }
        int at = findSeparator(bytes, start, end);
        for (int field = 1; field < keyFields && at >= 0; field++) {
            at = findSeparator(bytes, at + separator.length, end);
        }
        int valueStart = at < 0 ? end : at + separator.length;
        key.set(bytes, start, (at < 0 ? end : at) - start);
        value.set(bytes, valueStart, end - valueStart);
        collector.collect(key, value);
    }

    private int findSeparator(byte[] bytes, int from, int to) {
        return separator.length == 1 && separator[0] > 0
                ? ByteScan.indexOf((char) separator[0], bytes, from, to)
                : UTF8ByteArrayUtils.findBytes(bytes, from, to, separator);
    }
}
