package io.rondo.tests.processes;

import io.rondo.testing.database.Clients;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A database whose rows, columns and tables change at random. Each change of a row raises its {@code changed}. */
final class ChangingDatabase {
    private static final int MAX_TABLES = 5;
    private static final List<String> TYPES = List.of("smallint", "int", "decimal(6, 2)", "varchar(20)", "date");

    /** Iceberg can follow only some of these without new files. */
    private static final Map<String, String> WIDER = Map.of(
            "smallint",
            "int",
            "int",
            "bigint",
            "bigint",
            "varchar(20)",
            "decimal(6, 2)",
            "decimal(20, 2)",
            "decimal(20, 2)",
            "decimal(24, 4)",
            "varchar(20)",
            "text");

    /** The statements so far that change no rows. */
    final List<String> migrations = new ArrayList<>();

    private final Connection connection;
    private final boolean postgres;
    private final Random random;
    private final List<Table> tables = new ArrayList<>();
    private int serial;

    private static final class Table {
        final String name;
        final Map<String, String> types = new LinkedHashMap<>();
        String key = "id";
        long firstId;

        Table(String name) {
            this.name = name;
        }
    }

    ChangingDatabase(Connection connection, Random random) throws SQLException {
        this.connection = connection;
        this.postgres = connection.getMetaData().getURL().startsWith("jdbc:postgresql");
        this.random = random;
        create(true);
        create(false);
    }

    List<String> tables() {
        return tables.stream().map(table -> table.name).toList();
    }

    void passDay() throws SQLException {
        for (int left = random.nextInt(4); left > 0; left--) {
            migrate(any(tables));
        }
        for (Table table : tables) {
            for (int left = random.nextInt(3); left > 0; left--) {
                changeRows(table);
            }
        }
    }

    private <T> T any(Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }

    private void create(boolean keyed) throws SQLException {
        Table table = new Table("t" + ++serial);
        tables.add(table);
        define("CREATE TABLE " + table.name + " (id int" + (keyed ? " PRIMARY KEY" : "") + ", changed bigint)");
        addColumn(table);
        insert(table);
    }

    private void migrate(Table table) throws SQLException {
        if (table.types.isEmpty()) {
            addColumn(table);
            return;
        }
        String column = any(table.types.keySet());
        String fresh = "c" + ++serial;
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> addColumn(table);
            case 3, 4, 5 ->
                retype(table, column, table.types.compute(column, (same, type) -> WIDER.getOrDefault(type, type)));
            case 6, 7 -> {
                alter(table, "RENAME COLUMN " + column + " TO " + fresh);
                table.types.put(fresh, table.types.remove(column));
            }
            case 8 -> {
                alter(table, "DROP COLUMN " + column);
                table.types.remove(column);
            }
            case 9 -> {
                retype(table, table.key, "bigint");
                table.firstId = 3_000_000_000L;
            }
            case 10 -> {
                alter(table, "RENAME COLUMN " + table.key + " TO " + fresh);
                table.key = fresh;
            }
            default -> {
                if (tables.size() == MAX_TABLES) {
                    define("DROP TABLE " + table.name);
                    tables.remove(table);
                }
                create(true);
            }
        }
    }

    private void addColumn(Table table) throws SQLException {
        String column = "c" + ++serial;
        String type = any(TYPES);
        alter(table, "ADD " + column + " " + type + " DEFAULT " + value(type));
        table.types.put(column, type);
    }

    private void retype(Table table, String column, String type) throws SQLException {
        alter(table, (postgres ? "ALTER " + column + " TYPE " : "MODIFY " + column + " ") + type);
    }

    private void alter(Table table, String action) throws SQLException {
        define("ALTER TABLE " + table.name + " " + action);
    }

    private void define(String statement) throws SQLException {
        migrations.add(statement);
        Clients.sql(connection, statement);
    }

    private void changeRows(Table table) throws SQLException {
        String some = " WHERE " + table.key + " % 4 = " + random.nextInt(4);
        switch (random.nextInt(3)) {
            case 0 -> insert(table);
            case 1 -> Clients.sql(connection, "DELETE FROM " + table.name + some);
            default -> update(table, some);
        }
    }

    private void insert(Table table) throws SQLException {
        for (int left = random.nextInt(10); left > 0; left--) {
            long id = table.firstId + ++serial;
            Clients.sql(connection, "INSERT INTO " + table.name + " (" + table.key + ") VALUES (" + id + ")");
            update(table, " WHERE " + table.key + " = " + id);
        }
    }

    private void update(Table table, String where) throws SQLException {
        StringBuilder update = new StringBuilder("UPDATE " + table.name + " SET changed = " + ++serial);
        table.types.forEach((column, type) -> update.append(", " + column + " = " + value(type)));
        Clients.sql(connection, update + where);
    }

    /** A literal that no narrower type could hold. */
    private String value(String type) {
        int number = 10 + random.nextInt(18);
        return random.nextInt(6) == 0
                ? "NULL"
                : switch (type) {
                    case "smallint" -> "-" + number;
                    case "int" -> number + "000000";
                    case "bigint" -> number + "000000000000";
                    case "decimal(6, 2)" -> number + ".25";
                    case "decimal(20, 2)" -> number + "0000000000000000.75";
                    case "decimal(24, 4)" -> number + ".0625";
                    case "date" -> "'2024-02-" + number + "'";
                    case "text" -> "'" + "long ".repeat(number) + "'";
                    default -> "'it''s " + number + "'";
                };
    }
}
