package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.recorded.Advice;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.text.OpenMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The decimal mark of a file whose first rows show none. It is looked for when a number depends on it, and always from
 * the start of the file, so all slices agree.
 */
final class LaterMark implements OpenMark {
    private final InputFile file;
    private final FileSlice slice;
    private final CsvDialect dialect;

    private final MarkEvidence evidence;

    /** Null before the search. */
    private NumberStyle shown;

    LaterMark(InputFile file, FileSlice slice, CsvDialect dialect) {
        this.file = file;
        this.slice = slice;
        this.dialect = dialect;
        evidence = new MarkEvidence(dialect.syntax());
    }

    @Override
    public boolean isPoint() {
        return shown() == NumberStyle.POINT || shown() == NumberStyle.USUAL;
    }

    @Override
    public boolean isComma() {
        return shown() == NumberStyle.COMMA;
    }

    @Override
    public Object parse(ScalarType type, String text) {
        Object value = type.parse(text, MarkEvidence.hasMark(text) ? shown() : dialect.numbers());
        if (shown == NumberStyle.USUAL && evidence.isNewComma(text)) {
            Advice advice = CsvOption.advice("withDecimalMark(',')", "decimal=,");
            String problem =
                    text + " has a decimal comma, but the start of the file does not show that mark, so a point"
                            + " in other rows may group digits. Give the decimal mark with "
                            + advice;
            throw advice.on(evidence.mayBeTypo(text) ? new BadValue(problem) : BadValue.ambiguous(problem));
        }
        return value;
    }

    private NumberStyle shown() {
        if (shown == null) {
            try (var source = new CsvSource(file, slice)) {
                search(new CsvHead(source.head(dialect.options()), source.charset()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (BadValue tooLong) {
                // The slice that has the row reports it.
            }
            shown = evidence.style();
        }
        return shown;
    }

    private void search(CsvHead head) throws IOException {
        for (long line = 0; line < dialect.linesBefore(); line++) {
            head.skipLine();
        }
        for (int at = head.start(); !evidence.conflicts() && at - head.start() < CsvHead.SURVEY_BYTES; ) {
            List<Row> rows = head.sample(dialect.syntax(), at);
            evidence.add(DialectSearch.numbersIn(rows, dialect.header(), dialect.options()));
            if (rows.isEmpty()) {
                return;
            }
            at = rows.get(rows.size() - 1).next();
        }
    }
}
