package io.rondo.formats.file;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.FreshRows;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.planned.io.NamedColumns;
import io.rondo.engine.recorded.reject.RejectingFormat;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A format whose values are records and whose keys are positions. It reports bad data as {@link WatchedFile} does.
 */
public abstract class RowInput<R> implements InputFormat<Long, R>, RejectingFormat, NamedColumns, FreshRows {
    protected final RowType<R> type;
    private final String format;

    /** @param format the format's name in messages */
    protected RowInput(String format, Class<R> type) {
        this(format, RowType.of(type));
    }

    protected RowInput(String format, RowType<R> type) {
        this.format = format;
        this.type = type;
    }

    /** Opens a slice of a file that is not empty. Closing {@code file} does nothing. */
    protected abstract SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException;

    /** The names of a file's columns; none if it has no names. */
    protected abstract List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException;

    @Override
    public final List<String> unreadColumns(InputFile file, FileSlice whole) throws IOException {
        return namesIn(new WatchedFile(format, file, whole), whole).stream()
                .filter(name -> !name.isBlank() && type.fieldOf(name) < 0)
                .toList();
    }

    private List<String> namesIn(WatchedFile file, FileSlice whole) throws IOException {
        return names(file, whole, type.withDefaults(DirectoryColumns.of(whole.uri())));
    }

    @Override
    public final Map<Integer, Ranges.Span> directoryValues(String uri) {
        RowType<R> columns = type.withDefaults(DirectoryColumns.of(uri));
        Map<Integer, Ranges.Span> values = new HashMap<>();
        for (int field = 0; field < columns.fields().size() && !type.converts(); field++) {
            if (columns.hasDefault(field) && !columns.refusesAbsent(field)) {
                values.put(field, Ranges.Span.of(columns.absent(field)));
            }
        }
        return values;
    }

    @Override
    public final List<String> directoriesOf(String uri) {
        return List.copyOf(directories(uri).keySet());
    }

    @Override
    public final List<String> directoriesOf(InputFile file, FileSlice whole) throws IOException {
        List<String> lacking = new ArrayList<>();
        for (var directory : directories(whole.uri()).entrySet()) {
            if (goesByPosition() || !hasOwnColumn(file, whole, Set.of(directory.getValue()))) {
                lacking.add(directory.getKey());
            }
        }
        return lacking;
    }

    /** Each with the position of its component. */
    private Map<String, Integer> directories(String uri) {
        Map<String, Integer> fields = new TreeMap<>();
        DirectoryColumns.of(uri).forEach((column, text) -> fields.put(column + "=" + text, type.fieldOf(column)));
        fields.values().removeIf(field -> field < 0);
        return fields;
    }

    @Override
    public final boolean hasOwnColumn(InputFile file, FileSlice whole, Set<Integer> components) throws IOException {
        var watched = new WatchedFile(format, file, whole);
        boolean found;
        try {
            found = goesByPosition()
                    || namesIn(watched, whole).stream().map(type::fieldOf).anyMatch(components::contains);
        } catch (BadValue | IOException noRows) {
            found = false;
        }
        watched.throwStorageFailure();
        return found;
    }

    /** Whether its columns have no names, and so may be those of any components. */
    protected boolean goesByPosition() {
        return false;
    }

    /** Whether {@link SliceBatches#skipOutside} may have an effect. */
    public boolean skips() {
        return false;
    }

    /** The files of a path in this format. */
    public final Input<Long, R> at(String path) {
        return new Input<>(List.of(path), this, Long.class, type.javaClass());
    }

    @Override
    public final RecordReader<Long, R> open(InputFile file, FileSlice slice) {
        return new BatchedRows<>(this, format, file, slice);
    }

    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public final boolean keysArePositions() {
        return true;
    }

    @Override
    public String name() {
        return format + " of " + type.javaClass().getName();
    }
}
