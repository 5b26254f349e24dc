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
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.shape.Shape;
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
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Looks at a copy's source and target, and decides what to do with each table. It changes nothing. */
public final class Survey {

    private static final long ONE_SPLIT = 1L << 40;

    /** Gains the zone of the target. */
    private CopyArguments given;

    private TargetZone zone;

    private final Optional<Tables> target;
    private final SourceTables source;
    private final boolean hasRejects;

    /** The columns of files whose types the user or the target gives. */
    private final Set<String> typed = new HashSet<>();

    /** The columns whose values pass as they stand, whatever was guessed of their members. */
    private final Set<String> documents = new HashSet<>();

    private List<String> present = List.of();
    private List<String> assumptions = List.of();
    private Optional<Mirror> mirror = Optional.empty();

    private Survey(CopyArguments given, boolean hasRejects) {
        this.hasRejects = hasRejects;
        this.given = given;
        this.target = given.target();
        this.source = new SourceTables(given);
    }

    /**
     * What a copy is to do.
     *
     * @param isIdle whether an inbox is empty, or has no row that could give a new target its types. Its job is planned all the
     *     same, to finish dead runs, but has no true columns.
     * @param position empty unless the copy is a mirror
     * @param assumptions notices on how values are read. They may concern a copy that is right, so a quiet one omits them.
     * @param zone that of the times without one
     */
    public record Result(
            List<Transfer> transfers,
            boolean isIdle,
            Optional<MirrorPosition> position,
            List<String> assumptions,
            TargetZone zone) {
        /** The arguments for the job, whose tasks do not ask for the zone again. */
        public CopyArguments settled(CopyArguments given) {
            return zone.addedTo(given);
        }

        /** Those that the job needs besides the user's. */
        public Map<String, String> settings(CopyArguments given) {
            if (isIdle) {
                return Map.of(JobPlan.ONLY_RECOVERS, "true");
            } else if (given.has("append") && Location.isAddress(given.from())) {
                return Map.of(JobPlan.APPENDS_ONCE, "true");
            }
            Map<String, String> settings = new TreeMap<>();
            position.ifPresent(found -> {
                settings.putAll(found.settings());
                settings.put(
                        JobPlan.GET_DIFFERENCES,
                        IntStream.range(0, transfers.size())
                                .filter(output -> transfers.get(output).compares())
                                .mapToObj(Integer::toString)
                                .collect(Collectors.joining(",")));
            });
            return settings;
        }

        /** Not a part of the survey, since a dead run is recovered in any case. */
        public void requireSameMirror() {
            position.ifPresent(found -> found.requireSameMirror(transfers));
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
        boolean isEmpty = orRefuse("input-unreadable", unreadable, () -> source.isEmptyInbox(settings));
        List<Table> tables = isEmpty
                ? List.of(FileTable.placeholder(given.from()))
                : orRefuse("input-unreadable", unreadable, () -> source.find(settings, notes::add));
        List<Transfer> transfers = orRefuse(
                "output-unusable",
                (given.has("compare") ? "Cannot read " : "Cannot write ")
                        + survey.target.map(Object::toString).orElse(given.to()),
                () -> survey.transfers(tables));
        boolean isIdle = isEmpty || transfers.stream().anyMatch(survey::lacksTypes);
        notes.forEach(note -> source.tell(note, survey::isTyped));
        orRefuse("input-unreadable", unreadable, () -> survey.noticesOfSource(transfers))
                .forEach(Warnings::notice);
        return new Result(transfers, isIdle, survey.mirror.map(Mirror::position), survey.assumptions, survey.zone);
    }

    /** Whether a header alone would make columns of text, to which later runs append their numbers. */
    private boolean lacksTypes(Transfer transfer) {
        return transfer.action().appends()
                && !given.has("compare")
                && typed.isEmpty()
                && !present.contains(transfer.target())
                && (target.isPresent() || !FileTarget.of(given).isFlat())
                && source.files().filter(found -> found.examples().isEmpty()).isPresent();
    }

    private boolean isTyped(String path) {
        return typed.contains(path) || documents.stream().anyMatch(column -> (path + ".").startsWith(column + "."));
    }

    private List<String> noticesOfSource(List<Transfer> transfers) throws Exception {
        Optional<Tables> tables = given.source();
        if (tables.isEmpty()) {
            return List.of();
        }

        List<String> notices = new ArrayList<>(tables.get().notices(Role.SOURCE, namesOf(transfers)));
        List<Transfer> created = transfers.stream()
                .filter(one -> !present.contains(one.target()))
                .toList();
        if (!created.isEmpty() && given.to().startsWith(Location.JDBC)) {
            notices.addAll(tables.get().notices(Role.SOURCE_OF_NEW_TABLE, namesOf(created)));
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
        int spareStages = JobLimits.MAX_STAGES - tables.size() - 1; // one for rejects
        if (spareStages < 0) {
            throw new UsageException(
                    "One copy takes fewer than " + JobLimits.MAX_STAGES + " tables, not " + tables.size()
                            + ". Divide them with --tables.",
                    null);
        }
        present = target.isPresent() ? target.get().names() : List.of();
        zone = TargetZone.of(
                given,
                tables.stream().map(this::targetOf).filter(present::contains).toList());
        given = zone.addedTo(given);
        if (given.mirrors()) {
            mirror = Optional.of(new Mirror(given, hasRejects, spareStages));
        }
        Map<String, String> sources = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Optional<OpenValues> values = target.filter(any -> given.to().startsWith(Location.JDBC))
                .map(database -> new OpenValues(given, database, source.files(), zone));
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
            Transfer transfer = ExistingTargets.typed(
                    given,
                    present,
                    transfer(table, name),
                    values,
                    typed,
                    source.unreadFiles(),
                    source.files()
                            .filter(found -> found.layout().format() == FileFormat.JSON)
                            .isPresent());
            Shapes.structOf(transfer.table().schema()).members().stream()
                    .filter(column -> column.shape().equals(Shape.Scalar.DOCUMENT))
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
        List<Transfer> fitted = present.isEmpty()
                ? transfers
                : ForeignKeys.fit(transfers, target.orElseThrow().references());
        return mirror.isPresent() ? mirror.get().guardingKeptRows(fitted) : fitted;
    }

    /** Whether the target has rows or columns that would be lost. A failed copy into Iceberg leaves empty tables. */
    private boolean isTaken(Table table, String name) throws Exception {
        if (!present.contains(name)) {
            return false;
        }
        Table copy = target.orElseThrow().describe(List.of(name)).get(0);
        return !table.schema().names().containsAll(copy.schema().names()) || hasRows(target.get(), copy);
    }

    static boolean hasRows(Tables tables, Table table) throws Exception {
        return tables.read(table).splits(ONE_SPLIT).stream().anyMatch(split -> split.length() > 0);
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

        if (given.has("compare")) {
            action = Action.APPEND; // the source is read as for an append, in the types of its target
        } else if (mirror.isPresent()) {
            return mirrored(mirror.get(), table, name);
        } else if (given.has("incremental")) {
            action = Action.APPEND_NEW;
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
        return new Transfer(table, name, action);
    }

    /** A mirror takes only a table that is its own already, is empty, or is given to it. */
    private Transfer mirrored(Mirror kept, Table table, String name) throws Exception {
        boolean isOwn = given.has("overwrite") || kept.position().owns(table.withName(name));
        if (!isOwn && isTaken(table, name)) {
            kept.position().requireNotPending();
            throw taken(
                    name,
                    "No position shows that it is this mirror's. Add --overwrite to make it a copy of the source, or leave it out with --exclude.");
        }
        Optional<Table> copy = present.contains(name)
                ? Optional.of(
                        target.orElseThrow().describe(List.of(name)).get(0).withName(name))
                : Optional.empty();
        return kept.transfer(table, name, copy, isOwn && copy.isPresent());
    }
}
