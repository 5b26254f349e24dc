package io.rondo.jdbc.read;

import io.rondo.formats.table.Tables.Role;
import io.rondo.jdbc.connection.Session;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks a database's catalog for what a copy of its tables does not carry or see. Each query gives a table and a name. */
public final class CatalogNotices {

    public static final String GENERATED =
            "The target computes its generated columns, and takes no values for them: %s.";

    public static final String ONLY_VALUES =
            "A new table gets the values of these columns, but not their sequences, expressions or user-defined types: %s."
                    + " To have those and the source's triggers, indexes and constraints, create the tables first.";

    /** @param notice has a {@code %s} for the names */
    public record Check(Role role, String query, String notice) {}

    private record Found(String table, String name) {}

    public static final String TRIGGERS =
            "Triggers fire for the copied rows, and may change them or other tables: %s. Disable them during the copy to get the source's values.";

    private CatalogNotices() {}

    /** One notice for each kind of finding in these tables. */
    public static List<String> of(Session session, Optional<String> schema, Role role, List<String> tables)
            throws SQLException {
        List<String> notices = new ArrayList<>();
        for (Check check : Reading.of(session.dialect()).catalog().checks()) {
            if (check.role() == role) {
                List<String> names = session
                        .query(row -> new Found(row.getString(1), row.getString(2)), check.query(), schema.orElse(null))
                        .stream()
                        .filter(found -> tables.contains(found.table()))
                        .map(found -> found.name() + " of " + found.table())
                        .distinct()
                        .sorted()
                        .toList();
                if (!names.isEmpty()) {
                    notices.add(check.notice().formatted(String.join(", ", names)));
                }
            }
        }
        return notices;
    }
}
