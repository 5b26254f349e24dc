package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.command.Command.UsageException;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.targets.PositionDirectory;
import io.rondo.formats.file.Note;
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.UnreadFiles;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tables that the options choose, with the types that they ask for. */
final class SourceTables {
    private static final Pattern DECIMAL = Pattern.compile("(?i)(?:big)?decimal\\((\\d{1,4}), ?(\\d{1,4})\\)");

    private static final Set<Class<?>> WITH_NANOS = Set.of(Instant.class, LocalDateTime.class, LocalTime.class);

    private final CopyArguments given;

    /** Empty unless files have been surveyed. */
    private Optional<FileTable.Found> files = Optional.empty();

    SourceTables(CopyArguments given) {
        this.given = given;
    }

    Optional<FileTable.Found> files() {
        return files;
    }

    /** @param notes gets the remarks on columns that are left as text, for {@link #tell} */
    List<Table> find(Map<String, String> settings, Consumer<Note> notes) throws Exception {
        Optional<Tables> source = given.source();
        List<Table> tables = new ArrayList<>(
                source.isPresent()
                        ? source.get().describe(chosen(source.get().names()))
                        : List.of(ofFiles(settings, notes)));
        if (!given.from().matches("(?s)jdbc:(postgresql|mariadb|mysql|sqlite):.*")
                && (Location.isAddress(given.to()) || !FileTarget.of(given).keepsNanos())) {
            tables.replaceAll(table -> table.withSchema(Shapes.lossless(table.schema(), WITH_NANOS::contains)));
        }
        given.pairs("type").forEach((column, type) -> {
            if (column.equals("*")) {
                tables.replaceAll(table -> table.withSchema(allRetyped(table.schema(), type)));
                return;
            }
            requireColumn(tables, "type", column);
            tables.replaceAll(table -> CopyArguments.column(table, column)
                    .map(name -> table.withSchema(retyped(table.schema(), name, type)))
                    .orElse(table));
        });
        given.items("rising").forEach(column -> requireColumn(tables, "rising", column));
        return source.isPresent() && given.to().startsWith(Location.JDBC)
                ? withDeclaredTypes(source.get(), tables)
                : tables;
    }

    /** A column keeps its database's type unless {@code --type} names it. */
    private List<Table> withDeclaredTypes(Tables source, List<Table> tables) throws Exception {
        List<Map<String, String>> all =
                source.declaredTypes(tables.stream().map(Table::name).toList());
        List<Table> typed = new ArrayList<>();
        for (Table table : tables) {
            Map<String, String> types = new HashMap<>(all.get(typed.size()));
            types.keySet().removeAll(given.declared(table));
            typed.add(table.withDeclaredTypes(types));
        }
        return typed;
    }

    /** The files that earlier runs have read are opened only for the sample, or for a column that {@code --type} names. */
    private Table ofFiles(Map<String, String> settings, Consumer<Note> notes) throws IOException {
        if (given.has("incremental")) {
            Table table = ofFiles(settings, notes, readFiles(settings));
            if (given.pairs("type").keySet().stream()
                    .allMatch(named -> named.equals("*")
                            || CopyArguments.column(table, named).isPresent())) {
                return table;
            }
        }
        return ofFiles(settings, notes, file -> false);
    }

    private Table ofFiles(Map<String, String> settings, Consumer<Note> notes, Predicate<FileSlice> isRead)
            throws IOException {
        FileTable.Found found = FileTable.survey(
                given.from(),
                given.one("from-format").map(word -> FileFormat.valueOf(word.toUpperCase(Locale.ROOT))),
                given.one("sample").stream().mapToInt(Integer::parseInt).findFirst(),
                given.part(),
                settings,
                note -> {
                    if (note.textColumns().isEmpty()) {
                        note.tell();
                    } else {
                        notes.accept(note);
                    }
                },
                isRead);
        files = Optional.of(found);
        return found.table();
    }

    /** The files that earlier runs have read, and this one will leave out. The submission refuses a position of other files. */
    private Predicate<FileSlice> readFiles(Map<String, String> settings) {
        Function<String, Storage> storages = JobStorages.find().orElseThrow();
        String place = FileTable.uri(given.one("incremental").orElseThrow());
        Collection<ConsumedFiles> inputs;
        try {
            inputs = new PositionDirectory(storages.apply(place), place)
                    .read()
                    .files()
                    .values();
        } catch (RondoException leftToThePlanner) { // which first finishes dead runs
            return file -> false;
        }
        boolean readsChanges = "read".equalsIgnoreCase(settings.get(SettingKey.CHANGED_FILES.key()));
        return file -> inputs.stream()
                .flatMap(read -> read.find(file.uri()).stream())
                .anyMatch(read -> !readsChanges || isUnchanged(storages.apply(file.uri()), file, read));
    }

    private static boolean isUnchanged(Storage storage, FileSlice file, ConsumedFiles.Version read) {
        try {
            Optional<Storage.Entry> now = storage.stat(file.uri());
            return now.isPresent()
                    && read.isSame(new ConsumedFiles.Version(now.get().length(), storage.stamp(now.get())));
        } catch (IOException reportedByItsReader) {
            return false;
        }
    }

    /** Empty unless the source is files that {@link #find} has looked at. */
    Optional<UnreadFiles> unreadFiles() {
        return files.map(FileTable.Found::unread);
    }

    /** @param isTyped whether the user or the target has given a column its type */
    void tell(Note note, Predicate<String> isTyped) {
        if (!note.textColumns().stream().allMatch(isTyped)) {
            boolean appends = given.has("append") || given.has("incremental");
            (appends
                            ? Note.warning(
                                    note.text() + " Without --type, a column may have another type in other runs.")
                            : note)
                    .tell();
        }
    }

    /** The submission decides whether a path may match nothing. */
    boolean isEmptyInbox(Map<String, String> settings) throws IOException {
        if (!given.has("incremental") || Location.isAddress(given.from())) {
            return false;
        }
        try {
            return FileTable.files(given.from(), settings).isEmpty();
        } catch (RondoException e) {
            if (e.code().equals("input-missing") && !given.from().contains(",")) {
                return true;
            }
            throw e;
        }
    }

    /** A name without a star need not be among the tables, since it may be a view's. */
    private List<String> chosen(List<String> all) {
        Set<String> names = new LinkedHashSet<>(given.has("tables") ? List.of() : all);
        for (String pattern : given.items("tables")) {
            names.addAll(
                    pattern.contains("*")
                            ? all.stream().filter(matcher(pattern)).toList()
                            : List.of(pattern));
        }
        for (String pattern : given.items("exclude")) {
            if (!names.removeIf(matcher(pattern))
                    && !pattern.contains("*")
                    && !all.isEmpty()
                    && !all.contains(pattern)) {
                throw new IllegalPlan("--exclude names " + pattern + ", which is none of its tables: "
                        + String.join(", ", all) + ".");
            }
        }
        if (names.isEmpty()) {
            throw new IllegalPlan(
                    all.isEmpty()
                            ? "It does not exist, or has no tables. Check its address and its schema."
                            : "--tables and --exclude leave none of its tables: " + String.join(", ", all) + ".");
        }
        return List.copyOf(names);
    }

    private static Predicate<String> matcher(String pattern) {
        String regex = Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return Pattern.compile(regex, Pattern.DOTALL).asMatchPredicate();
    }

    private static void requireColumn(List<Table> tables, String option, String named) {
        if (tables.stream().allMatch(table -> CopyArguments.column(table, named).isEmpty())) {
            throw new UsageException(
                    "--" + option + " names the column " + named + ", which no table has. Those of "
                            + tables.get(0).name() + " are: " + tables.get(0).schema() + ".",
                    null);
        }
    }

    private static Schema allRetyped(Schema schema, String type) {
        Schema changed = schema;
        for (String column : schema.names()) {
            changed = retyped(changed, column, type);
        }
        return changed;
    }

    private static Schema retyped(Schema schema, String column, String type) {
        String[] parts = type.split(":", 2);
        if (parts.length == 2) {
            return retyped(schema, column, parts[0]).withPattern(column, parts[1]);
        }
        Matcher decimal = DECIMAL.matcher(type);
        if (decimal.matches()) {
            return schema.withDecimal(column, Integer.parseInt(decimal.group(1)), Integer.parseInt(decimal.group(2)));
        }
        return schema.with(
                column,
                Shapes.scalar(type)
                        .orElseThrow(() -> new UsageException(
                                "--type knows no type " + type + ". Choose among " + Shapes.scalarNames()
                                        + " and BigDecimal(PRECISION,SCALE).",
                                null)));
    }
}
