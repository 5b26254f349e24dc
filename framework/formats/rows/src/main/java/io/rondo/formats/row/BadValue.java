package io.rondo.formats.row;

/** A value or a column does not fit the record. The message is a clause; the caller adds the file and the place. */
public final class BadValue extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    private static final int QUOTED_CHARS = 80;

    private final String column;
    private final String problem;

    public BadValue(String problem) {
        this("", problem, null);
    }

    public BadValue(String problem, Throwable cause) {
        this("", problem, cause);
    }

    private BadValue(String column, String problem, Throwable cause) {
        super(column.isEmpty() ? problem : "in column " + column + ", " + problem, cause);
        this.column = column;
        this.problem = problem;
    }

    /** The same problem within a column. Calls from the inside out give a path such as {@code address.zip}. */
    public BadValue in(String outer) {
        return new BadValue(column.isEmpty() ? outer : outer + "." + column, problem, getCause());
    }

    /** The data has another shape than the record, such as a list in the place of a number. */
    public static BadValue mismatch(String found, ColumnType wanted) {
        return new BadValue(found + " cannot be read as " + wanted);
    }

    static String quoted(String text) {
        return '"' + (text.length() > QUOTED_CHARS ? text.substring(0, QUOTED_CHARS) + "..." : text) + '"';
    }
}
