package io.rondo.cli;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.command.Printout;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** What {@code bin/show} prints of a database or an Iceberg namespace. */
record TableReport(Tables tables) {
    static JsonObject json(Table table) {
        return new JsonObject()
                .with("name", table.name())
                .with("key", table.key())
                .with(
                        "columns",
                        columns(table).stream()
                                .map(column -> new JsonObject()
                                        .with("name", column.name())
                                        .with("type", column.type()))
                                .toList());
    }

    private static List<Preview.Column> columns(Table table) {
        return Shapes.structOf(table.schema()).members().stream()
                .map(member -> new Preview.Column(member.name(), Shapes.describe(member.shape()), false))
                .toList();
    }

    private static String summary(Table table) {
        return table.name() + ": " + Quantities.count(table.schema().names().size(), "column")
                + (table.key().isEmpty() ? "" : ", key " + String.join(", ", table.key()));
    }

    Printout ofAll() throws Exception {
        List<Table> all = tables.describe(tables.names());
        return Printout.done(
                PreviewReport.lines(
                        all.isEmpty()
                                ? List.of(tables + " has no tables.")
                                : all.stream().map(TableReport::summary).toList()),
                new JsonObject()
                        .with("tables", all.stream().map(TableReport::json).toList()));
    }

    Printout of(String name, int count) throws Exception {
        Table table = tables.describe(List.of(name)).get(0);
        List<List<Object>> rows = count == 0 ? List.of() : first(tables.read(table), count);
        String record = Preview.recordOf(Shapes.structOf(table.schema()));
        List<String> parts = new ArrayList<>(List.of(ControlCharacters.escaped(summary(table))));
        parts.addAll(PreviewReport.tables(columns(table), rows));
        parts.add(record);
        return Printout.done(
                String.join("\n\n", parts),
                json(table).with("rows", PreviewReport.plain(rows)).with("record", record));
    }

    private static <S extends Split> List<List<Object>> first(Source<Long, Row, S> source, int count) throws Exception {
        List<List<Object>> rows = new ArrayList<>();
        for (Iterator<S> splits = source.splits(1L << 40).iterator(); rows.size() < count && splits.hasNext(); ) {
            try (RecordReader<Long, Row> reader = source.open(splits.next())) {
                while (rows.size() < count && reader.next()) {
                    Row row = reader.value();
                    rows.add(row.schema().names().stream().map(row::get).toList());
                }
            }
        }
        return rows;
    }
}
