package io.rondo.formats.csv;

import java.io.IOException;
import java.util.List;

/**
 * Where the head of a file has its table.
 *
 * @param names the row that names the columns; null if there is none
 * @param firstRow the index of the text after it
 */
record CsvTable(CsvSyntax syntax, CsvHeader header, CsvHead.Row names, int firstRow) {
    CsvTable withoutSubheader(CsvHead head, CsvOptions options) throws IOException {
        List<CsvHead.Row> left = head.rows(syntax, firstRow, options.subheaderRows(), CsvHead.SURVEY_BYTES);
        return left.isEmpty()
                ? this
                : new CsvTable(syntax, header, names, left.get(left.size() - 1).next());
    }
}
