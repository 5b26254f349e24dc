package io.rondo.jdbc.mariadb;

import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.sql.SqlType;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * A column as the catalog of MariaDB or MySQL shows it. A driver misses invisible columns, and renames types.
 *
 * @param collation null unless the column holds text
 * @param extra its other attributes, in lower case
 */
record MariaDbColumn(String name, SqlType type, String collation, String extra) {
    /** The columns of a table or a view, in their order; none for a query. */
    static List<MariaDbColumn> of(Relation table) throws SQLException {
        if (!table.isNamed()) {
            return List.of();
        }
        return Clause.of("SHOW FULL COLUMNS FROM " + table.sql())
                .query(
                        table.session(),
                        row -> new MariaDbColumn(
                                row.getString("Field"),
                                SqlType.of(row.getString("Type").replaceAll(" */\\*.*\\*/$", ""), false),
                                row.getString("Collation"),
                                String.valueOf(row.getString("Extra")).toLowerCase(Locale.ROOT)));
    }

    /** The bare names of the columns that pass a test. */
    static List<String> names(Relation table, Predicate<MariaDbColumn> test) throws SQLException {
        return of(table).stream().filter(test).map(MariaDbColumn::name).toList();
    }

    boolean isInvisible() {
        return extra.contains("invisible");
    }

    /** MySQL's {@code default_generated} stands only for a default that is an expression. */
    boolean isGenerated() {
        return extra.contains(" generated");
    }

    /** Whether it is the primary key that MySQL may give each table without one. A copy neither reads nor drops it. */
    boolean isServersKey() {
        return name.equals("my_row_id") && isInvisible() && extra.contains("auto_increment");
    }
}
