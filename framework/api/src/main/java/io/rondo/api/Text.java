package io.rondo.api;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.format.ByteLines;
import io.rondo.plan.format.TextFiles;
import io.rondo.plan.format.TextLines;
import io.rondo.plan.format.TextRecords;
import io.rondo.plan.format.TextTable;
import io.rondo.plan.format.TextValues;
import java.util.List;

/** Text files, as sources and sinks. */
public final class Text {
    private Text() {}

    /**
     * Each line without its end, under the byte offset at which it begins. Compressed files are decompressed,
     * such as {@code a.gz}.
     *
     * <p>A line ends with LF, CR LF or CR. The keys increase within a compressed file, but they are true offsets only in the
     * file's first split. Avro, Parquet and SequenceFiles are refused.
     *
     * <p>The text is in the character set that {@code charset=} in the setting {@code rondo.csv} names, else in that of its byte
     * order mark, else in UTF-8. One task reads a file that is not in UTF-8, and its keys count the bytes that it would have in
     * UTF-8. Invalid bytes fail such a file. In UTF-8 they are kept, and text outputs write them back.
     *
     * @param paths as in {@link Input}
     */
    public static Input<Long, String> lines(String... paths) {
        return new Input<>(List.of(paths), new TextLines(), Long.class, String.class);
    }

    /**
     * Reads lines as bytes, which is faster than making strings. Each line is a view that is valid until the next one is read.
     * Call its {@code copy} method to keep it.
     */
    public static Input<Long, ByteView> byteLines(String... paths) {
        return new Input<>(List.of(paths), new ByteLines(), Long.class, ByteView.class);
    }

    /**
     * The texts between the occurrences of a separator, each under the byte offset at which it begins, as with Hadoop's
     * {@code textinputformat.record.delimiter}. Any text after the last separator is a record too, even a single line end.
     * Files are decompressed and decoded as for {@link #lines}, and a record must fit in {@code rondo.max-record-size}. A file is split
     * among tasks unless the separator can overlap itself, as two line feeds can.
     *
     * @param separator not part of any record. It is taken literally, so two line feeds do not match Windows line ends.
     * @throws IllegalPlan if the separator is empty
     */
    public static Input<Long, String> separatedBy(String separator, String... paths) {
        if (separator == null || separator.isEmpty()) {
            throw new IllegalPlan(
                    "Text.separatedBy needs a separator. To read each file as one record, use Text.wholeFiles.");
        }
        return new Input<>(List.of(paths), new TextRecords(separator), Long.class, String.class);
    }

    /**
     * The whole text of each file, under the file's URI. Files are decompressed and decoded as for {@link #lines}, and must fit in
     * {@code rondo.max-record-size}.
     */
    public static Input<String, String> wholeFiles(String... paths) {
        return new Input<>(List.of(paths), new TextFiles(), String.class, String.class);
    }

    /** Lines {@code key TAB value}. A key or value that is null is left out together with the tab.
     * A line break in a record with a key fails the job. */
    public static Output<Object, Object> table(String path) {
        return new Output<>(path, new TextTable<>());
    }

    /** Lines of the values alone. A value with line breaks takes several lines. */
    public static Output<Object, Object> values(String path) {
        return new Output<>(path, new TextValues<>());
    }
}
