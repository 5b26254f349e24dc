package io.rondo.jdbc.postgres;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ScalarType;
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
                ? new SourceColumn(this, column.name(), "lo_get(" + column.sql() + ")", "bytea", Types.BINARY, 0)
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
    protected Clause value(String bound) {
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
