package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.planned.io.Partitions;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.Selectors;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.catalog.SupportedTables;
import io.rondo.iceberg.catalog.TableAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * What one sink writes, and where.
 *
 * @param creation present if a missing table is created
 * @param upsert present in that mode
 * @param named the values of the partitions that the job replaces even without rows
 */
public record TableTarget(
        TableAddress address,
        RowType<?> row,
        Mode mode,
        Optional<Creation> creation,
        Optional<Upsert> upsert,
        TargetBranch branch,
        Columns columns,
        List<List<?>> named)
        implements TrackedSink {
    /** What the sink does to the table's columns. */
    public enum Columns {
        KEPT,
        ADDED,
        MIRRORED,
        /** As {@link #MIRRORED}, but a required column stays so. */
        MIRRORED_KEEPING_REQUIRED
    }

    /** @param partitioning its terms */
    public record Creation(List<String> partitioning, Map<String, String> properties) {}

    /** Begins the name of each file that stands for a sink's reservation. */
    static final String RESERVATION = "_reserved-";

    public TableTarget creating(Creation table) {
        if (onlyDeletes()) {
            throw new IllegalPlan(
                    "A delete cannot create its table, since it knows only the key. Leave out creatingTable.");
        }
        return new TableTarget(address, row, mode, Optional.of(table), upsert, branch, columns, named);
    }

    public TableTarget replacing(List<?> partition) {
        if (mode != Mode.OVERWRITE_PARTITIONS) {
            throw new IllegalPlan("Only overwritePartitions takes replacingPartition.");
        }
        List<List<?>> all = new ArrayList<>(named);
        all.add(partition);
        return new TableTarget(address, row, mode, creation, upsert, branch, columns, List.copyOf(all));
    }

    /** Throws {@link IllegalPlan} if they do not fit the partitioning. */
    List<String> namedPartitions(PartitionSpec spec) {
        return named.stream().map(values -> PartitionPaths.named(spec, values)).toList();
    }

    public TableTarget on(TargetBranch other) {
        return new TableTarget(address, row, mode, creation, upsert, other, columns, named);
    }

    public TableTarget addingColumns() {
        if (onlyDeletes()) {
            throw new IllegalPlan("A delete writes no column, and so adds none. Leave out addingColumns.");
        }
        return new TableTarget(
                address, row, mode, creation, upsert, branch, mirrors() ? columns : Columns.ADDED, named);
    }

    public TableTarget mirroring() {
        if (onlyDeletes()) {
            throw new IllegalPlan("A delete knows only the key, so the table cannot mirror it. Leave out mirroring.");
        }
        return new TableTarget(
                address,
                row,
                mode,
                creation.or(() -> Optional.of(new Creation(List.of(), Map.of()))),
                upsert,
                branch,
                Columns.MIRRORED,
                named);
    }

    /** The same mirror, which makes no column optional that it writes. */
    public TableTarget keepingRequired() {
        return new TableTarget(address, row, mode, creation, upsert, branch, Columns.MIRRORED_KEEPING_REQUIRED, named);
    }

    @Override
    public boolean mirrors() {
        return columns == Columns.MIRRORED || columns == Columns.MIRRORED_KEEPING_REQUIRED;
    }

    boolean addsColumns() {
        return columns != Columns.KEPT;
    }

    /** Adds and widens columns, if this sink does so. */
    void addColumns(Table table) {
        UpdateSchema update = table.updateSchema();
        if (mirrors()) {
            Evolution evolution = new Evolution(written(), table.schema(), columns == Columns.MIRRORED);
            List<Integer> key = upsert.map(Upsert::key).orElse(List.of());
            Optional.ofNullable(branch.head(table))
                    .ifPresent(head -> evolution.requireKeyIn(new OldValues(table, head), key));
            evolution.widen(update, key, mode == Mode.OVERWRITE);
        } else if (addsColumns()) {
            NewTable.addMissing(written(), table.schema(), update);
        }
        if (!update.apply().sameSchema(table.schema())) {
            update.commit();
        }
    }

    /** The columns that the job's commit leaves. */
    Schema schemaOf(Table table) {
        return mirrors() ? new Evolution(written(), table.schema()).written() : table.schema();
    }

    /** The ids of the others. Throws {@link IllegalPlan} if the table needs one. */
    List<Integer> dropped(Table table) {
        List<NestedField> dropped = mirrors() ? new Evolution(written(), table.schema()).dropped() : List.of();
        Set<Integer> needed = neededIds(table);
        for (NestedField column : dropped) {
            if (!branch.equals(TargetBranch.MAIN)) {
                throw new IllegalPlan("All branches share their columns, so only a job on main can drop or replace "
                        + column.name() + ". Write to main once.");
            } else if (!Collections.disjoint(needed, TypeUtil.getProjectedIds(Types.StructType.of(column)))) {
                throw new IllegalPlan(
                        "The column " + column.name()
                                + " cannot be dropped or replaced, since it partitions, sorts or identifies the table's rows. Keep its component, or write to a new table.");
            }
        }
        return dropped.stream().map(NestedField::fieldId).toList();
    }

    /** Those of the columns that partition, sort or identify rows. */
    private static Set<Integer> neededIds(Table table) {
        Set<Integer> needed = new HashSet<>(table.schema().identifierFieldIds());
        table.specs().values().forEach(spec -> spec.fields().forEach(field -> needed.add(field.sourceId())));
        table.sortOrder().fields().forEach(field -> needed.add(field.sourceId()));
        return needed;
    }

    @Override
    public String target() {
        return address + (branch.equals(TargetBranch.MAIN) ? "" : " on " + branch.name());
    }

    @Override
    public String nameInLedger() {
        return branch.name();
    }

    @Override
    public Optional<RunLedger> ledger(List<TrackedSink> group, boolean create) throws Exception {
        Optional<TableTarget> creator = group.stream()
                .map(TableTarget.class::cast)
                .filter(sink -> sink.creation.isPresent())
                .findFirst();
        try (OpenCatalog catalog = creator.orElse(this).connect()) {
            try {
                return (create && creator.isPresent()
                                ? Optional.of(creator.get().findOrCreate(catalog))
                                : find(catalog))
                        .map(table -> TableLedger.of(this, table));
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        }
    }

    @Override
    public List<String> writtenColumns() {
        RowType<?> written = written();
        return namesOf(IntStream.range(0, row.fields().size())
                .filter(field -> !written.hasDefault(field))
                .boxed()
                .toList());
    }

    @Override
    public List<String> keyColumns() {
        return upsert.isEmpty() || onlyDeletes()
                ? List.of()
                : namesOf(upsert.get().key());
    }

    private List<String> namesOf(List<Integer> fields) {
        return fields.stream().map(field -> row.fields().get(field).name()).toList();
    }

    @Override
    public boolean keepsRows() {
        return mode != Mode.OVERWRITE;
    }

    @Override
    public boolean hasRowsToReplace() throws Exception {
        try (OpenCatalog catalog = connect()) {
            Optional<Table> table = find(catalog);
            return table.isPresent()
                    && (mode == Mode.OVERWRITE
                            ? History.of(table.get(), branch).hadRows()
                            : !named.isEmpty()
                                    && !PartitionPaths.withRows(
                                                    this,
                                                    namedPartitions(table.get().spec()))
                                            .isEmpty());
        }
    }

    @Override
    public Optional<Partitions> replacedPartitions() {
        return mode == Mode.OVERWRITE_PARTITIONS
                ? Optional.of(paths ->
                        List.copyOf(PartitionPaths.withRows(this, paths).keySet()))
                : Optional.empty();
    }

    @Override
    public Effect effect() {
        return switch (mode) {
            case APPEND -> Effect.ADDS;
            case UPSERT -> Effect.UPSERTS;
            case OVERWRITE, OVERWRITE_PARTITIONS -> Effect.REPLACES;
        };
    }

    @Override
    public State inspect(Optional<String> earlier) throws Exception {
        try (OpenCatalog catalog = connect()) {
            try {
                return find(catalog)
                        .map(table -> inspect(table, earlier.map(History::parse)))
                        .orElse(new State(History.NO_TABLE.text(), Finding.DROPPED, true, Optional.of(false)));
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        }
    }

    @Override
    public long size() throws Exception {
        try (OpenCatalog catalog = connect()) {
            return find(catalog).map(branch::head).map(History::leastRows).orElse(0L);
        }
    }

    @Override
    public String mark(List<TrackedSink> group, String job) throws Exception {
        try (OpenCatalog catalog = connect()) {
            return TableCommitter.snapshotOf(catalog.load(address), job)
                    .map(History::mark)
                    .orElse("");
        }
    }

    @Override
    public Fate since(String mark) throws Exception {
        if (mark.isEmpty()) {
            return Fate.INTACT; // the ledger goes with its table
        }
        try (OpenCatalog catalog = connect()) {
            return History.since(mark, catalog.load(address), branch);
        }
    }

    private State inspect(Table table, Optional<History> earlier) {
        History now = History.of(table, branch);
        History then = earlier.orElse(now);
        boolean created = then.equals(History.NO_TABLE);
        Table grown = grown(table);
        Finding finding = Finding.INTACT;
        if (!created && !then.uuid().equals(now.uuid())) {
            finding = Finding.DROPPED;
        } else if (!now.hadRows() && (mirrors() || then.hadRows() || (created && upsert.isPresent()))) {
            finding = Finding.EMPTIED;
        } else if (then.isRolledBack(table, branch)) {
            finding = Finding.ROLLED_BACK;
        } else if (grown.schema().highestFieldId() > table.schema().highestFieldId()) {
            finding = Finding.LACKS_COLUMNS;
        }
        return new State(
                now.text(),
                finding,
                !schemaOf(grown).asStruct().equals(table.schema().asStruct()),
                Optional.of(now.hadRows()));
    }

    /** The table as it would be with those columns, in a transaction that nobody commits. */
    Table grown(Table table) {
        SupportedTables.require(table);
        if (!addsColumns()) {
            return table;
        }
        Table trial = table.newTransaction().table();
        addColumns(trial);
        return new BaseTable(((HasTableOperations) trial).operations(), table.name());
    }

    /** @param method names the change in the message for a sink that is no upsert */
    public TableTarget withUpsert(String method, UnaryOperator<Upsert> change) {
        if (upsert.isEmpty() || onlyDeletes()) {
            throw new IllegalPlan("Only an upsert takes " + method + ". Begin with upsert(TYPE, KEY).");
        }
        return new TableTarget(address, row, mode, creation, upsert.map(change), branch, columns, named);
    }

    boolean onlyDeletes() {
        return upsert.filter(Upsert::onlyDeletes).isPresent();
    }

    private RowType<?> written() {
        return upsert.isPresent() ? upsert.get().written(row) : row;
    }

    Upsert.Columns key(Table table) {
        return upsert.orElseThrow().columns(row, table.schema());
    }

    /** The columns whose values a row loses when this sink replaces it. */
    List<NestedField> unwritten(Table table) {
        return onlyDeletes() ? List.of() : ColumnMapping.lacking(written(), schemaOf(table));
    }

    /** Has the record, so that a job can write records of two classes to one table. */
    public String name() {
        return address + " (" + row.javaClass().getSimpleName() + ")";
    }

    /** For the sinks with these names, if they are of this catalog. Their receipt has all else that publishing needs. */
    public Optional<TableTarget> standIn(String names) {
        return address.siblingIn(names, " (")
                .map(other -> new TableTarget(
                        other, row, Mode.APPEND, creation, Optional.empty(), branch, Columns.KEPT, List.of()));
    }

    /** Equal for sinks that name one table alike. It may hold the secrets of a URL. */
    public String group() {
        Map<String, String> properties = new TreeMap<>();
        address.catalog().properties().forEach((key, value) -> {
            if (!address.catalog().secrets().contains(key)) {
                properties.put(key, given(value));
            }
        });
        return address + "\n" + address.catalog().uri() + "\n" + properties;
    }

    private static String given(Callable<String> constant) {
        try {
            return constant.call();
        } catch (Exception e) {
            throw new IllegalStateException("only a secret is fetched", e);
        }
    }

    /** The file that exists from this sink's reservation until the job's cleaning begins. */
    String reservation() {
        return RESERVATION + UUID.nameUUIDFromBytes(name().getBytes(StandardCharsets.UTF_8));
    }

    /** As {@link io.rondo.api.io.Sink#check}, given the tables that the job reads. */
    public void check(List<TableAddress> inputs) throws Exception {
        try (OpenCatalog catalog = connect()) {
            try {
                Optional<Table> table = creation.isPresent() ? find(catalog) : Optional.of(catalog.load(address));
                if (table.isEmpty()) {
                    checkCreation(catalog);
                } else {
                    fit(grown(table.get()));
                    if (mode.overwrites()) {
                        Overwrites.requireNotRead(table.get(), inputs);
                    } else if (mode == Mode.UPSERT) {
                        RowDeletes.announce(table.get(), branch.head(table.get()), address.catalog());
                    }
                }
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        }
    }

    /** A REST catalog tells the place of a table only by staging it, which some count as a change. */
    private void checkCreation(OpenCatalog catalog) throws Exception {
        Catalog.TableBuilder table = newTable(catalog);
        if (catalog.catalog() instanceof JdbcCatalog) {
            JobFiles.data(table.createTransaction().table(), "none").names();
        }
    }

    OpenCatalog connect() throws Exception {
        return creation.isPresent() ? OpenCatalog.toWrite(address.catalog()) : OpenCatalog.toRead(address.catalog());
    }

    Optional<Table> find(OpenCatalog catalog) {
        try {
            return Optional.of(catalog.catalog().loadTable(address.identifier()));
        } catch (NoSuchTableException | NoSuchNamespaceException e) {
            return Optional.empty();
        }
    }

    private Catalog.TableBuilder newTable(OpenCatalog catalog) {
        Optional<String> selector = Selectors.refusal(catalog, address.identifier());
        if (selector.isPresent()) {
            throw new IllegalPlan(selector.get());
        }
        Schema schema = NewTable.schema(written());
        PartitionSpec spec =
                NewTable.partitioning(schema, creation.orElseThrow().partitioning());
        requirePartitions(spec);
        requireDeletes(NewTable.formatVersion(creation.orElseThrow().properties()));
        return catalog.catalog()
                .buildTable(address.identifier(), schema)
                .withPartitionSpec(spec)
                .withProperties(
                        NewTable.properties(schema, creation.orElseThrow().properties()));
    }

    /** Catalogs differ in what they throw at the loser of a race, so what counts is that the table is there. */
    Table findOrCreate(OpenCatalog catalog) {
        return find(catalog).orElseGet(() -> {
            try {
                Catalog.TableBuilder table = newTable(catalog);
                createNamespace(catalog, address.identifier().namespace());
                table.create();
                return catalog.catalog().loadTable(address.identifier());
            } catch (RuntimeException e) {
                return find(catalog).orElseThrow(() -> e);
            }
        });
    }

    private static void createNamespace(OpenCatalog catalog, Namespace namespace) {
        if (namespace.isEmpty() || catalog.namespaces().namespaceExists(namespace)) {
            return;
        }
        createNamespace(catalog, Namespace.of(Arrays.copyOf(namespace.levels(), namespace.length() - 1)));
        try {
            catalog.namespaces().createNamespace(namespace);
        } catch (RuntimeException e) {
            if (!(e instanceof AlreadyExistsException) && !catalog.namespaces().namespaceExists(namespace)) {
                throw e;
            }
        }
    }

    /**
     * How the record's values become the table's.
     *
     * @throws IllegalPlan if the table cannot be written so
     */
    ColumnMapping columnsOf(Table table) {
        SupportedTables.require(table);
        StorageIo.of(table).requireWritesAsAsked();
        requireDeletes(TableUtil.formatVersion(table));
        return onlyDeletes() ? upsert.get().marked(row, table.schema()) : ColumnMapping.of(written(), schemaOf(table));
    }

    /** Throws {@link IllegalPlan} for all that is known to fail the job before a row is written. */
    void fit(Table table) {
        dropped(table);
        new Partitioner(table.spec(), columnsOf(table));
        List<String> terms = creation.map(Creation::partitioning).orElse(List.of());
        if (!terms.isEmpty()
                && !terms(NewTable.partitioning(table.schema(), terms)).equals(terms(table.spec()))) {
            throw new IllegalPlan("The table exists, and is partitioned by " + described(table.spec()) + ", not by "
                    + String.join(", ", terms) + ". Change the table, or the arguments of creatingTable.");
        }
        requirePartitions(table.spec());
        Snapshot head = branch.head(table);
        if (mode == Mode.OVERWRITE_PARTITIONS) {
            Overwrites.requireOnePartitioning(table, head, Set.of(table.spec().specId()));
        }
    }

    private void requireDeletes(int formatVersion) {
        if (upsert.isPresent() && formatVersion < 2) {
            throw new IllegalPlan(
                    "A table of format version 1 cannot have rows deleted. Set its property format-version to 2.");
        }
    }

    private void requirePartitions(PartitionSpec spec) {
        if (mode == Mode.OVERWRITE_PARTITIONS && spec.isUnpartitioned()) {
            throw new IllegalPlan("The table has no partitions to overwrite. To replace all its rows, use overwrite.");
        }
        namedPartitions(spec);
    }

    private static Set<String> terms(PartitionSpec spec) {
        return spec.fields().stream()
                .filter(field -> !field.transform().isVoid())
                .map(field -> field.transform() + "(" + spec.schema().findColumnName(field.sourceId()) + ")")
                .collect(Collectors.toSet());
    }

    private static String described(PartitionSpec spec) {
        return spec.isUnpartitioned()
                ? "nothing"
                : terms(spec).stream().sorted().collect(Collectors.joining(", "));
    }

    public <R> SinkWriter<Object, R> open(Attempt attempt) throws Exception {
        try (OpenCatalog catalog = OpenCatalog.toRead(address.catalog())) {
            Table table = catalog.load(address);
            try {
                return table.spec().isPartitioned() && !onlyDeletes()
                        ? new AttemptWriter.ByPartition<>(this, table, attempt, catalog::worded)
                        : AttemptWriter.of(this, table, attempt, catalog::worded);
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        }
    }
}
