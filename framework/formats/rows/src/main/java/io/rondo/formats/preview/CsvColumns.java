package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.Csv;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.shape.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The columns of CSV files. */
final class CsvColumns extends GuessedSample<List<String>> {
    private final String options;
    private final List<String> names = new ArrayList<>();
    private final Map<String, TypeGuess> guesses = new HashMap<>();
    private final Map<String, Integer> filesWith = new HashMap<>();
    private int files;
    private long badRows;
    private CsvPreview first;
    private CsvPreview current;

    /** @param options as the setting {@code rondo.csv} has them */
    CsvColumns(Preview.Request request, String options) {
        super(request);
        this.options = options;
    }

    @Override
    List<List<String>> read(InputFile file, FileSlice slice, int maxRows) throws IOException {
        current = CsvPreview.of(file, slice, options, maxRows);
        return current.rows();
    }

    @Override
    boolean stoppedEarly() {
        return !current.complete();
    }

    @Override
    void take(List<List<String>> rows) {
        first = first == null ? current : first;
        files++;
        badRows += current.badRows();
        List<String> header = current.names();
        names.addAll(header.stream().filter(name -> !guesses.containsKey(name)).toList());
        new HashSet<>(header).forEach(name -> filesWith.merge(name, 1, Integer::sum));
        for (int i = 0; i < header.size(); i++) {
            TypeGuess guess = guesses.computeIfAbsent(header.get(i), name -> new TypeGuess());
            for (List<String> row : rows) {
                guess.add(row.get(i), current.numbers());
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

    @Override
    Shape.Struct guess(boolean allRows, Consumer<String> notes) {
        if (badRows > 0) {
            notes.accept((badRows == 1 ? "A row does" : badRows + " rows do") + " not fit the columns. A job fails"
                    + " there, unless it sets such rows aside, as with --rejects.");
        }
        List<Shape.Member> members = new ArrayList<>();
        for (String name : names) {
            boolean optional = filesWith.get(name) < files;
            members.add(new Shape.Member(
                    name, guesses.get(name).result(allRows && !optional, doubtsAbout(name, notes)), optional));
        }
        return new Shape.Struct(members);
    }

    @Override
    String dialect() {
        return first.dialect();
    }

    @Override
    String input(String path) {
        return "Csv.rows(" + path + ", Row.class" + (first.options().isEmpty() ? "" : ", " + first.options()) + ")";
    }

    @Override
    List<Class<?>> imports() {
        return first.options().isEmpty() ? List.of(Csv.class) : List.of(Csv.class, CsvOptions.class);
    }

    @Override
    boolean readsDirectories() {
        return first.header();
    }
}
