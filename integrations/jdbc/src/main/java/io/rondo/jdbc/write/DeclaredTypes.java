package io.rondo.jdbc.write;

import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Dialect;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.sql.SqlType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The types of a copy's source, which its columns keep in a database of the same kind. Without them a column gets the
 * widest type for its Java class, so that {@code jsonb} becomes text and MySQL's {@code TIMESTAMP} loses its zone.
 *
 * @param types by bare names; each has its dialect, its character set or a hyphen, and its SQL, with spaces between them
 */
public record DeclaredTypes(Map<String, String> types) {
    static final DeclaredTypes NONE = new DeclaredTypes(Map.of());

    /** A catalog's text goes into another server's statements. MySQL's has a question mark for a character that it lacks. */
    private static final Pattern SAFE = Pattern.compile(
            "\\w+ [\\w-]+ (?:[\\w .]++(?:\\([\\w ,-]++\\))?[\\w ]*+(?:\\[])?|(?:enum|set)\\((?:'[^'\\\\?]*+',?)++\\))");

    private static final Set<String> SIZED = Set.of("char", "character", "bit", "bit varying", "binary", "varbinary");

    private static final List<List<String>> RISING = List.of(
            List.of("tinytext", "text", "mediumtext", "longtext"),
            List.of("tinyblob", "blob", "mediumblob", "longblob"));

    /** The types that pad, trim, rewrite or round a text without an error, and those that a source may turn them into. */
    private static final Pattern NORMALISING = Pattern.compile("char|character|jsonb|interval.*");

    private static final Pattern VERBATIM = Pattern.compile("text|json|interval|(varchar|character varying).*");

    private static final Pattern MEMBER = Pattern.compile("(?:'[^']*+')++");

    public record Declared(SqlType type, String charset) {}

    public static DeclaredTypes of(Relation table) throws SQLException {
        Map<String, String> types = new HashMap<>();
        table.catalog()
                .declaredTypes(table)
                .forEach((name, type) -> types.put(name, text(table.session().dialect(), type)));
        return new DeclaredTypes(types);
    }

    public static String text(Dialect dialect, Catalog.DeclaredType type) {
        return dialect.name() + " " + type.charset() + " " + type.type();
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
        return declared.isEmpty()
                ? usual
                : server.declare(declared.get(), usual, keyColumns > 0).orElse(usual);
    }

    String charset(Server server, String name) {
        return find(server, name).map(Declared::charset).orElse("");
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
                .filter(type -> server.hasWidths() && type.array() == column.array() && exceeds(type, column));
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
