package io.rondo.formats.csv;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.List;

/** Finds the delimiter of a file without a header: the one with which most of its first rows fit the record. */
final class HeaderlessTable {
    private static final int ROWS = 20;

    private HeaderlessTable() {}

    /** @param syntaxes one for each delimiter that the file may have, the most likely first */
    static CsvTable find(CsvHead head, RowType<?> type, List<CsvSyntax> syntaxes) throws IOException {
        CsvHeader all = CsvHeader.implied(type, true);
        CsvHeader own = CsvHeader.implied(type, false);
        List<CsvHeader> headers = own.width() == 0 || own.width() == all.width() ? List.of(all) : List.of(all, own);
        // Rows of nulls fit nothing, and their width alone shows which columns the file has.
        boolean narrow = head.hasLine(head.start())
                && head.row(syntaxes.get(0), head.start()).width() == own.width();
        CsvTable best = new CsvTable(syntaxes.get(0), narrow ? own : all, null, head.start());
        double bestFit = 0;
        for (CsvSyntax syntax : syntaxes) {
            List<Row> rows = head.rows(syntax, head.start(), ROWS, CsvText.SAMPLE_BYTES / 2);
            for (CsvHeader header : headers) {
                // One column would fit any delimiter that the file lacks.
                double fit = header.width() == 1
                                && syntax.delimiter() != syntaxes.get(0).delimiter()
                        ? 0
                        : fit(rows, header);
                if (fit > bestFit) {
                    bestFit = fit;
                    best = new CsvTable(syntax, header, null, head.start());
                } else if (fit == 1 && best.syntax().delimiter() == ',' && hasDecimalComma(rows, header)) {
                    Advice advice = CsvOption.advice("withDelimiter()", "delimiter=CHARACTER");
                    throw advice.on(
                            new BadValue("its rows fit " + type + " with commas, and also with " + syntax.delimiters()
                                    + " and decimal commas. Name the delimiter with "
                                    + advice));
                }
            }
        }
        return best;
    }

    /** From 0 to 1. A row counts a third for its width, and the rest for its values, with or without empty ones after them. */
    private static double fit(List<Row> rows, CsvHeader header) {
        int thirds = 0;
        for (Row row : rows) {
            boolean surplus = row.width() > header.width() && row.filledWidth() <= header.width();
            thirds += row.width() == header.width() ? 1 : 0;
            thirds +=
                    header.evidenceOfRow(surplus ? row.values().subList(0, header.width()) : row.values()) < 0 ? 0 : 2;
        }
        return thirds / (3.0 * Math.max(1, rows.size()));
    }

    private static boolean hasDecimalComma(List<Row> rows, CsvHeader header) {
        for (int column = 0; column < header.width(); column++) {
            if (header.isNumber(column) && rows.get(0).raw().get(column).matches("[^\"]*,.*")) {
                return true;
            }
        }
        return false;
    }
}
