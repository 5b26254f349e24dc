package io.rondo.formats.csv;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the table of a record in the head of a file: the line that names the record's columns, and the delimiter with
 * which it does. Commas and the first line are tried first, so a plain file costs one try.
 */
final class HeaderSearch {
    private static final int MAX_LINES = 1000;

    /** How far below a doubtful header a better one is looked for. */
    private static final int RIVAL_LINES = 20;

    /** This many full rows of text above a header are no title. */
    private static final int ROWS_OF_TEXT = 3;

    private final CsvHead head;
    private final CsvOptions options;
    private final RowType<?> type;
    private final List<CsvSyntax> syntaxes;

    /** The line that has come closest to being the header, and the number of its names that the record has. */
    private Row closest;

    private int closestMatches = -1;

    /** @param fits whether the next row is as wide as the header */
    private record Candidate(CsvTable table, boolean fits) {
        int matches() {
            return table.header().matches();
        }

        boolean isComment() {
            return table.names().beginsWith('#');
        }

        /** Whether this line is what a comment above it has announced. */
        boolean repeats(Candidate comment) {
            List<String> names = table.names().values();
            List<String> announced = comment.table.names().values();
            boolean same = comment.isComment()
                    && names.size() == announced.size()
                    && !names.get(0).isBlank()
                    && announced.get(0).strip().endsWith(names.get(0).strip());
            for (int i = 1; same && i < names.size(); i++) {
                same = names.get(i).strip().equals(announced.get(i).strip());
            }
            return same;
        }

        boolean beats(Candidate other) {
            if (other.fits && table.names().start() > other.table.names().start() && !repeats(other)) {
                return false; // it is a row of the other's table, whose cells happen to be names
            } else if (matches() != other.matches()) {
                return matches() > other.matches();
            }
            return (other.isComment() && !isComment())
                    || (fits
                            && !other.fits
                            && table.header().width() > other.table.header().width());
        }
    }

    /** @param syntaxes one for each delimiter that the file may have */
    HeaderSearch(CsvHead head, CsvOptions options, RowType<?> type, List<CsvSyntax> syntaxes) {
        this.head = head;
        this.options = options;
        this.type = type;
        this.syntaxes = syntaxes;
    }

    /** Throws {@link BadValue} if the file has lines, but no header for the record. */
    CsvTable find() throws IOException {
        while (head.hasLine(head.start()) && isBlankOrComment(head.line(head.start()))) {
            head.skipLine();
        }
        CsvTable found = search();
        if (found != null) {
            return found;
        } else if (closest == null) { // no line is left
            return new CsvTable(syntaxes.get(0), CsvHeader.implied(type, true), null, head.start());
        } else if (closestMatches == 0 && defaults() > 0) { // the record asks for directories' columns alone
            Row first = head.row(syntaxes.get(0), head.start());
            return new CsvTable(syntaxes.get(0), header(first), first, first.next());
        }
        throw notFound();
    }

    private CsvTable search() throws IOException {
        Candidate best = null;
        int left = options.gives(CsvOption.SKIP) || directoriesSuffice() ? 1 : MAX_LINES;
        for (int at = head.start();
                left > 0 && at - head.start() < CsvText.WINDOW && head.hasLine(at);
                at = head.nextLine(at)) {
            String line = head.line(at);
            if (isBlankOrComment(line)) {
                continue;
            }
            left--;
            for (CsvSyntax syntax : syntaxes) {
                Candidate found = candidate(syntax, at, line);
                if (found == null || (best != null && !found.beats(best))) {
                    continue;
                } else if (hasRowsAbove(found.table())) {
                    if (best == null) {
                        throw rowsAbove(at);
                    }
                    return best.table();
                } else if (found.fits()
                        && !found.isComment()
                        && found.matches() == type.fields().size()) {
                    return found.table();
                }
                best = found;
                left = Math.min(left, RIVAL_LINES);
            }
        }
        return best == null ? null : best.table();
    }

    /**
     * Whether the first line is a header even if it names none of the record's columns. Where the record has optional
     * ones, a single cell is more likely a title above them.
     */
    private boolean directoriesSuffice() throws IOException {
        if (defaults() == 0 || !head.hasLine(head.start())) {
            return false;
        }
        Row first = head.row(syntaxes.get(0), head.start());
        Candidate found = asHeader(syntaxes.get(0), first);
        return found != null && found.fits() && (defaults() == type.fields().size() || first.filledFields() > 1);
    }

    private boolean isBlankOrComment(String line) {
        for (int i = 0; i < line.length(); i++) {
            char each = line.charAt(i);
            if (" \"".indexOf(each) < 0 && CsvSyntax.DELIMITERS.indexOf(each) < 0 && each != options.delimiter()) {
                return line.charAt(0) == syntaxes.get(0).comment();
            }
        }
        return true;
    }

    /** Tries a line with a delimiter, and with the quotes and padding that it may have. Returns null if it fails. */
    private Candidate candidate(CsvSyntax plain, int at, String line) throws IOException {
        if (plain.delimiter() != syntaxes.get(0).delimiter() && line.indexOf(plain.delimiter()) < 0) {
            return null;
        }
        Candidate found = candidate(padded(plain, at, line), at);
        if (found == null && line.contains("'") && options.leavesQuoteOpen()) {
            found = candidate(padded(plain.withQuote('\''), at, line), at);
        }
        return found;
    }

    /** A header with a space beside each delimiter shows that spaces are padding, unless the record names them. */
    private CsvSyntax padded(CsvSyntax syntax, int at, String line) throws IOException {
        if (options.gives(CsvOption.TRIM) || !line.contains(" ")) {
            return syntax;
        }
        for (RowType.Field field : type.fields()) {
            if (!field.name().equals(field.name().strip())) {
                return syntax;
            }
        }
        return isPadded(head.row(syntax.trimming(), at)) ? syntax.trimming() : syntax;
    }

    static boolean isPadded(Row row) {
        for (int i = 1; i < row.filledWidth(); i++) {
            if (!row.raw().get(i).startsWith(" ") && !row.raw().get(i - 1).endsWith(" ")) {
                return false;
            }
        }
        return row.filledWidth() > 1;
    }

    private Candidate candidate(CsvSyntax syntax, int at) throws IOException {
        Row row = head.row(syntax, at);
        int matches = 0;
        for (String name : names(row)) {
            matches += type.fieldOf(name) < 0 ? 0 : 1;
        }
        if (matches > closestMatches || (matches == 0 && closestMatches == 0 && isWider(row))) {
            closest = row;
            closestMatches = matches;
        }
        return matches == 0 ? null : asHeader(syntax, row);
    }

    /** Returns null if the record cannot be read with these names. */
    private Candidate asHeader(CsvSyntax syntax, Row row) throws IOException {
        if (row.fault() != null) {
            return null;
        }
        CsvHeader header;
        try {
            header = CsvHeader.of(names(row), type);
        } catch (BadValue e) {
            return null;
        }
        List<Row> next = head.rows(syntax, row.next(), 1, CsvText.SAMPLE_BYTES);
        boolean fits = next.isEmpty()
                || (next.get(0).filledWidth() <= header.width() && next.get(0).width() >= header.namedWidth());
        return new Candidate(new CsvTable(syntax, header, row, row.next()), fits);
    }

    /** Without any match, the names in a message are those of the widest among the first lines. */
    private boolean isWider(Row row) {
        return row.filledFields() > closest.filledFields() && head.linesBefore(closest.start()) < RIVAL_LINES;
    }

    private List<String> names(Row row) {
        return ColumnNames.askedFor(withoutCommentMark(row), type);
    }

    /** Instruments and NumPy write the header as a comment. */
    private List<String> withoutCommentMark(Row row) {
        String first = row.values().get(0);
        if (!row.beginsWith('#') || type.fieldOf(first) >= 0 || type.fieldOf(first.substring(1)) < 0) {
            return row.values();
        }
        List<String> names = new ArrayList<>(row.values());
        names.set(0, first.substring(1));
        return names;
    }

    /** Whether skipping the lines above a header might lose rows. A blank line sets a title apart. */
    private boolean hasRowsAbove(CsvTable table) throws IOException {
        int start = table.names().start();
        int ofText = 0;
        boolean typed = false;
        int end = -1;
        for (Row row : head.rows(table.syntax(), head.start(), MAX_LINES, start - head.start())) {
            int evidence = row.beginsWith('#') ? -1 : table.header().evidenceOfRow(row.values());
            typed |= evidence > 0 && 2 * row.filledFields() > row.width();
            ofText += evidence == 0 && row.filledFields() == row.width() ? 1 : 0;
            end = row.next();
        }
        return end == start && (typed || ofText >= ROWS_OF_TEXT);
    }

    private BadValue rowsAbove(int at) {
        long lines = head.linesBefore(at);
        Advice advice = CsvOption.advice("withSkippedLines(" + lines + ")", "skip=" + lines);
        return advice.on(new BadValue("line " + (lines + 1) + " is the first to name the columns of " + type
                + ", but the lines above it look like rows. If they are none, skip them with "
                + advice));
    }

    /** The number of fields that directories give. */
    private int defaults() {
        int defaults = 0;
        for (int field = 0; field < type.fields().size(); field++) {
            defaults += type.hasDefault(field) ? 1 : 0;
        }
        return defaults;
    }

    private CsvHeader header(Row row) {
        try {
            return CsvHeader.of(names(row), type);
        } catch (BadValue e) {
            List<String> names = names(row);
            List<String> numbered = ColumnNames.numbered(names);
            String problem = inHeader(row) + e.getMessage();
            throw Advice.pass(
                    e,
                    IntStream.range(0, names.size())
                            .filter(i -> !names.get(i).isBlank()
                                    && !names.get(i).equals(numbered.get(i))
                                    && type.fieldOf(names.get(i)) >= 0)
                            .mapToObj(i -> new Advice(
                                    "To tell them apart, add a component with @Column("
                                            + CsvSetting.literal(numbered.get(i), '"') + ")",
                                    "Rename one of them"))
                            .findFirst()
                            .map(advice -> advice.on(new BadValue(problem + ". " + advice)))
                            .orElseGet(() -> new BadValue(problem)));
        }
    }

    private String inHeader(Row row) {
        return "in the header (line " + (head.linesBefore(row.start()) + 1) + "), ";
    }

    private BadValue notFound() throws IOException {
        if (syntaxes.size() == 1) {
            CsvTable other =
                    new HeaderSearch(head, options, type, syntaxes.get(0).withEachDelimiter()).search();
            if (other != null) {
                var advice =
                        new Advice("CsvOptions." + other.syntax().delimiterCall(), "-D rondo.csv=delimiter=CHARACTER");
                return advice.on(new BadValue(
                        "its columns are separated by " + other.syntax().delimiters() + ", and not by "
                                + syntaxes.get(0).delimiters() + ". Use " + advice + ", or give no delimiter"));
            }
        }
        BadValue problem;
        try {
            var unused = header(closest);
            problem = new BadValue(inHeader(closest) + "no column matches a component of " + type);
        } catch (BadValue e) {
            problem = e;
        }
        if (closest.fault() == RowParser.Fault.TOO_MANY_FIELDS) {
            return new BadValue(inHeader(closest) + "there are more than " + RowParser.MAX_FIELDS
                    + " fields. Check the file's line ends");
        } else if (closest.fault() != null) {
            return longer(problem, "The quotes of that line are wrong. If they are text, use ", RowParser.NO_QUOTES);
        } else if (closestMatches == 0) {
            String options = "-D rondo.csv takes header=false, delimiter=, skip= and charset=";
            return longer(
                    problem,
                    "If that is not the header, ",
                    new Advice(
                            "CsvOptions has withoutHeader(), withDelimiter(), withSkippedLines() and withCharset(), and "
                                    + options,
                            options));
        }
        return problem;
    }

    private static BadValue longer(BadValue problem, String start, Advice end) {
        return end.on(Advice.pass(problem, new BadValue(problem.getMessage() + ". " + start + end)));
    }
}
