package io.rondo.cli.copy;

import io.rondo.api.Dataset;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Schema;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the changes that make a copy equal to its source, in one scan of each. The source's rows meet the keys and digests of
 * the copy's under the digest of their key. A source's row is written unless it meets just one, with its own digest. So a key
 * that the copy has twice is mended. A change is missed only if two digests of 64 bits agree by chance.
 */
final class DifferingRows implements Stateless {
    /** The column of booleans that is true in the rows that delete their key. */
    static final String MARK = "rondo_deleted";

    private static final String DIGEST = "rondo_digest";

    private final List<String> key;
    private final Schema changes;

    /** A task may call the functions on several threads. */
    private final ThreadLocal<ComparedRows> ofSource;

    private final ThreadLocal<ComparedRows> ofCopy;

    /** @param transfer its copy has the source's names, and the source's types in the key */
    @SuppressWarnings("ThreadLocalUsage") // each instance has other columns, and ends with its job
    DifferingRows(CopyArguments given, Transfer transfer) {
        TablePair pair = new TablePair(transfer.table(), transfer.copy());
        this.key = pair.source().key();
        this.changes = pair.source().schema().with(MARK, Boolean.class);
        this.ofSource = ThreadLocal.withInitial(() -> new ComparedRows(given, pair, true));
        this.ofCopy = ThreadLocal.withInitial(() -> new ComparedRows(given, pair, false));
    }

    /**
     * The rows with the source's columns and the {@link #MARK}.
     *
     * @param deletes whether to include the keys that only the copy has
     */
    Rows between(Dataset<Long, Row> source, Dataset<Long, Row> copy, boolean deletes) {
        @SuppressWarnings("unchecked") // the steps of Rows keep the keys
        var digests =
                (Dataset<Long, Row>) Rows.of(copy.keyBy(row -> ofCopy.get().digestOfKey(row)))
                        .withColumn(DIGEST, Long.class, row -> ofCopy.get().digest(row))
                        .select(Stream.concat(key.stream(), Stream.of(DIGEST)).toArray(String[]::new))
                        .dataset();
        return Rows.of(
                source.keyBy(row -> ofSource.get().digestOfKey(row))
                        .cogroup(digests, (rows, copies) -> changes(rows, copies, deletes))
                        .flatMap(found -> found, changes.rowClass()),
                changes);
    }

    private List<Row> changes(Iterable<Row> rows, Iterable<Row> copies, boolean deletes) {
        List<Row> found = new ArrayList<>();
        boolean lives = false;
        for (Row row : rows) {
            lives = true;
            if (!isOnly(copies, ofSource.get().digest(row))) {
                found.add(change(row, false));
            }
        }
        if (deletes && !lives) {
            copies.forEach(copy -> found.add(change(copy, true)));
        }
        return found;
    }

    private boolean isOnly(Iterable<Row> copies, long digest) {
        Iterator<Row> all = copies.iterator();
        return all.hasNext() && (Long) all.next().get(key.size()) == digest && !all.hasNext();
    }

    private Row change(Row row, boolean deletes) {
        List<String> names = changes.names();
        Object[] values = new Object[names.size()];
        for (int i = 0; i < values.length - 1; i++) {
            int position = deletes ? key.indexOf(names.get(i)) : i;
            values[i] = position < 0 ? null : row.get(position);
        }
        values[values.length - 1] = deletes;
        return changes.row(values);
    }
}
