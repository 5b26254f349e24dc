package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Sampled;
import io.rondo.plan.format.Configurable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads CSV files as records. */
public final class CsvInput<R> extends RowInput<R> implements Configurable<Long, R> {
    private final CsvOptions options;

    public CsvInput(Class<R> rows, CsvOptions options) {
        super("CSV", rows);
        this.options = options;
        new CsvEncoding(options).check(type);
    }

    @Override
    public InputFormat<Long, R> configured(Map<String, String> settings) {
        String setting = settings.getOrDefault(CsvSetting.KEY, "");
        return setting.isEmpty() ? this : new CsvInput<>(type.javaClass(), CsvSetting.addTo(options, setting));
    }

    @Override
    protected boolean goesByPosition() {
        return !options.header();
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        if (!options.header()) {
            return List.of();
        }
        try (var source = new CsvSource(file, whole)) {
            var head = new CsvHead(source.head(options), source.charset());
            return new HeaderSearch(head, options, columns, DialectSearch.begin(head, options))
                    .find()
                    .header()
                    .names();
        }
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        var batches = new CsvBatches(file, slice, columns, options);
        Optional<String> lost =
                Sampled.class.isAssignableFrom(type.javaClass()) ? batches.unreadColumn() : Optional.empty();
        if (lost.isPresent()) {
            batches.close();
            throw new BadValue("it has the column " + lost.get()
                    + ", which the files of the sample lack. Include it in the sample, or read it apart");
        }
        return batches;
    }

    @Override
    public boolean splittable() {
        return !options.multiline() && !options.rewritesText();
    }

    @Override
    public boolean decompresses() {
        return true;
    }

    @Override
    public String name() {
        return super.name() + " " + options;
    }
}
