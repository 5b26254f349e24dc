package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.cli.copy.Transfer.Action;
import io.rondo.command.Command.UsageException;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.file.Note;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.Tables.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Looks at a copy's source and target, and decides what to do with each table. It changes nothing. */
public final class Survey {
    /** The stages that the search for one table's deleted keys adds, at most. */
    private static final int STAGES_OF_DELETES = 5;

    /** Iceberg takes no such keys, and they need not come back from a database as they were written. */
    private static final Set<Class<?>> UNFIT_KEYS = Set.of(Float.class, Double.class, List.class);

    private static final long ONE_SPLIT = 1L << 40;

    private final CopyArguments given;
    private final Optional<Tables> target;
    private final SourceTables source;
    private final boolean hasRejects;

    /** The columns of files whose types the user or the target gives. */
    private final Set<String> typed = new HashSet<>();

    /** The columns whose values pass as they stand, whatever was guessed of their members. */
    private final Set<String> documents = new HashSet<>();

    private List<String> present = List.of();
    private List<String> assumptions = List.of();
    private int spareStages;
    private boolean beginsMirror;

    private Survey(CopyArguments given, boolean hasRejects) {
        this.hasRejects = hasRejects;
        this.given = given;
        this.target = given.target();
        this.source = new SourceTables(given);
    }

    /**
     * What a copy is to do.
     *
     * @param isIdle whether an inbox is empty. Its job is planned all the same, to finish dead runs, but has no true columns.
     * @param beginsMirror whether the copy is a mirror that had no position when it was surveyed
     * @param assumptions notices on how values are read. They may concern a copy that is right, so a quiet one omits them.
     */
    public record Result(List<Transfer> transfers, boolean isIdle, boolean beginsMirror, List<String> assumptions) {
        /** Those that the job needs besides the user's. */
        public Map<String, String> settings(CopyArguments given) {
            if (isIdle) {
                return Map.of(JobPlan.ONLY_RECOVERS, "true");
            } else if (given.has("append") && Location.isAddress(given.from())) {
                return Map.of(JobPlan.APPENDS_ONCE, "true");
            } else if (beginsMirror
                    && transfers.stream().anyMatch(transfer -> transfer.action().isIncremental())) {
                return Map.of(JobPlan.BEGINS_MIRROR, "true");
            }
            return given.one("incremental")
                    .filter(any -> transfers.stream()
                            .noneMatch(transfer -> transfer.action().isIncremental()))
                    .map(path -> Map.of(JobPlan.UNUSED_POSITION, path))
                    .orElse(Map.of());
        }
    }

    /** @param settings those of the job, whose storages this thread uses */
    public static Result of(CopyArguments given, Map<String, String> settings) {
        var survey = new Survey(
                given, !settings.getOrDefault(SettingKey.REJECTS.key(), "").isEmpty());
        String unreadable =
                "Cannot read " + given.source().map(Object::toString).orElse(given.from());
        SourceTables source = survey.source;
        List<Note> notes = new ArrayList<>();
        boolean isIdle = orRefuse("input-unreadable", unreadable, () -> source.isEmptyInbox(settings));
        List<Table> tables = isIdle
                ? List.of(FileTable.placeholder(given.from()))
                : orRefuse("input-unreadable", unreadable, () -> source.find(settings, notes::add));
        List<Transfer> transfers = orRefuse(
                "output-unusable",
                (given.has("compare") ? "Cannot read " : "Cannot write ")
                        + survey.target.map(Object::toString).orElse(given.to()),
                () -> survey.transfers(tables));
        notes.forEach(note -> source.tell(note, survey::isTyped));
        orRefuse("input-unreadable", unreadable, () -> survey.noticesOfSource(transfers))
                .forEach(Warnings::notice);
        return new Result(transfers, isIdle, survey.beginsMirror, survey.assumptions);
    }

    private boolean isTyped(String path) {
        return typed.contains(path) || documents.stream().anyMatch(column -> (path + ".").startsWith(column + "."));
    }

    private List<String> noticesOfSource(List<Transfer> transfers) throws Exception {
        Optional<Tables> tables = given.source();
        if (tables.isEmpty()) {
            return List.of();
        }
        List<Transfer> mirrored =
                transfers.stream().filter(one -> one.rising().isPresent()).toList();
        List<String> notices = new ArrayList<>(tables.get().notices(Role.SOURCE, namesOf(transfers)));
        List<Transfer> created = transfers.stream()
                .filter(one -> !present.contains(one.target()))
                .toList();
        if (!created.isEmpty() && given.to().startsWith(Location.JDBC)) {
            notices.addAll(tables.get().notices(Role.SOURCE_OF_NEW_TABLE, namesOf(created)));
        }
        if (!mirrored.isEmpty()) {
            notices.addAll(tables.get().notices(Role.MIRRORED_SOURCE, namesOf(mirrored)));
        }
        // Whoever names a table's key first, or with its table, has chosen it for that table.
        List<String> fallbacks = given.items("rising").stream().skip(1).toList();
        List<String> byKey = namesOf(mirrored.stream()
                .filter(one ->
                        one.table().key().containsAll(one.rising().stream().toList())
                                && fallbacks.contains(one.rising().orElseThrow()))
                .toList());
        if (!byKey.isEmpty()) {
            notices.add(
                    "An update does not raise a primary key, so the mirror gets only the new rows of "
                            + String.join(", ", byKey)
                            + ". To copy such a table whole in each run, leave its key out of --rising. If its rows never change, name the key as TABLE.COLUMN.");
        }
        return notices;
    }

    private static List<String> namesOf(List<Transfer> transfers) {
        return transfers.stream().map(transfer -> transfer.table().name()).toList();
    }

    /** Makes a user's error of another system's failure. */
    public static <T> T orRefuse(String code, String problem, Callable<T> question) {
        try {
            return question.call();
        } catch (RondoException | UsageException e) {
            throw e;
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.USER, code, problem + ": " + Objects.requireNonNullElse(e.getMessage(), e.toString()), e);
        }
    }

    private List<Transfer> transfers(List<Table> tables) throws Exception {
        if (tables.size() > 1
                && (given.has("as") || (target.isEmpty() && FileTarget.of(given).isOneFile()))) {
            throw new UsageException(
                    "There are " + tables.size() + " tables, and a target for one. Choose it with --tables.", null);
        }
        spareStages = JobLimits.MAX_STAGES - tables.size() - 1; // one for rejects
        if (spareStages < 0) {
            throw new UsageException(
                    "One copy takes fewer than " + JobLimits.MAX_STAGES + " tables, not " + tables.size()
                            + ". Divide them with --tables.",
                    null);
        }
        present = target.isPresent() ? target.get().names() : List.of();
        beginsMirror = given.has("rising") && !MirrorPosition.of(given).exists();
        Map<String, String> sources = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Optional<OpenValues> values =
                target.filter(any -> given.to().startsWith(Location.JDBC)).map(source::valuesFor);
        List<Transfer> transfers = new ArrayList<>();
        for (Table table : tables) {
            String name = targetOf(table);
            String other = sources.put(storedName(name), table.name());
            if (other != null) {
                throw new IllegalPlan("The names of " + other + " and " + table.name()
                        + " differ only in case or after 63 bytes, which not all targets"
                        + " tell apart. Leave one out with --exclude, and copy it with --tables and --as.");
            }
            typed.addAll(given.declared(table));
            Transfer transfer =
                    ExistingTargets.typed(given, present, transfer(table, name), values, typed, source.unreadFiles());
            Shapes.structOf(transfer.table().schema()).members().stream()
                    .filter(column -> column.shape().equals(OpenValues.DOCUMENT))
                    .forEach(column -> documents.add(column.name()));
            transfers.add(transfer);
        }
        assumptions = values.map(OpenValues::assumptions).orElse(List.of());
        List<String> existing = transfers.stream()
                .map(Transfer::target)
                .filter(present::contains)
                .toList();
        if (!existing.isEmpty() && !given.has("compare")) {
            target.orElseThrow().notices(Role.TARGET, existing).forEach(Warnings::notice);
        }
        return present.isEmpty()
                ? transfers
                : ForeignKeys.fit(transfers, target.orElseThrow().references());
    }

    /** Whether the target has rows or columns that would be lost. A failed copy into Iceberg leaves empty tables. */
    private boolean isTaken(Table table, String name) throws Exception {
        if (!present.contains(name)) {
            return false;
        }
        Table copy = target.orElseThrow().describe(List.of(name)).get(0);
        return !table.schema().names().containsAll(copy.schema().names())
                || target.get().read(copy).splits(ONE_SPLIT).stream().anyMatch(split -> split.length() > 0);
    }

    private RondoException taken(String name, String advice) {
        return RondoException.user(
                "output-exists",
                "The table " + name + " of " + target.orElseThrow() + " exists already and nothing was touched. "
                        + advice);
    }

    /** A table whose name the target cuts counts as present under its whole name too, which positions have stored. */
    private String storedName(String name) throws Exception {
        String stored = target.isPresent() ? target.get().storedName(name) : name;
        if (!stored.equals(name)) {
            Warnings.notice("The target cuts the name " + name + " to " + stored
                    + ", so all names that begin so mean one table. Choose a shorter one with --as.");
            if (present.contains(stored)) {
                present = Stream.concat(present.stream(), Stream.of(name)).toList();
            }
        }
        return stored;
    }

    private String targetOf(Table table) {
        String name = given.one("as").orElse(table.name());
        if (target.isEmpty()) {
            boolean itself =
                    !Location.isAddress(given.from()) || FileTarget.of(given).isOneFile();
            return FileTarget.of(given)
                    .files(itself ? given.to() : given.to().replaceFirst("/+$", "") + "/" + FileTarget.escaped(name))
                    .path();
        }
        // A catalog makes a table's directory of its name.
        String wanted = given.to().startsWith(Location.ICEBERG) ? FileTarget.escapedInCatalog(name) : name;
        boolean mindsCase = given.to().startsWith("jdbc:postgresql:");
        return mindsCase || present.contains(wanted)
                ? wanted
                : present.stream().filter(wanted::equalsIgnoreCase).findFirst().orElse(wanted);
    }

    private Transfer transfer(Table table, String name) throws Exception {
        Action action;
        Optional<String> rising = given.items("rising").stream()
                .flatMap(column -> CopyArguments.column(table, column).stream())
                .findFirst();
        if (given.has("compare")) {
            action = Action.APPEND; // the source is read as for an append, in the types of its target
        } else if (beginsMirror && !given.has("overwrite") && isTaken(table, name)) {
            MirrorPosition.of(given).requireNotPending();
            throw taken(
                    name,
                    "No position shows that it is this mirror's. Add --overwrite to make it a copy of the source.");
        } else if (given.has("incremental")) {
            action = !given.has("rising")
                    ? Action.APPEND_NEW
                    : rising.isPresent() && !given.source().orElseThrow().hasNulls(table.name(), rising.get())
                            ? upsertOrReplace(table, name)
                            : Action.REPLACE;
        } else if (given.has("replace-rows")) {
            action = Action.REFILL;
        } else if (given.has("overwrite") || given.has("append")) {
            action = given.has("append") ? Action.APPEND : Action.REPLACE;
        } else if (isTaken(table, name)) {
            throw taken(
                    name,
                    "Give --overwrite to replace it, as after a copy that was killed, or --append to add other rows.");
        } else {
            action = Action.CREATE;
        }
        return new Transfer(table, name, action, rising.filter(any -> action.isIncremental()));
    }

    /** Replacing a table stands in wherever an upsert cannot work. */
    private Action upsertOrReplace(Table table, String name) throws Exception {
        if (table.key().isEmpty()
                || table.key().stream().map(table.schema()::typeOf).anyMatch(UNFIT_KEYS::contains)
                || (present.contains(name)
                        && !hasKeyOf(
                                table,
                                target.orElseThrow().describe(List.of(name)).get(0)))) {
            return Action.REPLACE;
        } else if (present.contains(name) && outgrowsCopy(table, name)) {
            Action checked = hasRejects ? Action.REWRITE_WITH_REJECTS : Action.REWRITE;
            return mayNotDropRows() && reserveStagesForDeletedKeys() ? checked : Action.REPLACE;
        } else if (!given.has("deletes") && !(beginsMirror && present.contains(name))) {
            return Action.UPSERT;
        }
        return reserveStagesForDeletedKeys() ? Action.UPSERT_AND_DELETE : Action.REPLACE;
    }

    private boolean reserveStagesForDeletedKeys() {
        spareStages -= STAGES_OF_DELETES;
        return spareStages >= 0;
    }

    private boolean mayNotDropRows() {
        return !given.has("deletes") && !given.has("overwrite");
    }

    /** Without {@code --deletes}, a copy keeps rows that its source has lost, so it is not replaced if it has such rows. */
    private boolean outgrowsCopy(Table table, String name) throws Exception {
        List<String> columns = target.orElseThrow().columnsToRewrite(table.withName(name), given.has("deletes"));
        if (!columns.isEmpty()
                && mayNotDropRows()
                && DeletedKeys.existIn(target.get(), name, given.source().orElseThrow(), table)) {
            throw new IllegalPlan(
                    "The source has another type for " + String.join(", ", columns) + ", so all rows of " + name
                            + " must be replaced. That table has rows that the source has deleted. Add --overwrite to give them up, or mirror into a new table.");
        }
        if (!columns.isEmpty()) {
            Warnings.notice("This run replaces all rows of " + name + ", since the source has another type for "
                    + String.join(", ", columns) + ".");
        }
        return !columns.isEmpty();
    }

    private boolean hasKeyOf(Table table, Table copy) {
        if (given.to().startsWith(Location.JDBC)
                && !copy.key().isEmpty()
                && !inAnyCase(copy.key()).equals(inAnyCase(table.key()))) {
            Warnings.give(
                    "The table " + copy.name() + " has the primary key (" + String.join(", ", copy.key())
                            + "), and its source (" + String.join(", ", table.key())
                            + "). So each run replaces its rows, and fails if they do not fit that key. Give it the source's key, or drop it to have it copied anew.");
            return false;
        }
        return inAnyCase(copy.schema().names()).containsAll(table.key());
    }

    private static Set<String> inAnyCase(List<String> names) {
        Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        all.addAll(names);
        return all;
    }
}
