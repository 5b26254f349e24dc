package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.Json;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.json.JsonFile;
import io.rondo.formats.json.JsonSample;
import io.rondo.formats.json.PlaceSearch;
import io.rondo.formats.json.RowPlace;
import io.rondo.formats.json.RowShape;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.format.TextCharset;
import java.io.IOException;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of JSON files. */
final class JsonColumns extends GuessedSample<Map<String, Object>> {
    /** An object with more names than these is taken for a map. */
    private static final int MAX_MEMBERS = 100;

    private static final Shape.Scalar TEXT = new Shape.Scalar(String.class);

    private final Values rows = new Values();
    private RowPlace place;

    /** The last file in which the rows were searched. */
    private FileSlice searched;

    private JsonSample first;
    private JsonSample current;

    JsonColumns(Preview.Request request) {
        super(request);
    }

    @Override
    List<Map<String, Object>> read(InputFile file, FileSlice slice, int maxRows) throws IOException {
        var json = new JsonFile(file, slice, TextCharset.named(request.settings()));
        if (place == null) {
            place = PlaceSearch.in(json, request.part());
        } else if (!slice.equals(searched) && request.part().isEmpty()) {
            PlaceSearch.confirm(json, place);
        }
        searched = slice;
        current = JsonSample.of(json, place, maxRows);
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
        String below = RecordSource.literal(place.path());
        if (place.shape() == RowShape.MEMBERS) {
            notes.accept(Note.notice("There is a row for each member, and _key has its name."
                    + forAuthors(" Json.rows reads the whole object as one row.")));
        } else if (place.shape() == RowShape.ARRAYS) {
            notes.accept(Note.notice("There is a row for each array, also for a first one that names the columns."));
        } else if (!place.members().isEmpty() && request.part().isEmpty()) {
            notes.accept(
                    rows.objects == 0
                            ? Note.refusal("The array " + below + " has no rows, and so no columns. "
                                    + PlaceSearch.otherWays())
                            : Note.warning("The rows are the objects below " + below
                                    + ", and the rest of the file is left out. --json-path chooses other rows."
                                    + forAuthors(" Without that name, Json.rows reads the whole object as one row.")));
        }
        return rows.struct("", 0, allRows, notes);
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
        return place.members().stream()
                .map(member -> ", " + RecordSource.literal(member))
                .collect(Collectors.joining("", "Json." + place.shape().method() + "(" + path + ", Row.class", ")"));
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
        private long strings;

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
                strings++;
                scalar.addQuoted(text);
            } else if (value != null) {
                scalars++;
                scalar.addTyped(value);
            }
        }

        private Shape shape(String path, int depth, boolean allRows, long places, Consumer<Note> notes) {
            if (objects + arrays + scalars == 0 && !allRows && request.lossless()) {
                return Shape.Scalar.UNSEEN;
            } else if (objects + arrays == 0) {
                List<Doubt> doubts = new ArrayList<>();
                Shape.Scalar guess = scalar.result(allRows && scalars == places, doubts::add);
                if (strings == 0 || strings == scalars) {
                    doubts.forEach(doubt -> notes.accept((depth == 0 ? doubt : doubt.nested()).about(path, request)));
                }
                // Texts and times are written as strings, which would change a number or a boolean.
                boolean quoted = guess.equals(TEXT) || Temporal.class.isAssignableFrom(guess.type());
                return quoted && strings < scalars ? Shape.Scalar.DOCUMENT : guess;
            } else if (depth >= ReadableColumns.MAX_DEPTH - 1) {
                notes.accept(Note.notice("The column " + RecordSource.literal(path)
                        + " is left as JSON text, since it is nested too deeply."));
                return Shape.Scalar.DOCUMENT;
            } else if (objects + scalars == 0) {
                return new Shape.ListOf(elements.shape(path, depth + 1, allRows, -1, notes));
            } else if (arrays + scalars > 0) {
                return Shape.Scalar.DOCUMENT;
            }
            return members.isEmpty() || members.size() > MAX_MEMBERS
                    ? new Shape.MapOf(TEXT, hasOnlyStrings() ? TEXT : Shape.Scalar.DOCUMENT)
                    : struct(path + ".", depth + 1, allRows, notes);
        }

        private boolean hasOnlyStrings() {
            return members.values().stream().anyMatch(member -> member.strings > 0)
                    && members.values().stream()
                            .allMatch(member -> member.objects + member.arrays + member.scalars == member.strings);
        }

        Shape.Struct struct(String prefix, int depth, boolean allRows, Consumer<Note> notes) {
            List<Shape.Member> found = new ArrayList<>();
            members.forEach((name, values) ->
                    found.add(new Shape.Member(name, values.shape(prefix + name, depth, allRows, objects, notes))));
            return new Shape.Struct(found);
        }
    }

    @Override
    TableLayout layout() {
        return new TableLayout(
                FileFormat.JSON,
                CsvOptions.DEFAULT,
                Stream.concat(Stream.of(place.shape().name()), place.members().stream())
                        .toList());
    }
}
