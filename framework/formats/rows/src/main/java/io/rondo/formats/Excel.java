package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.SheetInput;

/** Workbooks in Excel's format {@code .xlsx}. A sheet's header is found as that of CSV is. One task reads each file. */
public final class Excel {
    private Excel() {}

    /**
     * Reads each row as a record whose components are named as the columns, keyed by its position in its sheet. A row
     * that does not fit fails the job, as does a workbook in which several visible sheets have values.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return rows(path, type, "");
    }

    /** Reads the sheet of this name in each workbook; the only one if the name is empty. */
    public static <R> Input<Long, R> rows(String path, Class<R> type, String sheet) {
        return rows(path, type, sheet, CsvOptions.DEFAULT);
    }

    /** The same with options on the header, on rows to skip and on nulls. Those on how text is cut and decoded have no effect. */
    public static <R> Input<Long, R> rows(String path, Class<R> type, String sheet, CsvOptions options) {
        return new SheetInput<>(type, sheet, options).at(path);
    }
}
