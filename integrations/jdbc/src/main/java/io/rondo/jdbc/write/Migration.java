package io.rondo.jdbc.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.row.RowType;
import io.rondo.formats.table.Tables;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.sql.SqlWords;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * How a table's columns differ from those of a record that it mirrors. Columns are added
 * and widened with the load. They are dropped after it, since MariaDB cannot undo that.
 */
public final class Migration {
    private static final Map<String, Integer> WHOLE_DIGITS =
            Map.of("tinyint", 3, "smallint", 5, "mediumint", 7, "int", 10, "integer", 10, "bigint", 19);
    private static final Set<String> DECIMALS = Set.of("numeric", "decimal");
    private static final Set<String> SINGLES = Set.of("real", "float");
    private static final Set<String> PRINTABLE =
            Set.of("double", "boolean", "uuid", "date", "time", "timestamp", "datetime");

    private final Server server;
    private final String table;
    private final LoadRules mode;
    private final List<RowType.Field> fields;
    private final Map<String, SqlType> present;
    private final List<String> kept = new ArrayList<>();
    private final List<String> dropped;

    /** The types of these columns, by their bare names. */
    private final Map<String, String> added = new LinkedHashMap<>();

    private final Map<String, String> widened = new LinkedHashMap<>();
    private final Map<String, SizeLimit> limited = new LinkedHashMap<>();

    /**
     * @param row its components with a default need no column
     * @param key the places of the primary key's components
     */
    Migration(Server server, String table, RowType<?> row, List<Integer> key, LoadRules mode) throws SQLException {
        this.mode = mode;
        this.fields = row.fields();
        DeclaredTypes source = mode.declared();
        this.server = server;
        this.table = table;
        this.present = server.columns(table);
        this.dropped = new ArrayList<>(present.keySet());
        for (int i = 0; i < row.fields().size(); i++) {
            int place = i;
            RowType.Field field = row.fields().get(i);
            String declared = server.declare(field.type(), key.contains(i) ? key.size() : 0);
            Optional<String> column = present.containsKey(field.name())
                    ? Optional.of(field.name())
                    : dropped.stream()
                            .filter(name -> row.fieldOf(name) == place)
                            .findFirst();
            if (column.isPresent()) {
                dropped.remove(column.get());
                if (!mode.widens(field.name())) {
                    kept.add(column.get());
                } else if (server.takesTextForNumber(present.get(column.get()), field.type())) {
                    widened.put(column.get(), declared);
                } else if (!follows(source, field.name(), column.get(), present.get(column.get()))) {
                    // In SQLite only a decimal can outgrow its column. A program can round it, and a key cannot change
                    // its type.
                    if (server.hasWidths()
                            || (mode.copies() && !key.contains(i) && row.classOf(i) == BigDecimal.class)) {
                        compare(column.get(), present.get(column.get()), declared);
                    } else {
                        kept.add(column.get());
                    }
                }
            } else if (!row.hasDefault(i)) {
                added.put(field.name(), source.declare(server, field, key.contains(i) ? key.size() : 0));
            }
        }
        if (!dropped.isEmpty()) {
            dropped.removeAll(server.addedByServer(table));
        }
    }

    /** Returns whether the type that the source declares has settled what becomes of the column. */
    private boolean follows(DeclaredTypes source, String field, String name, SqlType column) throws SQLException {
        Optional<SqlType> grown = source.grown(server, field, column);
        if (grown.isEmpty() && !source.isKept(server, field, column)) {
            return false;
        }
        server.mirroredType(table, name, grown.orElse(column), grown.isPresent(), source.charset(server, field))
                .ifPresentOrElse(type -> widened.put(name, type), () -> kept.add(name));
        return true;
    }

    private void compare(String name, SqlType column, String declared) {
        Optional<String> wider = wider(column, declared);
        if (wider.isPresent()) {
            widened.put(name, wider.get());
        } else {
            SizeLimit.of(server, column, SqlType.of(declared, false))
                    .ifPresentOrElse(limit -> limited.put(name, limit), () -> kept.add(name));
        }
    }

    /** The type that holds the values of both; empty if the column has it, or none is known. */
    private Optional<String> wider(SqlType column, String declared) {
        SqlType wanted = SqlType.of(declared.replace("[]", ""), declared.endsWith("[]"));
        if (!server.hasWidths() || column.array() != wanted.array()) {
            return Optional.empty();
        } else if (isExact(column) && isExact(wanted)) {
            if (covers(column, wanted)) {
                return Optional.empty();
            }
            int scale = Math.max(scale(column), scale(wanted));
            return Optional.of(
                    covers(wanted, column)
                            ? declared
                            : "decimal(" + (Math.max(wholeDigits(column), wholeDigits(wanted)) + scale) + ", " + scale
                                    + ")" + (column.array() ? "[]" : ""));
        }
        String kind = column.kind();
        boolean widens = switch (wanted.kind()) {
            case "double" -> SINGLES.contains(kind) || (WHOLE_DIGITS.containsKey(kind) && !kind.equals("bigint"));
            case "timestamp", "timestamptz", "datetime" -> kind.equals("date");
            case "text", "longtext", "varchar" -> isExact(column) || SINGLES.contains(kind) || PRINTABLE.contains(kind);
            default -> false;
        };
        return widens ? Optional.of(declared) : Optional.empty();
    }

    private static boolean isExact(SqlType type) {
        return WHOLE_DIGITS.containsKey(type.kind()) || DECIMALS.contains(type.kind());
    }

    /** A whole type holds only some of the numbers with its digits. */
    private static boolean covers(SqlType type, SqlType other) {
        int partial = WHOLE_DIGITS.containsKey(type.kind()) && DECIMALS.contains(other.kind()) ? 1 : 0;
        return wholeDigits(type) - partial >= wholeDigits(other) && scale(type) >= scale(other);
    }

    private static int wholeDigits(SqlType type) {
        return WHOLE_DIGITS.getOrDefault(type.kind(), type.size() < 0 ? Integer.MAX_VALUE : type.size() - type.scale());
    }

    private static int scale(SqlType type) {
        return DECIMALS.contains(type.kind()) ? type.scale() : 0;
    }

    /** The columns that stay as they are. */
    List<String> kept() {
        return kept;
    }

    public Set<String> added() {
        return added.keySet();
    }

    List<String> dropped() {
        return dropped;
    }

    public boolean isEmpty() {
        return added.isEmpty() && widened.isEmpty() && dropped.isEmpty();
    }

    /** The staged types of the columns that are added, or are or may be widened. */
    Map<String, String> changed() throws SQLException {
        Map<String, String> all = new LinkedHashMap<>(widened);
        all.putAll(added);
        for (var column : limited.entrySet()) {
            all.put(column.getKey(), column.getValue().roomy() + server.collation(table, column.getKey()) + " NULL");
        }
        return all;
    }

    /** Old rows could not be matched by a key that they lack, and new ones need a value in the primary key. */
    void requireSameKey(List<String> key) throws SQLException {
        List<String> primary = dropped.isEmpty()
                ? List.of()
                : new Relation(server.session, table)
                        .primaryKey().stream().map(SqlWords::name).toList();
        if (key.stream().anyMatch(added::containsKey)
                || dropped.stream().map(server::quoted).map(SqlWords::name).anyMatch(primary::contains)) {
            throw new IllegalPlan("The key of " + table
                    + " has other columns than that of the new rows. Rename them there too, or run DROP TABLE " + table
                    + " to have it copied anew."
                    + (mode.keepsTypes() && added.isEmpty()
                            ? " To keep its columns and keys, give --replace-rows in place of --overwrite."
                            : ""));
        }
    }

    public Tables.Changes changes() throws SQLException {
        List<String> certain = new ArrayList<>();
        List<String> possible = new ArrayList<>();
        added.forEach((column, type) -> certain.add("it adds " + column + " " + type));
        if (mode.mirrors()) {
            widened.forEach((column, type) -> certain.add(retyping(column, type)));
            dropped.forEach(column -> certain.add("it drops " + column));
            limited.keySet().forEach(column -> possible.add("it widens " + column + " beyond " + present.get(column)));
            if (!mode.keepsTypes()) {
                server.requiredColumns(table).stream()
                        .filter(column -> !dropped.contains(column))
                        .forEach(column -> possible.add(relaxing(column)));
            }
        }
        return new Tables.Changes(certain, possible);
    }

    private String retyping(String column, String type) {
        return "it turns " + column + " from " + present.get(column) + " into " + type;
    }

    private static String relaxing(String column) {
        return "it allows nulls in " + column;
    }

    private void tell(String change) {
        Connectors.notice("For its values, the job changes the table " + table + ": " + change + ".");
    }

    /**
     * Tells the user of the changes that only the values show.
     *
     * @param staged the job's rows as an item of FROM
     */
    List<String> statements(String staged) throws SQLException {
        List<String> statements = new ArrayList<>();
        for (RowType.Field field : fields) {
            if (added.containsKey(field.name())) {
                statements.add(server.addition(
                        table, field.name(), server.fitted(table, field, added.get(field.name()), staged)));
            }
        }
        Set<String> relaxed = new HashSet<>();
        for (String column : server.requiredColumns(table)) {
            if (dropped.contains(column)
                    || (!mode.keepsTypes()
                            && !server.rows("SELECT 1 FROM " + staged + " WHERE " + server.quoted(column)
                                            + " IS NULL LIMIT 1")
                                    .isEmpty())) {
                relaxed.add(column);
            }
        }
        Map<String, String> types = new LinkedHashMap<>(widened);
        for (var column : limited.entrySet()) {
            column.getValue()
                    .needed(server, server.quoted(column.getKey()), staged)
                    .ifPresent(type -> types.put(column.getKey(), type));
        }
        Set<String> altered = new TreeSet<>(relaxed);
        altered.addAll(types.keySet());
        for (String column : altered) {
            if (limited.containsKey(column) && types.containsKey(column)) {
                tell(retyping(column, types.get(column)));
            }
            if (relaxed.contains(column) && !dropped.contains(column)) {
                tell(relaxing(column));
            }
            statements.addAll(server.alterations(
                    table, column, Optional.ofNullable(types.get(column)), relaxed.contains(column)));
        }
        return statements;
    }
}
