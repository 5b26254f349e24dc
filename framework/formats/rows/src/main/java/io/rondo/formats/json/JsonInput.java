package io.rondo.formats.json;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.List;

/** Reads JSON objects as records. */
public final class JsonInput<R> extends RowInput<R> {
    private static final int SAMPLE_ROWS = 100;

    private final List<String> members;
    private final RowShape shape;

    /** @param members the path to the rows; empty if they are at the top */
    public JsonInput(Class<R> rows, List<String> members) {
        this(rows, members, RowShape.OBJECTS);
    }

    public JsonInput(Class<R> rows, List<String> members, RowShape shape) {
        super("JSON", rows);
        this.shape = shape;
        this.members = List.copyOf(members);
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        JsonSample sample = JsonSample.of(file, whole, SAMPLE_ROWS);
        return sample.members().equals(members)
                ? sample.rows().stream()
                        .flatMap(row -> row.keySet().stream())
                        .distinct()
                        .toList()
                : List.of();
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new JsonBatches(file, slice, columns, members, shape);
    }

    @Override
    public boolean splittable() {
        return members.isEmpty() && shape == RowShape.OBJECTS;
    }

    @Override
    public String name() {
        return super.name()
                + (shape == RowShape.OBJECTS ? "" : " as " + shape.method())
                + (members.isEmpty() ? "" : " below " + members);
    }

    @Override
    public boolean decompresses() {
        return true;
    }
}
