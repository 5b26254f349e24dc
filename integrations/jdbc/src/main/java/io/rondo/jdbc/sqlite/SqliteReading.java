package io.rondo.jdbc.sqlite;

import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.SourceColumn;
import java.util.Optional;

/** A file has one writer at a time, so no rows appear behind a position. */
final class SqliteReading extends Reading {
    SqliteReading() {
        super(new SqliteCatalog(), new SqliteRawValues());
    }

    @Override
    public boolean comparesRows() {
        return true;
    }

    @Override
    public String remainder(String dividend, long divisor) {
        return dividend + " % " + divisor;
    }

    @Override
    public Optional<String> exactOrder(SourceColumn column) {
        return Optional.of(column.sql() + " COLLATE BINARY");
    }

    @Override
    public boolean fetchesSeveralRows() {
        return false;
    }
}
