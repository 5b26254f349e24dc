package io.rondo.formats.csv;

import io.rondo.formats.csv.CsvHead.Row;
import io.rondo.formats.file.Note;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sorts the first rows of a file as a job would, and tells a person what was left out and which option might help. */
final class SampledRows {
    /** Those that are found without an option, the longest first. */
    private static final List<String> LONG_DELIMITERS = List.of("|~|", "~|~", "|||", "::", "||", "~~", "^^");

    private static final int LINES_FOR_DELIMITER = 100;

    private final CsvHead head;
    private final CsvTable table;
    private final CsvDialect dialect;
    private final List<Row> good = new ArrayList<>();
    private final List<Row> bad = new ArrayList<>();
    private final List<Row> comments = new ArrayList<>();
    private final List<Row> repeatedHeaders = new ArrayList<>();
    private final int width;

    /** Options with which the file is worth another look, and a clause on why. */
    record Remedy(CsvOptions options, Note note) {}

    SampledRows(CsvHead head, CsvTable table, CsvDialect dialect, List<Row> all, boolean complete) {
        this.head = head;
        this.table = table;
        this.dialect = dialect;
        CsvHeader header = table.header();
        // A nameless column at the end counts if it has values, or if later rows may have some.
        boolean open = !complete
                && table.names() != null
                && all.stream().allMatch(row -> !row.fits(header) || row.width() >= header.width());
        width = all.stream()
                .filter(row -> row.fits(header))
                .mapToInt(Row::filledWidth)
                .reduce(open ? header.width() : header.namedWidth(), Math::max);
        all.forEach(this::sort);
    }

    private void sort(Row row) {
        CsvOptions options = dialect.options();
        boolean fits = row.fault() == null
                && (row.filledWidth() <= table.header().width() || options.isOn(CsvOption.LONG_ROWS))
                && (row.width() >= width || options.isOn(CsvOption.SHORT_ROWS));
        if (table.names() != null && width > 1 && repeats(row, table.names())) {
            repeatedHeaders.add(row);
        } else if (fits) {
            good.add(row);
        } else if (dialect.isComment(head.line(row.start()))) {
            comments.add(row);
        } else if (!row.beginsWith(RowCheck.END_OF_FILE)) {
            bad.add(row);
        }
    }

    /** In files that were joined, a byte order mark may precede the header. */
    private static boolean repeats(Row row, Row names) {
        return row.raw().get(0).replace("\uFEFF", "").equals(names.raw().get(0))
                && row.raw().subList(1, row.width()).equals(names.raw().subList(1, names.width()));
    }

    int width() {
        return width;
    }

    List<String> names() {
        return ColumnNames.numbered(table.header().names()).subList(0, width);
    }

    List<Row> good() {
        return good;
    }

    int badRows() {
        return bad.size();
    }

    /** @param complete whether these are all rows of the file */
    Optional<Remedy> remedy(boolean complete) throws IOException {
        CsvOptions options = dialect.options();
        List<String> first = options.gives(CsvOption.DELIMITER) ? List.of() : firstLines();
        List<String> filled = first.stream().filter(line -> !line.isBlank()).toList();
        if (2
                        * filled.stream()
                                .filter(line -> line.indexOf(CsvSyntax.HIVE) >= 0)
                                .count()
                > filled.size()) {
            CsvOptions hive = options.withDelimiter(CsvSyntax.HIVE);
            hive = options.gives(CsvOption.QUOTE) ? hive : hive.withoutQuotes();
            return Optional.of(new Remedy(
                    options.gives(CsvOption.NULL) ? hive : hive.withNullText("\\N"),
                    Note.notice(
                            "the fields are read as Hive writes them: between Ctrl-A, without quotes, and with \\N for null."
                                    + " To read them as CSV, use -D rondo.csv=delimiter=ctrl-a")));
        }
        Optional<String> delimiter = longDelimiter(filled);
        if (delimiter.isPresent()) {
            return Optional.of(
                    new Remedy(
                            options.withDelimiter(delimiter.get()),
                            Note.notice(
                                    "each line has " + delimiter.get()
                                            + " equally often, so that is taken for the delimiter. Name another as in -D rondo.csv=delimiter=comma")));
        }
        boolean hasComments = !first.isEmpty() && first.get(0).startsWith("#") && !options.gives(CsvOption.COMMENT);
        SpacedFields.Verdict spaced = options.gives(CsvOption.SPACES)
                ? SpacedFields.Verdict.NO_TABLE
                : SpacedFields.judge(
                        first.stream().filter(line -> !line.startsWith("#")).toList(),
                        dialect.syntax().delimiter());
        if (spaced == SpacedFields.Verdict.IN_DOUBT) {
            return Optional.of(new Remedy(
                    options.with(CsvOption.SPACES, "false"),
                    Note.refusal("each line has a word and a number. If those are two columns, use -D rondo.csv=spaces."
                            + " If they are one, use -D rondo.csv=spaces=false")));
        } else if (spaced == SpacedFields.Verdict.TABLE) {
            return Optional.of(new Remedy(
                    hasComments ? options.withSpaces().withComments('#') : options.withSpaces(),
                    Note.notice("spaces are taken to separate the fields"
                            + (hasComments ? ", and # to begin a comment" : "")
                            + ". If they do not, use -D rondo.csv=spaces=false")));
        }
        if (options.leavesQuoteOpen() && hasTextInQuotes()) {
            return Optional.of(new Remedy(
                    options.withoutQuotes(),
                    Note.notice("quotes are taken as text, as they are in " + lineOf(bad.get(0))
                            + ". If they enclose fields, use -D rondo.csv=quote=double")));
        } else if (!options.gives(CsvOption.SHORT_ROWS) && lacksLastFieldMostly()) {
            return Optional.of(
                    new Remedy(
                            options.withShortRows(),
                            Note.warning(
                                    "most rows lack the last field, as " + lineOf(bad.get(0))
                                            + " does, and it is read as null. If they lack another, use -D rondo.csv=short-rows=false")));
        }
        int lines = complete && !options.gives(CsvOption.FOOTER) ? footerLines() : 0;
        if (lines == 0) {
            return Optional.empty();
        }
        return Optional.of(new Remedy(
                options.withFooterLines(lines),
                Note.refusal(lineOf(bad.get(0))
                        + " and what follows it may be a footer, or rows that lack fields. To leave that out, use -D rondo.csv=footer="
                        + lines + ". If those are rows, use -D rondo.csv='footer=0 short-rows'")));
    }

    /** Most files with tabs have no quoting, which the first rows need not show. */
    private boolean hasTextInQuotes() {
        return dialect.syntax().delimiter() == '\t'
                && bad.stream().anyMatch(row -> row.fault() == RowParser.Fault.TEXT_AFTER_QUOTE)
                && bad.stream().allMatch(row -> head.line(row.start()).split("\t", -1).length == width)
                && 10
                                * good.stream()
                                        .filter(row -> row.raw().stream().anyMatch(raw -> raw.startsWith("\"")))
                                        .count()
                        < good.size();
    }

    /** The rows that have the last field show that it is the one: they leave it empty. */
    private boolean lacksLastFieldMostly() {
        return bad.size() > good.size()
                && !good.isEmpty()
                && bad.stream().allMatch(row -> row.fault() == null && row.width() == width - 1)
                && good.stream().allMatch(row -> row.filledWidth() < width);
    }

    /** Blank lines and comments do not count towards their number. */
    private List<String> firstLines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int at = head.start(), left = LINES_FOR_DELIMITER;
                left > 0 && at < CsvText.SAMPLE_BYTES && head.hasLine(at);
                at = head.nextLine(at)) {
            String line = head.line(at);
            lines.add(line);
            left -= line.isBlank() || line.startsWith("#") ? 0 : 1;
        }
        return lines;
    }

    private Optional<String> longDelimiter(List<String> lines) {
        String own = String.valueOf(dialect.syntax().delimiter());
        boolean fits = width > 1 && bad.isEmpty() && head.linesBefore(table.firstRow()) <= 1;
        return LONG_DELIMITERS.stream()
                .filter(delimiter -> lines.size() > 1 && isEven(lines, delimiter))
                .filter(delimiter -> !fits
                        || lines.stream()
                                .noneMatch(line -> line.replace(delimiter, "").contains(own)))
                .findFirst();
    }

    private static boolean isEven(List<String> lines, String delimiter) {
        return lines.get(0).contains(delimiter)
                && lines.stream()
                                .map(line -> line.length()
                                        - line.replace(delimiter, "").length())
                                .distinct()
                                .count()
                        == 1;
    }

    /** The lines from the first bad row on, if they are few and narrow, and follow all good ones. Else 0. */
    private int footerLines() throws IOException {
        if (good.isEmpty()
                || bad.isEmpty()
                || bad.get(0).start() < good.get(good.size() - 1).start()
                || !bad.stream().allMatch(row -> row.fault() == null && RowCheck.mayBeFooter(row.width(), width))) {
            return 0;
        }
        int lines = 0;
        for (int at = bad.get(0).start(); head.hasLine(at); at = head.nextLine(at)) {
            lines += head.line(at).chars().allMatch(WithoutFooter::isBlank) ? 0 : 1;
        }
        return lines <= RowCheck.MAX_FOOTER_LINES ? lines : 0;
    }

    /** Gives clauses on what is renamed or left out, and on the first lines that a job would fail at. */
    void explain(Consumer<Note> notes) {
        List<String> given = table.header().names();
        List<String> names = names();
        List<String> numbered = IntStream.range(0, width)
                .filter(column -> !names.get(column).equals(given.get(column)))
                .mapToObj(names::get)
                .toList();
        if (!numbered.isEmpty()) {
            notes.accept(Note.notice("columns with a repeated name or none are numbered, as "
                    + CsvSetting.literal(numbered.get(0), '"') + " is"));
        }
        comments.stream()
                .limit(1)
                .forEach(row -> notes.accept(Note.notice("comments such as " + lineOf(row) + " are left out")));
        repeatedHeaders.stream()
                .limit(1)
                .forEach(row ->
                        notes.accept(Note.notice("repeats of the header, such as " + lineOf(row) + ", are left out")));
        bad.stream().limit(1).forEach(row -> notes.accept(Note.notice(lineOf(row) + " " + problemOf(row))));
    }

    private String problemOf(Row row) {
        if (row.fault() == RowParser.Fault.OPEN_FOR_TOO_LONG
                && !dialect.options().multiline()) {
            return "has wrong quotes, or a very long field. See whether -D rondo.csv=quote=none or -D rondo.csv=multiline fits";
        } else if (row.fault() != null) {
            boolean backslash = row.fault() == RowParser.Fault.BACKSLASH_BEFORE_QUOTE
                    || head.line(row.start())
                            .contains("\\" + (char) dialect.syntax().quote());
            String escapes = dialect.syntax().escapes() ? "backslash-escapes=false" : "backslash-escapes";
            if (!backslash && !dialect.mayHaveNoQuotes(head.line(row.start()))) {
                return "has wrong quotes. " + RowParser.DOUBLE_THEM;
            }
            return "has wrong quotes. See whether -D rondo.csv=" + (backslash ? escapes : "quote=none") + " fits";
        }
        String problem = "does not have " + table.header().width() + " fields, but " + row.width();
        return row.width() < width
                ? problem + ". To read missing fields as nulls, use -D rondo.csv=short-rows"
                : problem;
    }

    private String lineOf(Row row) {
        return "line " + (head.linesBefore(row.start()) + 1);
    }
}
