package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import io.rondo.formats.sheet.Workbook;
import io.rondo.plan.format.Configurable;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Reads a sheet of each workbook as records. */
public final class SheetInput<R> extends RowInput<R> implements Configurable<Long, R> {
    private final Workbook.Opener library = Workbook.library();
    private final String sheet;
    private final CsvOptions options;
    private final CsvOptions syntax;

    /** @param sheet empty for the only one */
    public SheetInput(Class<R> rows, String sheet, CsvOptions options) {
        super("Excel", rows);
        this.sheet = sheet;
        this.options = options;
        this.syntax = SheetText.syntax(options);
        type.scalars("Excel");
    }

    @Override
    public InputFormat<Long, R> configured(Map<String, String> settings) {
        String setting = settings.getOrDefault(CsvSetting.KEY, "");
        return setting.isEmpty() ? this : new SheetInput<>(type.javaClass(), sheet, CsvSetting.addTo(options, setting));
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        if (!options.header()) {
            return List.of();
        }
        try (CsvBatches head = open(file, whole, columns)) {
            return head.names();
        }
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return open(file, slice, columns);
    }

    private CsvBatches open(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        var source = new CsvSource(
                SheetText.open(library, file, sheet, note -> Connectors.warn(slice.uri() + ": " + note + ".")), slice);
        return new CsvBatches(source, file, slice, columns, syntax);
    }

    @Override
    public boolean splittable() {
        return false;
    }

    @Override
    public String name() {
        return super.name() + " " + sheet + " " + options;
    }

    @Override
    public boolean hasRowsAtOffsets() {
        return false;
    }
}
