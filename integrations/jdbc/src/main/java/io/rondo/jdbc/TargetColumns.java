package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Tables.Changes;
import io.rondo.formats.table.Tables.Spelling;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.write.ExactTimes;
import io.rondo.jdbc.write.Loading;
import io.rondo.jdbc.write.LocalTimes;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.ServerTimes;
import io.rondo.jdbc.write.StagingTable;
import io.rondo.jdbc.write.TableZones;
import io.rondo.jdbc.write.Writing;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Tells a copy which types the tables of its target ask for, and how its sinks will change them. */
record TargetColumns(Database database) {

    Schema typesOf(String sql) throws Exception {
        Catalog catalog = Reading.of(database.dialect()).catalog();
        try (Session session = database.connectToExisting()) {
            Relation table = new Relation(session, sql);
            return withDocuments(catalog.demandedTypes(table), table);
        } catch (SQLException e) {
            if (catalog.isDenied(e)) {
                return binaryColumns(sql);
            }
            throw e;
        }
    }

    /** A user may add rows without the right to read any. The sink checks each value, but cannot tell Base64 from text. */
    private Schema binaryColumns(String sql) throws Exception {
        try (Session session = database.connectToExisting();
                Server server = Server.on(session, database.url(), "", "")) {
            Schema binary = Schema.EMPTY;
            for (Map.Entry<String, SqlType> column : server.columns(sql).entrySet()) {
                var staged = new StagingTable.Column(0, server.quoted(column.getKey()), column.getValue());
                if (!column.getValue().array() && server.isBinary(sql, staged)) {
                    binary = binary.with(column.getKey(), byte[].class);
                }
            }
            return binary;
        }
    }

    private static Schema withDocuments(Schema types, Relation table) throws SQLException {
        Map<String, Shape.Member> members = new LinkedHashMap<>();
        Shapes.structOf(types).members().forEach(member -> members.put(member.name(), member));
        for (SourceColumn column : table.columns()) {
            if (column.typeName().matches("(?i)jsonb?")) {
                members.put(column.name(), new Shape.Member(column.name(), Shape.Scalar.DOCUMENT));
            } else if (column.typeName().matches("_jsonb?|jsonb?\\[]")) {
                members.put(column.name(), new Shape.Member(column.name(), new Shape.ListOf(Shape.Scalar.DOCUMENT)));
            }
        }
        return Shapes.schemaOf(List.copyOf(members.values()));
    }

    Map<String, Spelling> spellings(String sql) throws Exception {
        Map<String, Spelling> spellings = new HashMap<>();
        try (Session session = database.connectToExisting()) {
            for (SourceColumn column : new Relation(session, sql).columns()) {
                if (column.typeName().matches("(?i)(bp)?char")) {
                    spellings.put(column.name(), Spelling.PADDED);
                } else if (column.typeName().matches("jsonb|JSON")) { // PostgreSQL's json keeps its text
                    spellings.put(column.name(), Spelling.JSON);
                }
            }
        }
        return spellings;
    }

    boolean readsOtherTime(List<String> texts) throws IOException {
        var times = new ServerTimes();
        try (Link link = new Link(database)) {
            return readsTimes()
                    && texts.stream()
                            .anyMatch(text -> ExactTimes.mayBeDate(text)
                                    && ExactTimes.isUnknownForm(text)
                                    && times.of(timeQuery(), text, link).isPresent());
        }
    }

    private ServerTimes.Query timeQuery() {
        return Writing.of(database.dialect()).timeQuery().orElseThrow();
    }

    private boolean readsTimes() {
        return database.dialect() instanceof Writing writing
                && writing.timeQuery().isPresent();
    }

    /** It holds no connection between two values, since its task may have more threads than the job has connections. */
    UnaryOperator<Object> timesAsStored(Optional<ZoneId> zone) {
        if (!readsTimes()) {
            return UnaryOperator.identity();
        }
        var known = new ServerTimes();
        ServerTimes.Reader read = (query, text) -> {
            try (Link link = new Link(database)) {
                return known.of(query, text, link);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        var times = new LocalTimes(Writing.of(database.dialect()), zone, read);
        return all -> Loading.each(all, value -> {
            try {
                Object time = times.meant(value);
                if (time instanceof String text) {
                    return read.read(timeQuery(), text).map(Object.class::cast).orElse(value);
                } else if (time instanceof LocalDateTime local) {
                    return local.toInstant(ZoneOffset.UTC);
                }
                return time instanceof OffsetDateTime || time instanceof ZonedDateTime
                        ? Instant.from((Temporal) time)
                        : time;
            } catch (BadValue noTime) {
                return value;
            }
        });
    }

    /** As {@link TableZones#of}. */
    Map<String, Optional<ZoneId>> zonesOf(List<String> tables, Optional<ZoneId> own) throws Exception {
        try (Session session = database.connectToExisting();
                Server server = Server.on(session, database.url(), "", "")) {
            return new TableZones(server).of(tables, own);
        } catch (ConnectorRefusal mayNotReadLedger) {
            return Map.of();
        }
    }

    List<Changes> changesBy(List<Sink<Object, Row>> sinks) throws Exception {
        List<Changes> all = new ArrayList<>();
        try (Session session = database.connectToExisting();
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
