package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.sql.SqlWords;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Removes the staged rows of one attempt that violate a CHECK of their target. The server evaluates the conditions. One whose
 * result might differ in the target is left to the commit.
 */
final class CheckViolations {
    private static final int FETCHED_ROWS = 100;

    private final Database database;
    private final StagingTable staging;
    private final long attempt;
    private final BiConsumer<String, RefusingSink.Refusal> refused;
    private long reported;

    CheckViolations(
            Database database, StagingTable staging, long attempt, BiConsumer<String, RefusingSink.Refusal> refused) {
        this.database = database;
        this.staging = staging;
        this.attempt = attempt;
        this.refused = refused;
    }

    /** Returns the number of rows. After a broken connection it can be called again, and reports no row twice. */
    long remove(Server server) throws SQLException {
        List<String> conditions = conditions(server);
        if (conditions.isEmpty()) {
            return reported;
        }
        StringBuilder violated = new StringBuilder("CASE");
        for (int i = 0; i < conditions.size(); i++) {
            violated.append(" WHEN NOT " + conditions.get(i) + " THEN " + i);
        }
        violated.append(" END");
        String rows = server.staging(staging.name()) + " WHERE rondo_attempt = " + attempt
                + (staging.mode().mark().isEmpty() ? "" : " AND " + StagingTable.MARKED + " IS NOT TRUE")
                + " AND " + violated + " IS NOT NULL";
        report(server, conditions, violated.toString(), rows);
        if (reported > 0) {
            server.deleteStaged(rows);
        }
        SessionZone.UTC.set(server.session);
        return reported;
    }

    /** The conditions on columns that the target gets just as they are staged. */
    private List<String> conditions(Server server) throws SQLException {
        String table = staging.table();
        List<String> declared = server.exists(table) ? server.checks(table) : List.of();
        if (declared.isEmpty()) {
            return declared;
        }
        List<Integer> sums = StagingTable.fields(staging.type(), staging.mode().added());
        Set<String> unknown = new HashSet<>(server.columns(table).keySet());
        staging.columns(server).stream()
                .filter(column -> !sums.contains(column.field()))
                .forEach(column -> unknown.remove(SqlWords.name(column.quoted())));
        unknown.addAll(server.generatedColumns(table));
        List<String> conditions = new ArrayList<>();
        for (String condition : declared) {
            if (SqlWords.of(condition).stream()
                            .map(SqlWords::name)
                            .noneMatch(word -> unknown.stream().anyMatch(word::equalsIgnoreCase))
                    && isValid(server, condition)) {
                conditions.add(condition);
            }
        }
        return conditions;
    }

    /** A condition may name its table, or a column whose type a mirror is about to change. */
    private boolean isValid(Server server, String condition) throws SQLException {
        try {
            server.run("SELECT " + condition + " FROM " + server.staging(staging.name()) + " LIMIT 0");
            return true;
        } catch (ConnectorRefusal invalid) {
            return false;
        }
    }

    /** @param violated the SQL for the place of a row's first violated condition */
    private void report(Server server, List<String> conditions, String violated, String rows) throws SQLException {
        Session session = server.session;
        List<String> names = List.copyOf(server.stagedColumns(staging.name()).keySet());
        List<SourceColumn> columns = new Relation(session, server.staging(staging.name()))
                .columns(names.stream().map(server::quoted).toList());
        String order = server.stagedOrder(staging.name());
        Clause query = Clause.of("SELECT " + violated + ", "
                + columns.stream().map(SourceColumn::selected).collect(Collectors.joining(", ")) + " FROM " + rows
                + " ORDER BY " + order);
        Reading.of(session.dialect()).begin(session, database, "");
        SessionZone.USER.set(session);
        try (ResultSet found = query.open(session, FETCHED_ROWS)) {
            for (long seen = 0; found.next(); seen++) {
                if (seen == reported) {
                    List<Object> values = new ArrayList<>();
                    for (SourceColumn column : columns) {
                        values.add(column.fetch(found, values.size() + 2));
                    }
                    refused.accept(
                            SourceColumn.shownRow(names, values),
                            new RefusingSink.Refusal("", "it violates CHECK " + conditions.get(found.getInt(1))));
                    reported++;
                }
            }
        }
        session.rollBack();
    }
}
