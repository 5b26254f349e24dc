package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.Json;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.json.JsonFile;
import io.rondo.formats.json.JsonSample;
import io.rondo.formats.json.RowShape;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.format.TextCharset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of JSON files. */
final class JsonColumns extends GuessedSample<Map<String, Object>> {
    /** An object with more names than these is taken for a map. */
    private static final int MAX_MEMBERS = 100;

    /** A String reads any value as its JSON text. */
    private static final Shape.Scalar ANY = new Shape.Scalar(String.class);

    private final Values rows = new Values();
    private JsonSample first;
    private JsonSample current;

    JsonColumns(Preview.Request request) {
        super(request);
    }

    @Override
    List<Map<String, Object>> read(InputFile file, FileSlice slice, int maxRows) throws IOException {
        current = JsonSample.of(new JsonFile(file, slice, TextCharset.named(request.settings())), maxRows);
        first = first == null ? current : first;
        return current.rows();
    }

    @Override
    int badRows() {
        return current.badRows();
    }

    @Override
    void take(List<Map<String, Object>> found) {
        for (Map<String, Object> row : found) {
            rows.add(row);
            row.forEach(examples::add);
            if (showsMore()) {
                shown.add(new LinkedHashMap<>(row));
            }
        }
    }

    @Override
    Shape.Struct guess(boolean allRows, Consumer<Note> notes) {
        doubt().ifPresent(notes);
        return rows.struct("", 0, allRows, notes);
    }

    private Optional<Note> doubt() {
        if (first.rowShape() == RowShape.MEMBERS) {
            return Optional.of(Note.notice("There is a row for each member, and _key has its name."
                    + forAuthors(" Json.rows reads the whole object as one row.")));
        } else if (first.rowShape() == RowShape.ARRAYS) {
            return Optional.of(
                    Note.notice("There is a row for each array, also for a first one that names the columns."));
        } else if (!first.members().isEmpty()) {
            return Optional.of(Note.warning(
                    "The rows are the objects below " + RecordSource.literal(String.join(".", first.members()))
                            + ", and the rest of the file is left out."
                            + forAuthors(" Without that name, Json.rows reads the whole object as one row.")));
        }
        boolean byColumn = first.rows().size() == 1
                && first.rows().get(0).values().stream()
                        .allMatch(value -> value instanceof Map<?, ?> column && column.containsKey("0"));
        return Optional.of(Note.notice(
                        "The file is one row. It seems to have an object for each column, as pandas writes by default. Write it"
                                + " with orient=\"records\" instead."))
                .filter(any -> byColumn);
    }

    private String forAuthors(String advice) {
        return request.lossless() ? "" : advice;
    }

    @Override
    String dialect() {
        return first.shape();
    }

    @Override
    String input(String path) {
        return first.members().stream()
                .map(member -> ", " + RecordSource.literal(member))
                .collect(Collectors.joining("", "Json." + first.rowShape().method() + "(" + path + ", Row.class", ")"));
    }

    @Override
    List<Class<?>> imports() {
        return List.of(Json.class);
    }

    /** The values at one place of all rows, such as those of a member, or all elements of its arrays. */
    private final class Values {
        private final TypeGuess scalar = new TypeGuess(false, request.lossless());
        private final Map<String, Values> members = new LinkedHashMap<>();
        private Values elements;
        private long objects;
        private long arrays;
        private long scalars;

        void add(Object value) {
            if (value instanceof Map<?, ?> object) {
                objects++;
                object.forEach((name, member) -> members.computeIfAbsent((String) name, unknown -> new Values())
                        .add(member));
            } else if (value instanceof List<?> array) {
                arrays++;
                elements = elements == null ? new Values() : elements;
                array.forEach(elements::add);
            } else if (value instanceof String text) {
                scalars++;
                scalar.addQuoted(text);
            } else if (value != null) {
                scalars++;
                scalar.addTyped(value);
            }
        }

        private Shape shape(String path, int depth, boolean allRows, long places, Consumer<Note> notes) {
            if (objects + arrays == 0) {
                return scalar.result(
                        allRows && scalars == places,
                        doubt -> notes.accept((depth == 0 ? doubt : doubt.nested()).about(path, request)));
            } else if (depth >= ReadableColumns.MAX_DEPTH - 1) {
                notes.accept(Note.notice("The column " + RecordSource.literal(path)
                        + " is left as JSON text, since it is nested too deeply."));
                return ANY;
            } else if (objects + scalars == 0) {
                return new Shape.ListOf(elements.shape(path, depth + 1, allRows, -1, notes));
            } else if (arrays + scalars > 0) {
                return ANY;
            }
            return members.isEmpty() || members.size() > MAX_MEMBERS
                    ? new Shape.MapOf(ANY, ANY)
                    : struct(path + ".", depth + 1, allRows, notes);
        }

        Shape.Struct struct(String prefix, int depth, boolean allRows, Consumer<Note> notes) {
            List<Shape.Member> found = new ArrayList<>();
            members.forEach((name, place) ->
                    found.add(new Shape.Member(name, place.shape(prefix + name, depth, allRows, objects, notes))));
            return new Shape.Struct(found);
        }
    }

    @Override
    TableLayout layout() {
        return new TableLayout(
                FileFormat.JSON,
                CsvOptions.DEFAULT,
                Stream.concat(Stream.of(first.rowShape().name()), first.members().stream())
                        .toList());
    }
}
