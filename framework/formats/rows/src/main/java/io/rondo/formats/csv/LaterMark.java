package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.text.OpenMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The decimal mark of a file whose first rows show none. It is looked for when a number depends on it, and always from
 * the start of the file, so all slices agree.
 */
final class LaterMark implements OpenMark {
    private final InputFile file;
    private final FileSlice slice;
    private final CsvDialect dialect;

    /** The numbers that fit only one mark, from the first sample of rows that has any; null before the search. */
    private List<String> evidence;

    private NumberStyle shown;

    LaterMark(InputFile file, FileSlice slice, CsvDialect dialect) {
        this.file = file;
        this.slice = slice;
        this.dialect = dialect;
    }

    @Override
    public boolean isPoint() {
        return shown() == NumberStyle.POINT || shown() == NumberStyle.USUAL;
    }

    @Override
    public Object parse(ScalarType type, String text) {
        NumberStyle open = dialect.numbers();
        NumberStyle own = styleOf(text);
        Object value = type.parse(text, own == open && hasMark(text) ? shown() : open);
        if (own == NumberStyle.COMMA && open == NumberStyle.USUAL && shown() == open && evidence.isEmpty()) {
            throw BadValue.ambiguous(text + " has a decimal comma, but the start of the file has none, so a point in"
                    + " other rows may group digits. Give the decimal mark with "
                    + CsvOption.advice("withDecimalMark(',')", "decimal=,"));
        }
        return value;
    }

    private NumberStyle styleOf(String text) {
        return hasMark(text) ? NumberStyle.shownBy(List.of(text), dialect.numbers()) : dialect.numbers();
    }

    private static boolean hasMark(String text) {
        return text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
    }

    private NumberStyle shown() {
        if (shown == null) {
            evidence = new ArrayList<>();
            try (var source = new CsvSource(file, slice)) {
                search(new CsvHead(source.head(dialect.options()), source.charset()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (BadValue tooLong) {
                // The slice that has the row reports it.
            }
            shown = NumberStyle.shownBy(evidence, dialect.numbers());
        }
        return shown;
    }

    private void search(CsvHead head) throws IOException {
        for (long line = 0; line < dialect.linesBefore(); line++) {
            head.skipLine();
        }
        for (int at = head.start(); evidence.isEmpty() && at - head.start() < CsvHead.SURVEY_BYTES; ) {
            List<Row> rows = head.sample(dialect.syntax(), at);
            for (String number : DialectSearch.numbersIn(rows, dialect.header(), dialect.options())) {
                if (styleOf(number) != dialect.numbers()) {
                    evidence.add(number);
                }
            }
            if (rows.isEmpty()) {
                return;
            }
            at = rows.get(rows.size() - 1).next();
        }
    }
}
