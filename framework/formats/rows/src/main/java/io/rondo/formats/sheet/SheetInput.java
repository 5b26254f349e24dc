package io.rondo.formats.sheet;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.GridHeader;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.plan.format.Configurable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the chosen sheets of each workbook as records. */
public final class SheetInput<R> extends RowInput<R> implements Configurable<Long, R> {
    private final Workbook.Opener library = Workbook.library();
    private final String sheet;
    private final GridOptions options;

    /** @param sheet as {@link io.rondo.formats.Excel} takes it */
    public SheetInput(Class<R> rows, String sheet, CsvOptions options) {
        super("Excel", rows);
        this.sheet = sheet;
        this.options = new GridOptions(options);
        type.scalars("Excel");
    }

    @Override
    public InputFormat<Long, R> configured(Map<String, String> settings) {
        String setting = settings.getOrDefault(GridOptions.SETTING, "");
        return setting.isEmpty()
                ? this
                : new SheetInput<>(
                        type.javaClass(), sheet, options.withSetting(setting).given());
    }

    @Override
    protected boolean goesByPosition() {
        return !options.given().header();
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        try (Workbook workbook = library.open(file)) {
            return SheetTable.find(workbook, sheet, options, columns, note -> {}).stream()
                    .map(SheetTable::header)
                    .filter(GridHeader::hasNames)
                    .flatMap(header -> header.names().stream())
                    .distinct()
                    .toList();
        }
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        Consumer<Note> notes = note -> {
            if (note.level() == Note.Level.REFUSAL) {
                throw new BadValue(note.text());
            }
            note.in(slice.uri()).tell();
        };
        Workbook workbook = library.open(file);
        try {
            return new SheetBatches(
                    workbook, SheetTable.find(workbook, sheet, options, columns, notes), options, columns, notes);
        } catch (IOException | RuntimeException e) {
            try (workbook) {
                throw e;
            }
        }
    }

    @Override
    public boolean splittable() {
        return false;
    }

    @Override
    public String name() {
        return super.name() + " " + sheet + " " + options.given();
    }

    @Override
    public boolean hasRowsAtOffsets() {
        return false;
    }
}
