package io.rondo.cli.copy;

import io.rondo.api.Input;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.formats.Csv;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.json.JsonInput;
import io.rondo.formats.json.RowShape;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads back the files that a copy has written. Their dialect is known, so nothing is guessed from a sample. */
record CopiedFiles(String format) {
    private static final CsvOptions AS_WRITTEN = CsvOptions.DEFAULT
            .withCharset(StandardCharsets.UTF_8)
            .withSkippedLines(0)
            .withQuote('"')
            .withTrimming(false)
            .withMultiline();

    CopiedFiles(CopyArguments given) {
        this(FileTarget.of(given).format());
    }

    static boolean exist(String path) throws IOException {
        String uri = FileTable.uri(path);
        return BucketLayout.isTaken(JobStorages.find().orElseThrow().apply(uri), uri);
    }

    /** Empty if no file has content. CSV and JSON get the source's columns as text, which is null where a file lacks one. */
    Optional<Table> describe(Transfer transfer) throws IOException {
        String path = transfer.target();
        if (FileTable.files(path, Map.of()).isEmpty()) {
            return Optional.empty();
        } else if (format.equals("parquet") || format.equals("avro")) {
            return Optional.of(FileTable.describe(path, Optional.empty(), OptionalInt.empty(), "", Map.of(), note -> {})
                    .withName(path));
        }
        List<Shape.Member> texts = Shapes.structOf(transfer.table().schema()).members().stream()
                .map(column -> new Shape.Member(
                        column.name(),
                        column.shape().equals(Shape.Scalar.DOCUMENT)
                                ? Shape.Scalar.DOCUMENT
                                : new Shape.Scalar(String.class),
                        true))
                .toList();
        return Optional.of(new Table(path, Shapes.schemaOf(texts), List.of()));
    }

    Input<Long, Row> input(Table copy) {
        Class<Row> rows = copy.schema().rowClass();
        return switch (format) {
            case "parquet", "avro" -> Rows.input(copy.name(), copy);
            case "csv" -> Csv.rows(copy.name(), rows, AS_WRITTEN.withDelimiter(','));
            case "tsv" -> Csv.rows(copy.name(), rows, AS_WRITTEN.withDelimiter('\t'));
            default ->
                new JsonInput<>(rows, List.of(), RowShape.OBJECTS, Optional.of(StandardCharsets.UTF_8)).at(copy.name());
        };
    }
}
