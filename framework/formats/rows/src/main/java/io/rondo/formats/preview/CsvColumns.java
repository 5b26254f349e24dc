package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.Csv;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.file.Note;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.shape.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The columns of CSV files. */
class CsvColumns extends GuessedSample<List<String>> {
    /** No record has room for so many, and guessing takes long for each. */
    private static final int MAX_COLUMNS = 1000;

    private final String options;
    private final List<String> names = new ArrayList<>();
    private final Map<String, TypeGuess> guesses = new HashMap<>();
    private final Map<String, Integer> filesWith = new HashMap<>();
    private int files;
    private int widest;
    private final List<Note> remarks = new ArrayList<>();

    /** Each is told of the first file that has it. */
    private final Set<Note> clauses = new HashSet<>();

    private CsvPreview first;
    private CsvPreview current;
    private String currentUri;
    private Optional<String> otherOptions = Optional.empty();

    /** @param options as the setting {@code rondo.csv} has them */
    CsvColumns(Preview.Request request, String options) {
        super(request);
        this.options = options;
    }

    @Override
    List<List<String>> read(InputFile file, FileSlice slice, int maxRows) throws IOException {
        current = preview(file, slice, options, maxRows);
        currentUri = slice.uri();

        return current.rows();
    }

    CsvPreview preview(InputFile file, FileSlice slice, String setting, int maxRows) throws IOException {
        return CsvPreview.of(file, slice, setting, maxRows);
    }

    /** Those that a job needs, as Java source; empty if it needs none. */
    final String neededOptions() {
        return first == null ? "" : first.options();
    }

    @Override
    boolean stoppedEarly() {
        return !current.complete();
    }

    @Override
    int badRows() {
        return current.badRows();
    }

    @Override
    void take(List<List<String>> rows) {
        current.warnings().stream().filter(clauses::add).forEach(clause -> remarks.add(clause.in(currentUri)));
        if (current.names().isEmpty()) {
            return;
        }
        first = first == null ? current : first;
        if (otherOptions.isEmpty() && !essential(current).equals(essential(first))) {
            String needed = current.options().isEmpty() ? ": none" : request.lossless() ? "" : ": " + current.options();
            otherOptions = Optional.of("The file " + currentUri + " needs other options than the first" + needed
                    + ". Read it as an input of its own.");
        }
        files++;
        List<String> header =
                current.names().stream().limit(MAX_COLUMNS).map(this::asKnown).toList();
        widest = Math.max(widest, current.names().size());
        names.addAll(header.stream().filter(name -> !guesses.containsKey(name)).toList());
        new HashSet<>(header).forEach(name -> filesWith.merge(name, 1, Integer::sum));
        NumberStyle numbers = numbers(rows);
        for (int i = 0; i < header.size(); i++) {
            TypeGuess guess = guesses.computeIfAbsent(
                    header.get(i), name -> new TypeGuess(hasDecimalCommas(), request.lossless()));
            for (List<String> row : rows) {
                if (guess.add(row.get(i), numbers)) {
                    examples.add(header.get(i), row.get(i));
                }
            }
        }
        for (int row = 0; row < rows.size() && showsMore(); row++) {
            Map<String, Object> values = new HashMap<>();
            for (int i = 0; i < header.size(); i++) {
                values.put(header.get(i), rows.get(row).get(i));
            }
            shown.add(values);
        }
    }

    /** The options without which a job would lose rows, or with which it would lose those of another file. */
    private static String essential(CsvPreview file) {
        return file.options().replace(".withoutEmptyRows()", "").replace("CsvOptions.DEFAULT", "");
    }

    private boolean hasDecimalCommas() {
        return current.delimiter() == ';' || current.options().contains("withDecimalMark(',')");
    }

    /** Another file may spell a name otherwise, and one component reads both. */
    private String asKnown(String name) {
        return guesses.containsKey(name)
                ? name
                : names.stream()
                        .filter(known -> RecordSource.loose(known).equals(RecordSource.loose(name))
                                && !current.names().contains(known))
                        .findFirst()
                        .orElse(name);
    }

    /** Like a job, it lets the columns of numbers settle 1.234 for each other in a file with semicolons. */
    private NumberStyle numbers(List<List<String>> rows) {
        List<String> numbers = new ArrayList<>();
        for (int i = 0;
                current.numbers() == NumberStyle.SEMICOLONS
                        && i < Math.min(MAX_COLUMNS, current.names().size());
                i++) {
            TypeGuess alone = new TypeGuess(true, false);
            List<String> texts = new ArrayList<>();
            for (List<String> row : rows) {
                texts.add(row.get(i));
                alone.add(row.get(i), current.numbers());
            }
            if (Number.class.isAssignableFrom(alone.result(false, doubt -> {}).type())) {
                numbers.addAll(texts);
            }
        }
        return NumberStyle.shownBy(numbers, current.numbers());
    }

    @Override
    Shape.Struct guess(boolean allRows, Consumer<Note> notes) {
        remarks.forEach(notes);
        otherOptions.map(Note::refusal).ifPresent(notes);
        if (widest > MAX_COLUMNS) {
            notes.accept(Note.refusal(
                    request.lossless()
                            ? "It has " + widest + " columns, and the limit is " + MAX_COLUMNS
                                    + ". Divide it, or write a program whose record names the columns that you need."
                            : "Only the first " + MAX_COLUMNS + " of " + widest
                                    + " columns are looked at. A record can name any of them."));
        }
        List<Shape.Member> members = new ArrayList<>();
        Map<String, Doubt> doubts = new LinkedHashMap<>();
        for (String name : names) {
            boolean optional = filesWith.get(name) < files;
            members.add(new Shape.Member(
                    name, guesses.get(name).result(allRows && !optional, doubt -> doubts.put(name, doubt)), optional));
        }
        var advice = new NullAdvice(options);
        doubts.forEach((name, doubt) -> {
            if (!advice.take(name, doubt)) {
                notes.accept(doubt.about(name, request));
            }
        });
        advice.note().ifPresent(notes);
        return new Shape.Struct(members);
    }

    @Override
    String dialect() {
        return first == null ? "" : first.dialect();
    }

    @Override
    String input(String path) {
        return "Csv.rows(" + path + ", Row.class" + (neededOptions().isEmpty() ? "" : ", " + neededOptions()) + ")";
    }

    @Override
    List<Class<?>> imports() {
        return first.options().isEmpty() ? List.of(Csv.class) : List.of(Csv.class, CsvOptions.class);
    }

    @Override
    boolean readsDirectories() {
        return first != null && first.header();
    }

    @Override
    TableLayout layout() {
        return new TableLayout(FileFormat.CSV, first == null ? CsvOptions.DEFAULT : first.needed(), List.of());
    }
}
