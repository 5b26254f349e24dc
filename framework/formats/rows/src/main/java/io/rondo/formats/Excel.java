package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.sheet.SheetInput;

/** Workbooks in Excel's format {@code .xlsx}. A sheet's header is found as that of CSV is. One task reads each file. */
public final class Excel {
    private Excel() {}

    /**
     * Reads each row as a record whose components are named as the columns, keyed by its position in its sheet. A row
     * that does not fit fails the job, as does a workbook in which several visible sheets have the columns.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return rows(path, type, "");
    }

    /**
     * Reads a part of each workbook.
     *
     * @param sheet the name of a sheet or a table, a pattern for several sheets such as {@code Sales *}, or a range such as
     *     {@code Sales!B7:H200} or {@code B7:H}; empty for the only sheet that has the columns
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type, String sheet) {
        return rows(path, type, sheet, CsvOptions.DEFAULT);
    }

    /** Reads a part of each workbook, with options for the header, skipped rows, nulls and the decimal mark. Those for splitting and decoding text have no effect. */
    public static <R> Input<Long, R> rows(String path, Class<R> type, String sheet, CsvOptions options) {
        return new SheetInput<>(type, sheet, options).at(path);
    }
}
