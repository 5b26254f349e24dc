package io.rondo.cli.copy;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.util.List;

/**
 * The rows of a table, or none if it is missing. That is decided only when the job is planned, since the recovery of a dead
 * run may create the table just before. Iceberg's sink does not recognise this source, so a job may replace the table that it reads.
 */
record PresentRows<S extends Split>(Tables tables, String table, Source<Long, Row, S> rows)
        implements Source<Long, Row, S> {
    static Source<Long, Row, ?> of(Tables tables, Table table) {
        return new PresentRows<>(tables, table.name(), tables.read(table));
    }

    @Override
    public List<S> splits(long length) throws Exception {
        return tables.names().contains(table) ? rows.splits(length) : List.of();
    }

    @Override
    public RecordReader<Long, Row> open(S split) throws Exception {
        return rows.open(split);
    }

    @Override
    public Class<Long> keyType() {
        return rows.keyType();
    }

    @Override
    public Class<Row> valueType() {
        return rows.valueType();
    }

    @Override
    public String name() {
        return rows.name();
    }
}
