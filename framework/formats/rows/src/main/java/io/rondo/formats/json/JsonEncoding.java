package io.rondo.formats.json;

import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.RowType;
import java.io.OutputStream;

/** Writes each record as a JSON object on a line. */
public record JsonEncoding(boolean nullForNonFinite) implements RowEncoding {
    /** It is part of a plan's fingerprint, which must be the same for clients and workers of all releases. */
    @Override
    public String toString() {
        return nullForNonFinite ? "JsonEncoding[nullForNonFinite]" : "JsonEncoding[]";
    }

    @Override
    public String format() {
        return "JSON";
    }

    @Override
    public boolean hasPieces() {
        return true;
    }

    @Override
    public RowEncoding.Rows open(RowType<?> type, OutputStream out) {
        return new JsonLines(type, nullForNonFinite, out);
    }
}
