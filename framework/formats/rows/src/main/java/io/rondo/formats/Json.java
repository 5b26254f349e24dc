package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.formats.file.RowOutput;
import io.rondo.formats.json.JsonEncoding;
import io.rondo.formats.json.JsonInput;
import io.rondo.formats.json.RowShape;
import java.util.List;
import java.util.stream.Stream;

/** JSON objects as rows. Outputs have one on each line. */
public final class Json {
    private Json() {}

    /**
     * Reads each object as a record whose components are named as its members, keyed by its position in its file. The
     * objects may be on lines, in an array, or one after the other. A row that does not fit fails the job, as does a
     * file in which no member matches a component, or that has a component only in a similar spelling. Free-form JSON is
     * read as a {@code Map<String, Object>}, a {@code List<Object>} or an {@code Object}.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return new JsonInput<>(type, List.of()).at(path);
    }

    /**
     * Reads the objects below a member, such as {@code "results"} in {@code {"count": 2, "results": [...]}}.
     *
     * @param inner the names that lead on from there, if the rows lie deeper
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type, String member, String... inner) {
        return new JsonInput<>(
                        type, Stream.concat(Stream.of(member), Stream.of(inner)).toList())
                .at(path);
    }

    /**
     * Reads each member of an object as a record, as in {@code {"k1": {"n": 1}, "k2": {"n": 2}}}. The column {@code _key}
     * has the member's name. One task reads each file.
     *
     * @param below the names that lead to that object, unless it is at the top
     */
    public static <R> Input<Long, R> members(String path, Class<R> type, String... below) {
        return new JsonInput<>(type, List.of(below), RowShape.MEMBERS).at(path);
    }

    /**
     * Reads each array as a record whose components are its elements, in order. The arrays may be on lines or in an array.
     * One task reads each file.
     *
     * @param below the names that lead to the array of arrays, unless the rows are at the top
     */
    public static <R> Input<Long, R> arrays(String path, Class<R> type, String... below) {
        return new JsonInput<>(type, List.of(below), RowShape.ARRAYS).at(path);
    }

    /**
     * Writes the values, which must be records, to a directory; their components are the columns. Nulls are written
     * too.
     */
    public static Output<Object, Record> rows(String path) {
        return rows(path, NonFinite.TEXT);
    }

    /** Writes the values as JSON, with a choice of how to write NaN and the infinities. */
    public static Output<Object, Record> rows(String path, NonFinite numbers) {
        return new Output<>(path, new RowOutput(new JsonEncoding(numbers == NonFinite.NULL)));
    }

    /** How NaN and the infinities are written. */
    public enum NonFinite {
        /** As strings, such as {@code "NaN"}, which Rondo and pandas read back. PyArrow refuses them among numbers. */
        TEXT,
        /** As null, as pandas and JavaScript write them. Every reader then finds a column of numbers. */
        NULL
    }
}
