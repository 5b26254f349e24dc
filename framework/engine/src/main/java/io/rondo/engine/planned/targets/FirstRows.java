package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.recorded.reject.RejectingFormat;
import io.rondo.engine.recorded.reject.RejectingReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the keys by which a file is known after it has grown, or a later row was corrected. They stand for its path and the text of its
 * first row, with the columns too that the job does not read. A row in the first line may be a header that the program drops itself, so the
 * next row counts with it. For one thread, which it lends others.
 */
final class FirstRows {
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
        return hasTexts(input.format())
                ? FileDigests.sideBySide(files, file -> of(input, file))
                : files.stream().map(any -> List.<String>of()).toList();
    }

    /** Text, and workbooks. To open a file of columns would cost a whole group of its rows. */
    private static boolean hasTexts(InputFormat<?, ?> format) {
        return format.decompresses() || (format instanceof RejectingFormat && !format.splittable());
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
        List<String> keys = new ArrayList<>();
        try (InputFile file = found.storage().open(whole);
                RecordReader<?, ?> rows = input.format().open(file, whole)) {
            if (rows instanceof RejectingReader table) {
                table.setAside((key, line, text, column, reason) -> {});
            }
            String start = whole.uri();
            for (long line = 0; line <= 1 && keys.size() < 2 && rows.next(); ) {
                String text = null;
                if (rows instanceof RejectingReader table && rows.key() instanceof Long key) {
                    text = table.textOf(key);
                    line = table.lineOf(key);
                } else if (rows.value() instanceof String value) {
                    text = rows.key() instanceof String key ? key + "\t" + value : value;
                }
                if (text == null) {
                    return List.of();
                }
                start += "\n" + text.strip();
                keys.add(Memo.keyOf(start));
            }
            return keys;
        } catch (Exception | StackOverflowError | LinkageError unreadable) {
            return List.of(); // the task that reads the file says what is wrong with it
        }
    }
}
