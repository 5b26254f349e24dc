package io.rondo.formats.file;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.IntStream;

/** Writes rows without the columns that a reader will take from the names of directories. */
record FewerColumns(RowEncoding encoding, List<String> leftOut) implements RowEncoding {
    @Override
    public String format() {
        return encoding.format();
    }

    @Override
    public void check(RowType<?> type) {
        int[] kept = kept(type);
        if (kept.length == 0) {
            throw new IllegalPlan("The directories by " + String.join(", ", leftOut) + " take all columns of " + type
                    + ", so none is left for the files. Add a component, or name fewer columns.");
        }
        encoding.check(type.only(kept));
    }

    /** Names are matched as in reading, so that each field that is left out gets its value back. */
    private int[] kept(RowType<?> type) {
        return IntStream.range(0, type.fields().size())
                .filter(field -> leftOut.stream().noneMatch(name -> type.fieldOf(name) == field))
                .toArray();
    }

    @Override
    public Rows open(RowType<?> type, OutputStream out) throws IOException {
        int[] kept = kept(type);
        Rows file = encoding.open(type.only(kept), out);
        Column[] written = new Column[kept.length];
        return new Rows() {
            @Override
            public void write(Column[] components, int[] rows, int count) throws IOException {
                for (int i = 0; i < kept.length; i++) {
                    written[i] = components[kept[i]];
                }
                file.write(written, rows, count);
            }

            @Override
            public boolean takesCompact() {
                return file.takesCompact();
            }

            @Override
            public void finish() throws IOException {
                file.finish();
            }
        };
    }

    @Override
    public List<String> compressions() {
        return encoding.compressions();
    }

    @Override
    public RowEncoding compressed(String compression) {
        return new FewerColumns(encoding.compressed(compression), leftOut);
    }

    @Override
    public Columns columns(InputFile file, FileSlice whole) throws IOException {
        return encoding.columns(file, whole);
    }
}
