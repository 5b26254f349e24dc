package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.file.Note;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Sampled;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads a slice of a CSV file. Each slice finds the dialect in the head of the file, so all of them agree. The quotes,
 * the number of fields and the character set are checked as the rows are found, and the fields column by column.
 */
final class CsvBatches implements SliceBatches {
    private static final int CELL_BYTES = 1 << 10;

    private final InputFile file;
    private final FileSlice slice;
    private final RowType<?> type;
    private final CsvSource source;
    private final CsvDialect dialect;

    /** Null if the dialect has the decimal mark. */
    private final LaterMark laterMark;

    private final Column[] columns;

    /** Null for a field that the file lacks, or that has not been asked for yet. */
    private final CsvColumn[] parsers;

    /** The columns use these two in turn. */
    private final int[] bounds = new int[2 * Column.BATCH_ROWS];

    private final int[] others = new int[Column.BATCH_ROWS];

    /** These three are null if another slice reads the rows. */
    private CsvText text;

    private CsvScanner scanner;
    private RowCheck check;

    private BadRows badRows;
    private int scanned;
    private long batches;

    /** Whether the batch has bytes that are not UTF-8. */
    private boolean recodes;

    CsvBatches(InputFile file, FileSlice slice, RowType<?> type, CsvOptions options) throws IOException {
        source = new CsvSource(file, slice);
        this.file = file;
        this.slice = slice;
        this.type = type;
        columns = new Column[type.fields().size()];
        parsers = new CsvColumn[columns.length];
        try {
            var head = new CsvHead(source.head(options), source.charset());
            List<CsvSyntax> syntaxes = DialectSearch.begin(head, options);
            CsvTable table = options.header()
                    ? new HeaderSearch(head, options, type, syntaxes).find()
                    : HeaderlessTable.find(head, type, syntaxes);
            dialect = DialectSearch.complete(head, options, table.withoutSubheader(head, options));
            laterMark = dialect.hasDecimalMark() ? null : new LaterMark(file, slice, dialect);
            byte[] headerLine = table.names() == null ? null : head.bytes(table.names());
            text = source.rows(dialect);
            if (text != null) {
                scanner = new CsvScanner(source, text, dialect, slice.start() == 0 ? dialect.linesBefore() + 1 : 1);
                check = new RowCheck(scanner, text, source.charset(), dialect, headerLine);
            }
        } catch (IOException | RuntimeException e) {
            try (source) {
                throw e;
            }
        }
    }

    private List<String> names() {
        return dialect.header().names();
    }

    /** The first name in the header that no field reads. */
    Optional<String> unreadColumn() {
        return IntStream.range(0, names().size())
                .filter(column -> !dialect.header().isRead(column))
                .mapToObj(names()::get)
                .filter(name -> !name.isBlank())
                .findFirst();
    }

    @Override
    public void reportTo(BadRows taker) {
        badRows = taker;
    }

    @Override
    public void select(BitSet fields) {
        for (int field = 0; field < columns.length; field++) {
            if (fields.get(field) || mayBeBad(field)) {
                columns[field] = Column.of(type.classOf(field), Column.BATCH_ROWS);
            }
        }
    }

    @Override
    public boolean mayBeBad(int field) {
        return dialect.header().position(field) < 0
                ? type.refusesAbsent(field)
                : dialect.header().type(field).kind() != ScalarType.Kind.STRING;
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        scanned = 0; // the batch has no rows if the scanner fails
        scanned = scanner == null ? 0 : scanner.next();
        if (scanned == 0) {
            return -1;
        }
        batches++;
        if (check.isEmptyFrom(scanner.start(scanned)) && !text.goesOn()) {
            refuseTotals();
        }
        recodes =
                !scanner.isAscii() && !source.charset().isUtf8(text.bytes(), scanner.start(0), scanner.start(scanned));
        boolean regular = scanner.isRegular() && !recodes;
        int count = 0;
        for (int row = 0; row < scanned; row++) {
            try {
                if ((regular && check.isOrdinary(row)) || isRead(row)) {
                    rows[count++] = row;
                }
            } catch (BadValue e) {
                if (row == 0) {
                    throw new BadRow(0, e);
                }
                scanner.endBefore(row); // the rows before it are read first
                break;
            }
        }
        return count;
    }

    /** For a batch that may end the file. Only a row that the first rows do not rule out makes it read more of them. */
    private void refuseTotals() throws IOException {
        List<List<String>> end = new ArrayList<>();
        List<Integer> rows = new ArrayList<>();
        for (int row = scanned - 1; row >= 0 && end.size() < Totals.LAST_ROWS; row--) {
            if (!check.isSkipped(row) && !check.isEmpty(row)) {
                end.add(0, cells(row));
                rows.add(0, row);
            }
        }
        Optional<Totals> totals = Totals.among(
                end, dialect.options(), dialect.numbers(), !Sampled.class.isAssignableFrom(type.javaClass()));
        if (totals.isPresent()
                && passesAsData(rows.get(end.lastIndexOf(totals.get().cells())))
                && addFile(totals.get())) {
            Optional<String> problem = totals.get().problem(dialect.options());
            if (problem.isPresent()) {
                throw new UnreadableInput(
                        Note.refusal(problem.get()).in(slice.uri()).text());
            }
        }
    }

    /** Totals that do not fit a program's record are a bad row, which the program may set aside. */
    private boolean passesAsData(int row) throws IOException {
        return Sampled.class.isAssignableFrom(type.javaClass())
                || (check.problem(row, false) == null
                        && IntStream.range(0, columns.length).allMatch(field -> fits(row, field)));
    }

    private boolean fits(int row, int field) {
        if (dialect.header().position(field) < 0 || !mayBeBad(field)) {
            return true;
        }
        Column column = Column.of(type.classOf(field), Column.BATCH_ROWS);
        var parser = new CsvColumn(scanner, dialect, laterMark, field, name(field), column);
        List<BadValue> problems = new ArrayList<>();
        parser.parse(text.bytes(), new int[] {row}, 1, null, (bad, problem) -> problems.add(problem));
        return problems.isEmpty() && (dialect.header().type(field).nullable() || !column.isNull(row));
    }

    private boolean addFile(Totals totals) throws IOException {
        if (slice.start() == 0 && batches == 1 && text.exhausted()) {
            return addBatch(totals, scanned);
        }
        var whole = new FileSlice(
                slice.uri(),
                slice.identity(),
                0,
                slice.fileLength(),
                slice.fileLength(),
                slice.hosts(),
                slice.compression());
        try (var all = new CsvBatches(file, whole, type, dialect.options())) {
            boolean open = true;
            for (int rows; open && (rows = all.scanner.next()) > 0; ) {
                open = all.addBatch(totals, rows);
            }
            return open;
        }
    }

    private boolean addBatch(Totals totals, int rows) {
        return IntStream.range(0, rows)
                .filter(row -> check.isEmpty(row)
                        ? !WithoutFooter.isBlank(dialect.syntax().delimiter())
                        : !check.isSkipped(row))
                .allMatch(row -> totals.add(cells(row), scanner.line(row)));
    }

    /** Only the beginning of a long text, which tells as much about totals and takes no room. */
    private List<String> cells(int row) {
        var field = new CsvField(dialect.syntax());
        List<String> cells = new ArrayList<>();
        for (int i = 0; scanner.fault(row) == null && i < scanner.fields(row); i++) {
            field.set(text.bytes(), scanner.start(row, i), scanner.end(row, i), true);
            cells.add(source.charset().decode(field.bytes, field.start, Math.min(field.end, field.start + CELL_BYTES)));
        }
        return cells;
    }

    /** Reports a bad row. Throws {@link BadValue} for a row that shows that the file needs an option. */
    private boolean isRead(int row) throws IOException {
        if (recodes && !source.charset().isValid(text.bytes(), scanner.start(row), scanner.end(row))) {
            throw source.charset().problem();
        } else if (scanner.hasSeveralLines(row)) {
            requireOneRow(row);
        }
        if (check.isSkipped(row)) {
            return false;
        }
        BadValue problem = check.problem(row, row == 0 && batches == 1 && slice.start() == 0);
        if (problem != null) {
            badRows.add(row, problem);
        }
        return problem == null;
    }

    private void requireOneRow(int row) throws IOException {
        if (check.isAmbiguous(row)) {
            throw RowParser.NO_QUOTES.on(RowParser.MULTILINE.on(
                    new BadValue("a quote is open at the end of the line, but the lines up to its end look like rows."
                            + " If quotes are text in this file, use " + RowParser.NO_QUOTES
                            + ". If the lines are one field, use " + RowParser.MULTILINE)));
        } else if (source.mayBeCutWithinRows()) {
            throw RowParser.MULTILINE.on(new BadValue(
                    "a field has several lines, and the tasks that share a compressed file cannot tell where"
                            + " such a field ends. Use " + RowParser.MULTILINE));
        }
    }

    private String name(int field) {
        return type.fields().get(field).name();
    }

    @Override
    public void decode(int field, int[] rows, int count) {
        parse(field, rows, count, true);
    }

    @Override
    public void check(int field, int[] rows, int count) {
        parse(field, rows, count, false);
    }

    private void parse(int field, int[] rows, int count, boolean keeps) {
        if (dialect.header().position(field) < 0) {
            for (int i = 0; i < count; i++) {
                columns[field].set(rows[i], type.absent(field));
            }
            return;
        }
        if (parsers[field] == null) {
            parsers[field] = new CsvColumn(scanner, dialect, laterMark, field, name(field), columns[field]);
        }
        parsers[field].beginBatch(slice.length());
        int left = parsers[field].parsePlain(text.bytes(), rows, count, keeps, bounds, others);
        parsers[field].parse(text.bytes(), others, left, recodes ? source.charset() : null, badRows);
    }

    @Override
    public Column column(int field) {
        return columns[field];
    }

    @Override
    public long key(int row) {
        return text.position(scanner.start(row));
    }

    @Override
    public long offset(int row) {
        return source.offset(scanner.start(row));
    }

    @Override
    public String place(int row) {
        return slice.start() == 0 ? nameOfLine(scanner.line(row)) : "byte " + offset(row);
    }

    @Override
    public String text(int row) {
        if (row >= scanned) {
            return null;
        }
        return source.charset()
                .decode(text.bytes(), scanner.start(row), scanner.end(row))
                .replace(
                        String.valueOf(dialect.options().delimiter()),
                        dialect.options().delimiterText());
    }

    @Override
    public long line(int row) {
        return scanner.line(row);
    }

    @Override
    public long lines() {
        return scanner == null ? 0 : scanner.line(0) - 1;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
