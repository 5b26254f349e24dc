package io.rondo.tests.tables;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import java.nio.file.Path;
import java.util.List;

/** The formats of inputs and outputs. */
enum RowFormat {
    PARQUET,
    CSV,
    JSON,
    AVRO;

    static RowFormat random(Schema schema, Dice dice) {
        return dice.pick(PARQUET, PARQUET, schema.isFlat() ? CSV : PARQUET, JSON, AVRO);
    }

    <R extends Record> Input<Long, R> input(Path path, Class<R> type) {
        return switch (this) {
            case PARQUET -> Parquet.rows(path.toString(), type);
            case CSV -> Csv.rows(path.toString(), type);
            case JSON -> Json.rows(path.toString(), type);
            case AVRO -> Avro.rows(path.toString(), type);
        };
    }

    Output<Object, Record> output(Path path) {
        return switch (this) {
            case PARQUET -> Parquet.rows(path.toString());
            case CSV -> Csv.rows(path.toString());
            case JSON -> Json.rows(path.toString());
            case AVRO -> Avro.rows(path.toString());
        };
    }

    /** The rows of all files, printed and in their order. */
    List<String> read(Path directory, Class<? extends Record> type) throws Exception {
        Program copy = (plan, args) ->
                plan.read(input(directory, type)).map(row -> row.toString()).write(Text.values("rows"));
        return LocalJobRunner.run(copy, 1).text("main").lines().toList();
    }
}
