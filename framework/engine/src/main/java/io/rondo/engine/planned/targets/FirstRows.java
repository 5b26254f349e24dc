package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.recorded.reject.RejectingFormat;
import io.rondo.engine.recorded.reject.RejectingReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the keys by which a file is known after it has grown, or a later row was corrected. They stand for its path and the text of its
 * first row, with the columns too that the job does not read. Of plain lines the first may be a header that the program drops itself, so the
 * second counts with it. For one thread, which it lends others.
 */
final class FirstRows {
    /** What another program may write otherwise when it saves the same row. */
    private static final Pattern DIALECT = Pattern.compile("[\",;\\s]+");

    private final Map<String, String> settings;

    /** By the files' URIs. */
    private final Map<String, List<String>> known = new ConcurrentHashMap<>();

    FirstRows(Map<String, String> settings) {
        this.settings = settings;
    }

    /**
     * For each file, keys as in a {@link Memo}: the last is the one to remember, and one before it is what the file had while it was a single
     * line. None for a file without rows, or whose rows have no text.
     */
    List<List<String>> of(Input<?, ?> input, List<Found> files) {
        InputFormat<?, ?> format = input.format();
        if (format.decompresses()) {
            return FileDigests.sideBySide(files, file -> of(input, file));
        }
        // An open workbook may fill much of the heap. To open a file of columns would cost a whole group of its rows.
        boolean workbooks = format instanceof RejectingFormat && !format.splittable();
        return files.stream()
                .map(file -> workbooks ? of(input, file) : List.<String>of())
                .toList();
    }

    private List<String> of(Input<?, ?> input, Found found) {
        List<String> keys = known.get(found.file().uri());
        if (keys == null) {
            keys = read(input, found);
            known.put(found.file().uri(), keys);
        }
        return keys;
    }

    private List<String> read(Input<?, ?> input, Found found) {
        FileSlice whole = found.file().whole(WholeFiles.namedCompression(input, settings));
        try (InputFile file = found.storage().open(whole);
                RecordReader<?, ?> rows = input.format().open(file, whole)) {
            List<String> starts = rows instanceof RejectingReader table && rows instanceof BatchReader batches
                    ? firstRow(table, batches)
                    : firstLines(rows);
            return starts.stream()
                    .map(start -> Memo.keyOf(whole.uri() + "\n" + start))
                    .toList();
        } catch (Exception | StackOverflowError | LinkageError unreadable) {
            return List.of(); // the task that reads the file says what is wrong with it
        }
    }

    /** The first good one. It is sought in one batch, since all rows of a large file may be bad. */
    private static List<String> firstRow(RejectingReader table, BatchReader batches) throws IOException {
        table.setAside((key, line, text, column, reason) -> {});
        batches.select(new BitSet());
        int[] rows = new int[Column.BATCH_ROWS];
        return batches.nextBatch(rows) > 0
                ? Stream.ofNullable(table.textOf(batches.key(rows[0])))
                        .map(text -> DIALECT.matcher(text).replaceAll(" ").strip())
                        .toList()
                : List.of();
    }

    private static List<String> firstLines(RecordReader<?, ?> lines) throws Exception {
        List<String> starts = new ArrayList<>();
        String start = "";
        while (starts.size() < 2 && lines.next() && lines.value() instanceof String value) {
            start += (lines.key() instanceof String key ? key + "\t" : "") + value + "\n";
            starts.add(start);
        }
        return starts;
    }
}
