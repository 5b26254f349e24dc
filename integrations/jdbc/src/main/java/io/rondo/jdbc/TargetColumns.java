package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.TargetForm;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Tables.Changes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Tells a copy which types the tables of its target ask for, and how its sinks will change them. */
record TargetColumns(Database database) {
    private static final String POSTGRES_DENIES = "42501";
    private static final int MARIADB_DENIES = 1142;

    /** A server takes "now" for a time, and MariaDB a clock's 10:11:12 for a date. */
    private static final Pattern MAY_BE_DATE = Pattern.compile("(?![\\d:.\\s]*+$).*\\d.*");

    private static final String RULES_OF_POSTGRES = """
            SELECT 1 FROM to_regclass(?) t WHERE EXISTS (SELECT FROM pg_constraint WHERE conrelid = t)
              OR EXISTS (SELECT FROM pg_index WHERE indrelid = t AND indisunique)
              OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = t AND attnum > 0 AND NOT attisdropped AND (attnotnull OR atthasdef))""";

    /** MariaDB spells a missing default as NULL. */
    private static final String RULES_OF_MARIADB = """
            SELECT 1 FROM (SELECT table_schema, table_name FROM information_schema.table_constraints UNION ALL
              SELECT table_schema, table_name FROM information_schema.columns WHERE is_nullable = 'NO' OR column_default <> 'NULL') rules
            WHERE table_schema = coalesce(?, database()) AND table_name = ?""";

    private static final String RULES_OF_SQLITE = """
            SELECT 1 FROM pragma_table_info(?1) WHERE [notnull] OR pk OR dflt_value IS NOT NULL
            UNION SELECT 1 FROM pragma_index_list(?1) WHERE [unique] UNION SELECT 1 FROM pragma_foreign_key_list(?1)""";

    /** Only the server knows how its locale writes money, so such a column gives no type. */
    Schema typesOf(String sql) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            Relation table = new Relation(session, sql);
            if (session.dialect() == Dialect.SQLITE) {
                return withDocuments(SqliteShapes.observed(table), table);
            }
            Schema all = ColumnShapes.of(table);
            List<String> typed = new ArrayList<>(all.names());
            if (session.dialect() == Dialect.POSTGRES) {
                typed.removeAll(session.texts(
                        "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?) AND atttypid = 'money'::regtype",
                        sql));
            }
            return withDocuments(all.select(typed), table);
        } catch (SQLException e) {
            if (POSTGRES_DENIES.equals(e.getSQLState()) || e.getErrorCode() == MARIADB_DENIES) {
                return Schema
                        .EMPTY; // a user may add rows without the right to read any, and the sink checks each value
            }
            throw e;
        }
    }

    private static Schema withDocuments(Schema types, Relation table) throws SQLException {
        Map<String, Shape.Member> members = new LinkedHashMap<>();
        Shapes.structOf(types).members().forEach(member -> members.put(member.name(), member));
        for (SourceColumn column : table.columns()) {
            if (column.typeName().matches("(?i)jsonb?")) {
                members.put(
                        column.name(),
                        new Shape.Member(column.name(), new Shape.Scalar(String.class, TargetForm.DOCUMENT, 0, 0)));
            }
        }
        return Shapes.schemaOf(List.copyOf(members.values()));
    }

    boolean readsOtherTime(List<String> texts) throws IOException {
        var times = new ServerTimes();
        try (Link link = new Link(database)) {
            return hasServer()
                    && texts.stream()
                            .anyMatch(text -> MAY_BE_DATE.matcher(text).matches()
                                    && ExactTimes.isUnknownForm(text)
                                    && times.of(text, link).isPresent());
        }
    }

    private boolean hasServer() {
        return database.dialect() == Dialect.POSTGRES || database.dialect() == Dialect.MARIADB;
    }

    /** It holds no connection between two values, since its task may have more threads than the job has connections. */
    UnaryOperator<Object> timesAsStored(ZoneId zone) {
        var times = new ServerTimes();
        return !hasServer()
                ? UnaryOperator.identity()
                : value -> {
                    try (Link link = new Link(database)) {
                        Object time = ExactTimes.meant(value, zone);
                        if (time instanceof String text) {
                            return times.of(text, link).map(Object.class::cast).orElse(value);
                        } else if (time instanceof LocalDateTime local) {
                            return local.toInstant(ZoneOffset.UTC);
                        }
                        return time instanceof OffsetDateTime || time instanceof ZonedDateTime
                                ? Instant.from((Temporal) time)
                                : time;
                    } catch (BadValue noTime) {
                        return value;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
    }

    boolean hasRules(Optional<String> schema, String name, String sql) throws Exception {
        try (Session session = TableSource.connectToExisting(database)) {
            return switch (session.dialect()) {
                case POSTGRES -> !session.texts(RULES_OF_POSTGRES, sql).isEmpty();
                case MARIADB ->
                    !session.texts(RULES_OF_MARIADB, schema.orElse(null), name).isEmpty();
                case SQLITE ->
                    !session.texts(RULES_OF_SQLITE, name).isEmpty()
                            || !SqlWords.checks(String.join(
                                            " ",
                                            session.texts(
                                                    "SELECT sql FROM sqlite_master WHERE type = 'table' AND name = ?",
                                                    name)))
                                    .isEmpty();
                case OTHER -> false;
            };
        }
    }

    List<Changes> changesBy(List<Sink<Object, Row>> sinks) throws Exception {
        List<Changes> all = new ArrayList<>();
        try (Session session = TableSource.connectToExisting(database);
                Server server = Server.on(session, database.url(), "", "")) {
            for (Sink<Object, Row> sink : sinks) {
                try {
                    all.add(((TableSink<?>) sink).staging("").migration(server).changes());
                } catch (IllegalPlan reportedByTheJob) {
                    all.add(new Changes(List.of(), List.of()));
                }
            }
        }
        return all;
    }
}
