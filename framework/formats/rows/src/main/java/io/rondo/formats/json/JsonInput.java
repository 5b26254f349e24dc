package io.rondo.formats.json;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import io.rondo.plan.format.Configurable;
import io.rondo.plan.format.TextCharset;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads JSON objects as records. */
public final class JsonInput<R> extends RowInput<R> implements Configurable<Long, R> {
    private static final int SAMPLE_ROWS = 100;

    private final List<String> members;
    private final RowShape shape;
    private final Optional<Charset> charset;

    /** @param members the path to the rows; empty if they are at the top */
    public JsonInput(Class<R> rows, List<String> members) {
        this(rows, members, RowShape.OBJECTS);
    }

    public JsonInput(Class<R> rows, List<String> members, RowShape shape) {
        this(rows, members, shape, Optional.empty());
    }

    /** @param charset empty to leave it to the job's settings */
    public JsonInput(Class<R> rows, List<String> members, RowShape shape, Optional<Charset> charset) {
        super("JSON", rows);
        this.charset = charset;
        this.shape = shape;
        this.members = List.copyOf(members);
    }

    @Override
    public InputFormat<Long, R> configured(Map<String, String> settings) {
        Optional<Charset> named = charset.or(() -> TextCharset.named(settings));
        return named.equals(charset) ? this : new JsonInput<>(type.javaClass(), members, shape, named);
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        return JsonSample.of(new JsonFile(file, whole, charset), new RowPlace(shape, members), SAMPLE_ROWS)
                .rows()
                .stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .toList();
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new JsonBatches(new JsonFile(file, slice, charset), columns, members, shape);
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
