package io.rondo.formats.preview;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.executed.io.SplitReader.Opener;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.DirectoryColumns;
import io.rondo.formats.file.Note;
import io.rondo.formats.file.WatchedFile;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.format.TextCharset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What some files hold, and how a program reads them.
 *
 * @param compression that of the first file as a whole, or {@code none}
 * @param dialect in words; may be empty
 * @param rows a value for each column: null, a scalar, a List or a Map. Cells of CSV are their text.
 * @param source a file of Java with the record {@code Row}, and the imports that it and {@code read} need; empty
 *     without columns
 * @param read the expression that reads the files as such records
 * @param notes sentences on what was guessed or left out
 */
public record Preview(
        FileFormat format,
        String compression,
        String dialect,
        List<Column> columns,
        List<List<Object>> rows,
        String source,
        String read,
        List<String> notes,
        Findings findings) {
    public static final int USUAL_ROWS_TO_GUESS = 20_000;

    /** No more files are opened. */
    static final int MAX_FILES = 100;

    /**
     * What a reader without a record needs.
     *
     * @param guessed whether the types are guessed from rows, and not declared by the files
     * @param files how many were looked at
     * @param notes those that do not concern the record
     *
     */
    public record Findings(
            Shape.Struct columns,
            TableLayout layout,
            boolean guessed,
            int files,
            List<Note> notes,
            Examples examples) {}

    /** @param type as Java names it */
    public record Column(String name, String type, boolean fromDirectory) {}

    /**
     * @param path as a program would name the files
     * @param format empty to find it
     * @param csvOptions the value of the setting {@code rondo.csv}
     * @param rowsToGuess from how many rows types are guessed; if empty, from as many as take little time
     * @param part a workbook's sheet, or the path to the rows of JSON; empty to find it
     * @param lossless whether the types are used unseen, and so must change no value; otherwise they are proposed for a record
     */
    public record Request(
            String path,
            Optional<FileFormat> format,
            String csvOptions,
            int rowsToShow,
            OptionalInt rowsToGuess,
            String part,
            boolean lossless) {
        public Request(
                String path,
                Optional<FileFormat> format,
                String csvOptions,
                int rowsToShow,
                OptionalInt rowsToGuess,
                String part) {
            this(path, format, csvOptions, rowsToShow, rowsToGuess, part, false);
        }

        Map<String, String> settings() {
            return Map.of(TextCharset.SETTING, csvOptions);
        }

        /** Whether an option says that the files are CSV, as that of the character set does not. */
        boolean namesDialect() {
            return !TextCharset.OPTION.matcher(csvOptions).replaceAll("").isBlank();
        }
    }

    /**
     * Throws {@link io.rondo.plan.compress.UnreadableInput} if a file is damaged, or not in the first one's format.
     *
     * @param files at least one, and none that is empty
     */
    public static Preview of(List<FileSlice> files, Opener opener, Request request) throws IOException {
        if (TextCharset.OPTION.matcher(request.csvOptions()).find()) { // a wrong name is no fault of the files
            var unused = new GridOptions(CsvOptions.DEFAULT).withSetting(request.csvOptions());
        }
        FileSlice first = files.get(0);
        FileFormat format = request.format().isPresent()
                ? request.format().get()
                : reading(first, opener, "text", file -> FileFormat.of(file, first, request));
        boolean compressedWithin = format.isBinary();
        Optional<Decompression> compression = compressedWithin
                ? Optional.empty()
                : reading(first, opener, format.title(), file -> Compressions.of(file, first));
        Sample sample = sample(format, first, opener, request);
        int seen = fill(sample, files, opener, format);

        List<Note> notes = new ArrayList<>();
        Shape.Struct inFiles = sample.columns(seen == files.size(), notes::add);
        List<Shape.Member> ofDirectories =
                sample.readsDirectories() ? ofDirectories(files, inFiles, request, notes) : List.of();

        List<Shape.Member> members =
                new ArrayList<>(ReadableColumns.of(inFiles, notes::add).members());

        var remarks = notes.stream().distinct().toList();
        int firstOfDirectories = members.size();
        members.addAll(ofDirectories);

        RecordSource record =
                new RecordSource(new Shape.Struct(members), sample.isPartial(), text -> notes.add(Note.notice(text)));
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            columns.add(new Column(members.get(i).name(), record.types().get(i), i >= firstOfDirectories));
        }
        String named = compressedWithin
                ? ""
                : first.compression()
                        .map(name -> ".compressed(\"" + name + "\")")
                        .orElse("");
        return new Preview(
                format,
                compression.map(Decompression::name).orElse("none"),
                sample.dialect(),
                columns,
                sample.shown.stream()
                        .map(row -> columns.stream()
                                .map(column -> row.get(column.name))
                                .toList())
                        .toList(),
                columns.isEmpty() ? "" : source(record, sample.imports()),
                "plan.read(" + sample.input(RecordSource.literal(request.path())) + named + ")" + sample.afterRead(),
                notes.stream().map(Note::text).distinct().toList(),
                new Findings(
                        new Shape.Struct(members),
                        sample.layout(),
                        sample instanceof GuessedSample,
                        seen,
                        remarks,
                        sample.examples));
    }

    private static Sample sample(FileFormat format, FileSlice first, Opener opener, Request request)
            throws IOException {
        boolean textTable = format == FileFormat.CSV
                && !request.namesDialect()
                && request.format().isEmpty()
                && reading(first, opener, "text", file -> FileFormat.isTextOutput(file, first));
        return switch (format) {
            case CSV -> new CsvColumns(request, (textTable ? FileFormat.TEXT_TABLE + " " : "") + request.csvOptions());
            case JSON -> new JsonColumns(request);
            case EXCEL -> new SheetColumns(request);
            case AVRO, PARQUET, ORC -> new StoredColumns(format, request.rowsToShow());
            case TEXT -> new LineColumn(request);
        };
    }

    /** Returns how many files the sample has seen. */
    private static int fill(Sample sample, List<FileSlice> files, Opener opener, FileFormat format) throws IOException {
        int added = 0;
        do {
            FileSlice slice = files.get(added++);
            int before = sample.shown.size();
            reading(slice, opener, format.title(), file -> {
                sample.add(file, slice);
                return null;
            });
            for (Map<String, Object> row : sample.shown.subList(before, sample.shown.size())) {
                DirectoryColumns.of(slice.uri()).forEach((name, value) -> {
                    if (!row.containsKey(name)) {
                        row.put(name, value);
                    }
                });
            }
        } while (added < Math.min(files.size(), MAX_FILES) && sample.wantsMore());
        return added;
    }

    private interface Reading<T> {
        /** Closing the file does nothing. */
        T of(InputFile file) throws Exception;
    }

    /** Words a failure as a job would. */
    private static <T> T reading(FileSlice slice, Opener opener, String format, Reading<T> reading) throws IOException {
        try (InputFile file = opener.open(slice)) {
            WatchedFile watched = new WatchedFile(format, file, slice);
            try {
                T result = reading.of(watched);
                watched.throwStorageFailure();
                return result;
            } catch (IllegalPlan badOptions) {
                throw badOptions;
            } catch (Exception | StackOverflowError e) { // a file may nest without end
                watched.throwStorageFailure();
                throw watched.unreadable(e, null);
            }
        }
    }

    /** The columns that only directories have, with types that fit the directories of all files. */
    private static List<Shape.Member> ofDirectories(
            List<FileSlice> files, Shape.Struct inFiles, Request request, List<Note> notes) {
        Set<String> taken = new HashSet<>();
        inFiles.members().forEach(member -> taken.add(RecordSource.loose(member.name())));
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (FileSlice file : files) {
            DirectoryColumns.of(file.uri())
                    .forEach((name, value) -> values.computeIfAbsent(name, unknown -> new ArrayList<>())
                            .add(value));
        }
        List<Shape.Member> members = new ArrayList<>();
        values.forEach((name, texts) -> {
            if (taken.add(RecordSource.loose(name))) {
                TypeGuess guess = new TypeGuess(false, request.lossless());
                texts.stream().distinct().forEach(text -> guess.add(text, NumberStyle.USUAL));
                boolean optional = texts.size() < files.size();
                members.add(new Shape.Member(
                        name, guess.result(!optional, doubt -> notes.add(doubt.about(name, request))), optional));
            }
        });
        return members;
    }

    /** A file of Java with a record {@code Row} for these columns. */
    public static String recordOf(Shape.Struct columns) {
        return source(new RecordSource(columns, false, note -> {}), List.of()).stripLeading();
    }

    private static String source(RecordSource record, List<Class<?>> others) {
        SortedSet<String> imports = new TreeSet<>(record.imports());
        others.forEach(type -> imports.add(type.getName()));
        return imports.stream().map(name -> "import " + name + ";\n").collect(Collectors.joining()) + "\n"
                + record.declarations();
    }
}
