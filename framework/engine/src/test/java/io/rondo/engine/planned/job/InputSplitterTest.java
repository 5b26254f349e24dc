package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.RowGroups;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectingFormat;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how files are packed into splits. */
class InputSplitterTest {
    /** A directory of files of one block each. */
    private static final class Folder implements Storage {
        private final List<FileSlice> files = new ArrayList<>();

        void add(String name, long length, String... hosts) {
            files.add(new FileSlice("memory:/in/" + name, "", 0, length, length, List.of(hosts)));
        }

        @Override
        public String scheme() {
            return "memory";
        }

        @Override
        public Optional<Entry> stat(String uri) {
            return Optional.of(new Entry(uri, true, 0, ""));
        }

        @Override
        public List<Entry> list(String uri) {
            return files.stream()
                    .map(file -> new Entry(file.uri(), false, file.length(), ""))
                    .toList();
        }

        @Override
        public List<FileSlice> blocks(Entry entry) {
            return files.stream().filter(file -> file.uri().equals(entry.uri())).toList();
        }

        @Override
        public InputFile open(FileSlice slice) {
            throw new AssertionError("small files are not opened to cut them: " + slice.uri());
        }
    }

    private static List<InputSplit> split(InputSplitter splitter, Program program) {
        return split(splitter, new LocalStorage(), program);
    }

    private static List<InputSplit> split(InputSplitter splitter, Storage storage, Program program) {
        JobPlan plan = Plans.define(program, List.of());
        List<Found> files = new JobListing(uri -> storage, path -> path)
                .of(plan.inputs().get(0).paths(), false)
                .files();
        return splitter.split(plan, new Workload.Inputs(Map.of(0, files), Map.of()), input -> InputSplitter.Cut.FITTED);
    }

    /** The names of the files in each split. */
    private static List<List<String>> split(Folder directory, long splitBytes) {
        Program program = (plan, args) -> plan.read(Text.lines("memory:/in")).write(Text.table("memory:/out"));
        return split(directory, splitBytes, program);
    }

    private static List<List<String>> split(Folder directory, long splitBytes, Program program) {
        List<InputSplit> splits = split(
                new InputSplitter(uri -> directory, splitBytes, Map.of(), new MapTasks(1, false, Long.MAX_VALUE)),
                directory,
                program);
        return splits.stream()
                .map(split -> split.slices().stream()
                        .map(slice -> slice.uri().substring("memory:/in/".length()))
                        .toList())
                .toList();
    }

    @Test
    void smallFilesOnTheSameHostArePackedTogether() {
        Folder directory = new Folder();
        directory.add("a", 10, "one");
        directory.add("b", 10, "two");
        directory.add("c", 10, "one");
        directory.add("d", 10, "two");
        directory.add("e", 10, "two");
        assertEquals(List.of(List.of("a", "c"), List.of("b", "d"), List.of("e")), split(directory, 20));
    }

    @Test
    void filesWhoseRowsAreNumberedStayInTheirOrder() {
        Folder directory = new Folder();
        directory.add("a", 10, "one");
        directory.add("b", 10, "two");
        directory.add("c", 10, "one");
        Program numbering = (plan, args) -> plan.read(Text.lines("memory:/in"))
                .rowNumber((line, number) -> number)
                .write(Text.table("memory:/out"));

        assertEquals(List.of(List.of("a", "b"), List.of("c")), split(directory, 20, numbering));
    }

    @Test
    void aBlockIsCutAtTheSplitSizeUnlessItsFirstBytesShowACompression(@TempDir Path directory) throws IOException {
        byte[] bytes = new byte[25_000];
        Path plain = Files.write(directory.resolve("plain"), bytes);
        assertEquals(List.of(10_000L, 10_000L, 5_000L), lengths(plain, 10_000));
        assertEquals(List.of(8_192L, 8_192L, 8_192L, 424L), lengths(plain, 1));

        Path packed = directory.resolve("packed");
        new Random(1).nextBytes(bytes);
        try (var out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(bytes);
        }
        assertEquals(List.of(Files.size(packed)), lengths(packed, 10_000));
    }

    @Test
    void theProgramOrElseTheSettingNamesTheCompressionOfEachSlice(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("plain.gz"), new byte[25_000]);
        Input<Long, String> lines = Text.lines(file.toUri().toString());
        assertEquals(List.of("auto"), compressions(lines, "auto"));
        assertEquals(List.of("none", "none", "none"), compressions(lines, "none"));
        assertEquals(List.of("none", "none", "none"), compressions(lines.compressed("none"), "gzip"));
        assertThrows(IllegalArgumentException.class, () -> lines.compressed("rar"));
        assertThrows(IllegalPlan.class, () -> lines.compressed("none").compressed("gzip"));
    }

    private static List<String> compressions(Input<?, ?> input, String setting) {
        Program program = (plan, args) -> plan.read(input).write(Text.table("out"));
        var splitter = new InputSplitter(
                uri -> new LocalStorage(),
                10_000,
                Map.of("rondo.input-compression", setting),
                new MapTasks(1, false, Long.MAX_VALUE));
        return split(splitter, program).stream()
                .flatMap(split -> split.slices().stream())
                .map(slice -> slice.compression().orElse("auto"))
                .toList();
    }

    private static List<Long> lengths(Path file, long splitBytes) {
        Program program =
                (plan, args) -> plan.read(Text.lines(file.toUri().toString())).write(Text.table("out"));
        var splitter = new InputSplitter(
                uri -> new LocalStorage(), splitBytes, Map.of(), new MapTasks(1, false, Long.MAX_VALUE));
        return split(splitter, program).stream()
                .map(split ->
                        split.slices().stream().mapToLong(FileSlice::length).sum())
                .toList();
    }

    @Test
    void allFilesOfASplitShareAHost() {
        Folder directory = new Folder();
        directory.add("a", 10, "one", "two");
        directory.add("b", 10, "two", "three");
        directory.add("c", 10, "one", "three");
        assertEquals(List.of(List.of("a", "b"), List.of("c")), split(directory, 100));
    }

    @Test
    void compressedFilesCountForMoreThanTheirBytes() {
        Folder directory = new Folder();
        directory.add("a.gz", 10, "one");
        directory.add("b.gz", 10, "one");
        directory.add("c.gz", 10, "one");
        assertEquals(List.of(List.of("a.gz", "b.gz"), List.of("c.gz")), split(directory, 80));
    }

    @Test
    void tooManyMapTasksAreRefused() {
        Program program = (plan, args) ->
                plan.read(Range.of(Long.MAX_VALUE, Integer.MAX_VALUE)).write(Text.table("memory:/out"));
        InputSplitter splitter =
                new InputSplitter(uri -> new Folder(), 1, Map.of(), new MapTasks(1, false, Long.MAX_VALUE));
        RondoException refusal = assertThrows(RondoException.class, () -> split(splitter, program));
        assertEquals("too-many-tasks", refusal.code());
    }

    /** A format with a row group in each 40 MB. */
    private static final class InGroups implements InputFormat<Long, String>, RejectingFormat, RowGroups {
        @Override
        public RecordReader<Long, String> open(InputFile file, FileSlice slice) {
            throw new AssertionError("no row is read to cut a file");
        }

        @Override
        public String name() {
            return "groups";
        }

        @Override
        public boolean splittable() {
            return true;
        }

        @Override
        public boolean hasRowsAtOffsets() {
            return false;
        }

        @Override
        public NavigableSet<Long> offsets(InputFile file) {
            return new TreeSet<>(List.of(20L << 20, 60L << 20, 100L << 20, 140L << 20));
        }
    }

    @Test
    void eachSlotGetsEquallyMuchDownToRowGroups(@TempDir Path directory) throws IOException {
        String uri = directory.resolve("in").toUri().toString();
        try (RandomAccessFile sparse =
                new RandomAccessFile(directory.resolve("in").toFile(), "rw")) {
            sparse.setLength(160 << 20);
        }
        assertEquals(List.of(64L, 64L, 32L), megabytes(Text.lines(uri), 1));
        assertEquals(Collections.nCopies(4, 40L), megabytes(Text.lines(uri), 2));
        assertEquals(Collections.nCopies(10, 16L), megabytes(Text.lines(uri), 32));
        assertEquals(
                List.of(20L, 40L, 40L, 59L),
                megabytes(new Input<>(List.of(uri), new InGroups(), Long.class, String.class), 32));
    }

    private static List<Long> megabytes(Input<Long, String> input, int slots) {
        return split(
                        new InputSplitter(
                                uri -> new LocalStorage(),
                                64 << 20,
                                Map.of(),
                                new MapTasks(slots, false, Long.MAX_VALUE)),
                        (plan, args) -> plan.read(input).write(Text.table("out")))
                .stream()
                .map(split -> split.length() >> 20)
                .toList();
    }
}
