package io.rondo.jdbc.postgres;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.RawValues;
import io.rondo.jdbc.read.SourceColumn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HexFormat;
import java.util.Optional;

/** Values come as the text that PostgreSQL prints, and go back as such. */
final class PostgresRawValues extends RawValues {
    static final RawValues INSTANCE = new PostgresRawValues();

    private static final String LARGE_OBJECT = "large object";

    /** The bare number if there is no such object, for which lo_get would end the whole query. */
    private static final String CONTENTS = """
            (CASE WHEN EXISTS (SELECT FROM pg_catalog.pg_largeobject_metadata rondo_objects (rondo_object) WHERE rondo_object = %1$s) \
            THEN lo_get(%1$s)::text ELSE %1$s::text END)""";

    private PostgresRawValues() {}

    /** The server's locale decides how money is printed. */
    @Override
    protected String selectedValue(SourceColumn column) {
        return column.sql()
                + switch (column.typeName()) {
                    case "money" -> "::numeric";
                    case "_money" -> "::numeric[]";
                    default -> "";
                };
    }

    /** A component of bytes gets the contents of a large object, and not its number. */
    @Override
    protected SourceColumn readAs(SourceColumn column, ColumnType wanted) {
        boolean bytes = wanted instanceof ScalarType scalar && scalar.kind() == ScalarType.Kind.BYTES;
        return bytes && column.typeName().equals("oid")
                ? new SourceColumn(this, column.name(), CONTENTS.formatted(column.sql()), LARGE_OBJECT, Types.OTHER, 0)
                : column;
    }

    @Override
    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        return column.isBinary() && !column.isBits() ? row.getBytes(index) : row.getString(index);
    }

    @Override
    protected Optional<Elements> elements(SourceColumn column, Object raw) {
        String type = column.typeName().replaceFirst("^_", "");
        return Optional.of(new Elements(PostgresTexts.array((String) raw, type.equals("box") ? ';' : ','), type));
    }

    @Override
    protected Object ofText(SourceColumn column, String text, String typeName, ScalarType wanted) {
        if (typeName.equals(LARGE_OBJECT)) {
            var advice = new Advice("declare it as Long", "give --type COLUMN=Long");
            return StoredValues.hex(text)
                    .orElseThrow(() -> advice.on(new BadValue(
                            "the oid " + text + " names no large object. To read the numbers, " + advice)));
        }
        return PostgresTexts.value(text, typeName, wanted);
    }

    @Override
    protected Optional<String> bound(SourceColumn column, Object raw) {
        return raw instanceof byte[] bytes
                ? Optional.of("text:\\x" + HexFormat.of().formatHex(bytes))
                : super.bound(column, raw);
    }

    @Override
    protected Optional<String> boundOfText(SourceColumn column, String text) {
        return Optional.of("text:" + text);
    }

    /**
     * A literal without a type, which the server reads as that of the key. With a parameter, the driver would take the
     * operator {@code ?} in the user's query for one too.
     */
    @Override
    protected Clause value(SourceColumn column, String bound) {
        return Clause.of("E'" + Clause.textOf(bound).replace("\\", "\\\\").replace("'", "''") + "'");
    }

    @Override
    protected boolean mayBeLocalTime(SourceColumn column) {
        return column.hasDate() && !column.typeName().equals("timestamptz");
    }

    @Override
    protected int offset(Session session) throws SQLException {
        SessionZone.DATABASE.set(session);
        int seconds = session.query(row -> row.getInt(1), "SELECT extract(timezone FROM statement_timestamp())::int")
                .get(0);
        SessionZone.UTC.set(session);
        return seconds;
    }

    @Override
    protected Clause upTo(Key key, int ahead, int after) {
        SourceColumn column = key.columns().get(0);
        return column.hasDate()
                ? Clause.of(column.sql() + " <= statement_timestamp() + interval '" + (ahead + after) + " s'")
                : Clause.ALWAYS;
    }

    @Override
    protected Optional<Clause> before(SourceColumn column, long epochSecond) {
        return column.hasDate()
                ? Optional.of(Clause.of(column.sql() + " < to_timestamp(" + epochSecond + ")"))
                : Optional.empty();
    }
}
