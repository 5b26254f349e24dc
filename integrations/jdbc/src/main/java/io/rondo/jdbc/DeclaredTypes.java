package io.rondo.jdbc;

import io.rondo.formats.row.RowType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The types of a copy's source, which its columns keep in a database of the same kind. Without them a column gets the
 * widest type for its Java class, so that {@code jsonb} becomes text and MySQL's {@code TIMESTAMP} loses its zone.
 *
 * @param types by bare names; each has its dialect, its character set or a hyphen, and its SQL, with spaces between them
 */
record DeclaredTypes(Map<String, String> types) {
    static final DeclaredTypes NONE = new DeclaredTypes(Map.of());

    /** The character set of MariaDB and MySQL that holds the text of all others. */
    static final String UNICODE = "utf8mb4";

    private static final String NO_CHARSET = "-";

    static final String JSONB = Dialect.POSTGRES + " " + NO_CHARSET + " jsonb";

    /** A catalog's text goes into another server's statements. MySQL's has a question mark for a character that it lacks. */
    private static final Pattern SAFE = Pattern.compile(
            "\\w+ [\\w-]+ (?:[\\w .]++(?:\\([\\w ,-]++\\))?[\\w ]*+(?:\\[])?|(?:enum|set)\\((?:'[^'\\\\?]*+',?)++\\))");

    /** A user's type may differ in the target, or be dropped with the source's schema. The reg types name the source's objects. */
    private static final String IS_STANDARD = """
            SELECT 1 FROM pg_type t WHERE oid = to_regtype(?) AND typname !~ '^reg' AND typtype <> 'c'
              AND (typnamespace = 'pg_catalog'::regnamespace
                OR EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_type'::regclass AND objid = t.oid AND deptype = 'e'))""";

    /** Both MariaDB and MySQL have these types, and take their values as they were read. */
    private static final Pattern OF_MARIADB = Pattern.compile("(tiny|small|medium|big)?int|decimal|float|double|bit"
            + "|(var)?(char|binary)|(tiny|medium|long)?(text|blob)|enum|set|json|date|time|datetime|timestamp|year");

    private static final Set<String> SIZED = Set.of("char", "character", "bit", "bit varying", "binary", "varbinary");

    private static final List<List<String>> RISING = List.of(
            List.of("tinytext", "text", "mediumtext", "longtext"),
            List.of("tinyblob", "blob", "mediumblob", "longblob"));

    /** The types that pad, trim, rewrite or round a text without an error, and those that a source may turn them into. */
    private static final Pattern NORMALISING = Pattern.compile("char|character|jsonb|interval.*");

    private static final Pattern VERBATIM = Pattern.compile("text|json|interval|(varchar|character varying).*");

    private static final Pattern MEMBER = Pattern.compile("(?:'[^']*+')++");

    private record Declared(SqlType type, String charset) {}

    static DeclaredTypes of(Relation table) throws SQLException {
        Session session = table.session();
        Map<String, String> types = new HashMap<>();
        String plain = session.dialect() + " " + NO_CHARSET + " ";
        switch (session.dialect()) {
            case POSTGRES ->
                PostgresServer.columns(session, table.sql()).forEach((name, type) -> types.put(name, plain + type));
            case MARIADB -> {
                for (MariaDbColumn column : MariaDbColumn.of(table)) {
                    String charset = column.collation() == null
                            ? NO_CHARSET
                            : column.collation().split("_", 2)[0];
                    types.put(column.name(), Dialect.MARIADB + " " + charset + " " + column.type());
                }
                // The copy's key has whole columns, for which these are too long.
                Clause.of("SHOW KEYS FROM " + table.sql() + " WHERE Key_name = 'PRIMARY' AND Sub_part IS NOT NULL")
                        .query(session, row -> types.remove(row.getString("Column_name")));
            }
            case SQLITE ->
                Clause.of("PRAGMA table_xinfo(" + table.sql() + ")")
                        .query(session, row -> types.put(row.getString("name"), plain + row.getString("type")));
            case OTHER -> {}
        }
        return new DeclaredTypes(types);
    }

    private Optional<Declared> find(Server server, String column) {
        return Optional.ofNullable(types.get(column))
                .filter(SAFE.asMatchPredicate())
                .map(text -> text.split(" ", 3))
                .filter(words -> words[0].equals(server.session.dialect().name()))
                .map(words -> new Declared(
                        SqlType.of(words[2].replaceFirst("\\[]$", ""), words[2].endsWith("[]")), words[1]));
    }

    /** As {@link Server#declare}, but with the source's type if the server has it. */
    String declare(Server server, RowType.Field field, int keyColumns) throws SQLException {
        String usual = server.declare(field.type(), keyColumns);
        Optional<Declared> declared = find(server, field.name());
        if (declared.isEmpty()) {
            return usual;
        } else if (server instanceof MariaDbServer mariaDb) {
            return inMariaDb(mariaDb, declared.get(), keyColumns > 0).orElse(usual);
        }
        SqlType type = declared.get().type();
        boolean fits = server instanceof PostgresServer
                ? !server.session.texts(IS_STANDARD, type.text()).isEmpty()
                : affinity(type.text()).equals(affinity(usual));
        return fits ? type.toString() : usual;
    }

    private static Optional<String> inMariaDb(MariaDbServer server, Declared declared, boolean inKey)
            throws SQLException {
        SqlType type = declared.type();
        if (!OF_MARIADB.matcher(type.kind()).matches()) {
            return server.hasType(type.text()) ? Optional.of(type.text()) : Optional.empty();
        } else if (type.kind().equals("timestamp")) { // an older server would make a bare one follow the clock
            return Optional.of(type + (inKey ? " DEFAULT CURRENT_" + type : " NULL"));
        }
        String charset = declared.charset();
        return Optional.of(type
                + (charset.equals(NO_CHARSET)
                        ? ""
                        : " CHARACTER SET " + charset + " COLLATE " + server.exactCollation(charset)));
    }

    /** SQLite's rule for how a column converts values. One whose values do not fit its type needs another affinity. */
    private static String affinity(String type) {
        return Stream.of("int", "char|clob|text", "blob", "real|floa|doub")
                .filter(words -> type.matches("(?i).*(" + words + ").*"))
                .findFirst()
                .orElse("");
    }

    boolean isUnicode(Server server, String name) {
        return find(server, name)
                .filter(declared -> declared.charset().equals(UNICODE))
                .isPresent();
    }

    /** Whether the target's column has the type of its source, and so holds all of its values. */
    boolean isKept(Server server, String name, SqlType column) {
        return find(server, name)
                .map(Declared::type)
                .filter(type -> type.name().equals(column.name())
                        && type.holdsAs(column)
                        && members(column).containsAll(members(type)))
                .isPresent();
    }

    /** The source's type if it is a larger form of the column's, in a way that no Java class shows. */
    Optional<SqlType> grown(Server server, String name, SqlType column) {
        return find(server, name)
                .map(Declared::type)
                .filter(type ->
                        !(server instanceof SqliteServer) && type.array() == column.array() && exceeds(type, column));
    }

    private static boolean exceeds(SqlType type, SqlType column) {
        if (NORMALISING.matcher(column.name()).matches()
                && VERBATIM.matcher(type.text()).matches()) {
            return !type.text().equals(column.text())
                    && (type.size() < 0 || (column.size() >= 0 && type.size() >= column.size()));
        } else if (!type.name().equals(column.name())) {
            return RISING.stream()
                    .anyMatch(names ->
                            names.contains(column.name()) && names.indexOf(type.name()) > names.indexOf(column.name()));
        } else if (SIZED.contains(type.name()) || (type.array() && type.name().equals("character varying"))) {
            return column.size() >= 0 && (type.size() < 0 || type.size() > column.size());
        }
        return members(type).size() > members(column).size() && members(type).containsAll(members(column));
    }

    /** Those of an enum or a set. */
    private static List<String> members(SqlType type) {
        return MEMBER.matcher(type.text())
                .results()
                .map(member -> member.group())
                .toList();
    }
}
