package io.rondo.formats.table;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.io.SplitReader.Opener;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.preview.Examples;
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.preview.TableLayout;
import io.rondo.formats.shape.Shape;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Files as a table, with what a {@link Preview} finds. It serves Rondo's own modules, and is no part of the API. */
public final class FileTable {
    private static final Pattern NOT_OF_NAME = Pattern.compile(
            "(?i)(\\.(csv|tsv|psv|tbl|txt|dat|jsonl?|ndjson|avro|parquet|orc|xls[xm]|gz|bz2|zst|xz|zip|lz4|snappy))+$"
                    + "|^(part-|[^=]*=).*|^[*?]+[-_]?|[-_.]?([*?]+|\\[.*?]|\\{.*?})");

    private static final int ROWS_FOR_HEADER = 20;

    private FileTable() {}

    /** A table of files, and what its sample has shown. */
    public record Found(Table table, TableLayout layout, Examples examples, UnreadFiles unread) {}

    /**
     * Looks at the files, with the storages of this thread's job. Refuses those of which a column would be lost.
     *
     * @param settings those of the job
     */
    public static Table describe(
            String path,
            Optional<FileFormat> format,
            OptionalInt sample,
            String part,
            Map<String, String> settings,
            Consumer<Note> notes)
            throws IOException {
        return survey(path, format, sample, part, settings, notes, file -> false)
                .table();
    }

    /** @param isRead the files that the job will leave out. They are opened only for the sample, and so add no column. */
    public static Found survey(
            String path,
            Optional<FileFormat> format,
            OptionalInt sample,
            String part,
            Map<String, String> settings,
            Consumer<Note> notes,
            Predicate<FileSlice> isRead)
            throws IOException {
        Function<String, Storage> storages = storages();
        List<FileSlice> files = files(path, settings);
        if (files.isEmpty()) {
            throw new IllegalPlan("It is empty, and so has no columns.");
        }
        Opener opener = file -> storages.apply(file.uri()).open(file);
        String options = settings.getOrDefault(GridOptions.SETTING, "");
        Preview preview = Preview.of(files, opener, new Preview.Request(path, format, options, 0, sample, part, true));
        Preview.Findings found = preview.findings();
        String refusals = found.notes().stream()
                .filter(note -> note.level() == Note.Level.REFUSAL)
                .map(Note::text)
                .collect(Collectors.joining(" "));
        found.notes().stream()
                .filter(note -> note.level() != Note.Level.REFUSAL)
                .forEach(notes);
        if (preview.format() == FileFormat.TEXT || preview.columns().isEmpty()) {
            throw new IllegalPlan(
                    ("It holds no table that Rondo can find. Look at it with rondo show. " + refusals).strip());
        } else if (!refusals.isEmpty()) {
            throw new IllegalPlan("Rows or columns could be lost. " + refusals);
        } else if (seemSeveralTables(path, files, preview)) {
            throw new IllegalPlan(
                    "Its files have different columns, and seem to be several tables. Name one of them, or write "
                            + path.replaceFirst("/+$", "") + "/* in quotes to read all as one.");
        }
        var ofOne = new Preview.Request(path, Optional.of(preview.format()), options, 0, sample, part, true);
        var later = new LaterFiles(found, opener, ofOne);
        for (FileSlice file : files.subList(found.files(), files.size())) {
            if (!isRead.test(file)) {
                later.add(file);
            }
        }
        // Even if the sample has all rows, the job may read files that it has not seen. Only JSON has values that text
        // changes.
        boolean hasKinds = preview.format() == FileFormat.JSON;
        var table = new Table(
                nameOf(path),
                Shapes.lossless(later.schema(), type -> found.guessed() && (hasKinds || type != String.class)),
                List.of(),
                found.layout().words());
        return new Found(
                table,
                found.layout(),
                found.examples(),
                new UnreadFiles(
                        files.stream().filter(isRead.negate()).toList(),
                        opener,
                        found.layout().forOtherFiles(ofOne)));
    }

    /** The columns that the newest of a directory's files declares. Empty without files, or if their format declares none. */
    public static Optional<Schema> declaredColumns(String directory) throws IOException {
        return newest(directory, "parquet|avro")
                .filter(found -> !found.guessed())
                .map(found -> Shapes.schemaOf(found.columns().members()));
    }

    /** The header of the newest of a directory's files of CSV; empty without such a file. */
    public static List<String> header(String directory) throws IOException {
        return newest(directory, "[ct]sv(\\.\\w+)?")
                .map(found -> found.columns().names())
                .orElse(List.of());
    }

    /** The names of the columns in the first file that a path has. Empty without one, or if it holds no table that can be read. */
    public static List<String> columnNames(String path) throws IOException {
        String uri = uri(path);
        Storage storage = storages().apply(uri);
        try {
            List<FileSlice> files = storage.stat(uri).isEmpty() ? List.of() : files(path, Map.of());
            if (files.isEmpty()) {
                return List.of();
            }
            Preview preview = Preview.of(
                    files.subList(0, 1),
                    storage::open,
                    new Preview.Request(path, Optional.empty(), "", 0, OptionalInt.of(ROWS_FOR_HEADER), "", true));
            return preview.format() == FileFormat.TEXT
                    ? List.of()
                    : preview.findings().columns().names();
        } catch (IOException | RuntimeException unreadable) {
            return List.of();
        }
    }

    private static Optional<Preview.Findings> newest(String directory, String suffixes) throws IOException {
        String uri = uri(directory);
        Storage storage = storages().apply(uri);
        if (storage.stat(uri).filter(Storage.Entry::directory).isEmpty()) {
            return Optional.empty();
        }
        Optional<Storage.Entry> last = storage.list(uri).stream()
                .filter(entry -> !entry.directory() && entry.length() > 0)
                .filter(entry -> storage.name(entry).matches("[^_.].*\\.(" + suffixes + ")"))
                .max(Comparator.comparingLong(Storage.Entry::modifiedMillis).thenComparing(Storage.Entry::uri));
        if (last.isEmpty()) {
            return Optional.empty();
        }
        Storage.Entry file = last.get();
        Preview preview = Preview.of(
                List.of(new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of())),
                storage::open,
                new Preview.Request(
                        directory, Optional.empty(), "spaces=false", 0, OptionalInt.of(ROWS_FOR_HEADER), "", true));
        return Optional.of(preview.findings());
    }

    /** Stands for a path without files, in a job that is planned but must read nothing. */
    public static Table placeholder(String path) {
        return new Table(
                nameOf(path),
                Schema.EMPTY.with("unknown", String.class),
                List.of(),
                new TableLayout(FileFormat.CSV, CsvOptions.DEFAULT, List.of()).words());
    }

    /** Those that are not empty. */
    public static List<FileSlice> files(String path, Map<String, String> settings) throws IOException {
        return WholeFiles.of(Text.lines(path), settings, storages(), FileTable::uri).stream()
                .filter(file -> file.fileLength() > 0)
                .toList();
    }

    private static Function<String, Storage> storages() {
        return JobStorages.find().orElse(uri -> new LocalStorage());
    }

    /** A directory's files share no column, or they differ and lie in subdirectories that are no partitions. */
    private static boolean seemSeveralTables(String path, List<FileSlice> files, Preview preview) {
        if (files.size() == 1 || path.matches("(?s).*[*?\\[{,].*")) {
            return false;
        }
        List<Shape.Member> columns = preview.findings().columns().members();
        boolean spread = files.stream()
                        .map(file -> file.uri().replaceAll("/[^/]*=[^/]*|/[^/]*$", ""))
                        .distinct()
                        .count()
                > 1;
        return spread
                ? columns.stream().anyMatch(Shape.Member::optional)
                : preview.format() != FileFormat.JSON && columns.stream().allMatch(Shape.Member::optional);
    }

    /** Leaves out a cluster's address, which the planner checks. */
    public static String uri(String path) {
        return new PathResolution(true).uri(path.replaceFirst("^rondo://[^/]*:\\d+", "rondo:"));
    }

    /** The last name in the path of which something is left without its suffixes and its pattern. */
    private static String nameOf(String path) {
        return Stream.of(path.split("/", -1))
                .map(part -> NOT_OF_NAME.matcher(part).replaceAll(""))
                .filter(part -> !part.matches("\\.*"))
                .reduce("rows", (earlier, later) -> later);
    }
}
