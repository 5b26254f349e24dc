package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts each kind of state into each kind of step, without a declaration, and compares the rows with those of plain loops. The
 * number of files, the size of a split and the number of processors must show only as the manual's table says.
 */
class StateTableTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int ROWS = 600;

    @TempDir
    Path directory;

    interface Memory {
        long next(long id);
    }

    static final class Count implements Memory {
        private final AtomicLong count = new AtomicLong();

        @Override
        public long next(long id) {
            return count.incrementAndGet();
        }
    }

    static final class Header implements Memory {
        private boolean first = true;

        @Override
        public long next(long id) {
            long result = first ? 1 : 0;
            first = false;
            return result;
        }
    }

    static final class FillDown implements Memory {
        private long section;

        @Override
        public long next(long id) {
            if (id % 50 == 0) {
                section = id;
            }
            return section;
        }
    }

    static final class Seen implements Memory {
        private final Set<Long> seen = new HashSet<>();

        @Override
        public long next(long id) {
            return seen.add(id % 37) ? 1 : 0;
        }
    }

    static final class Dictionary implements Memory {
        private final Map<Long, Integer> numbers = new HashMap<>();

        @Override
        public long next(long id) {
            return numbers.computeIfAbsent(id * id % 41, absent -> numbers.size());
        }
    }

    static final class Window implements Memory {
        private final Deque<Long> last = new ArrayDeque<>();

        @Override
        public long next(long id) {
            last.addLast(id);
            return last.size() > 3 ? last.removeFirst() : 0;
        }
    }

    /** No result depends on it. */
    static final class Cache implements Memory {
        private final Map<Long, Long> squares = new HashMap<>();

        @Override
        public long next(long id) {
            return squares.computeIfAbsent(id % 13, rest -> rest * rest);
        }
    }

    /** Nor on this, unless two threads use it. */
    static final class Scratch implements Memory {
        private final StringBuilder digits = new StringBuilder();

        @Override
        public long next(long id) {
            digits.setLength(0);
            return Long.parseLong(digits.append(id).reverse().toString());
        }
    }

    enum Kind {
        COUNT,
        HEADER,
        FILL_DOWN,
        SEEN,
        DICTIONARY,
        WINDOW,
        CACHE,
        SCRATCH;

        Memory make() {
            return switch (this) {
                case COUNT -> new Count();
                case HEADER -> new Header();
                case FILL_DOWN -> new FillDown();
                case SEEN -> new Seen();
                case DICTIONARY -> new Dictionary();
                case WINDOW -> new Window();
                case CACHE -> new Cache();
                case SCRATCH -> new Scratch();
            };
        }

        boolean isState() {
            return this != CACHE && this != SCRATCH;
        }
    }

    /** What one copy of the state sees. */
    enum Sees {
        ALL_IN_ORDER,
        ONE_FILE,
        ALL_SORTED
    }

    enum Place {
        CAPTURED(Sees.ALL_IN_ORDER),
        FIELD_OF_PROGRAM(Sees.ALL_IN_ORDER),
        FLAT_MAP(Sees.ALL_IN_ORDER),
        STATIC_IN_FUNCTION(Sees.ALL_IN_ORDER),
        STATIC_IN_MAPPER(Sees.ALL_IN_ORDER),
        MAPPER(Sees.ONE_FILE),
        MAPPER_AFTER_SORT(Sees.ALL_SORTED),
        MAP_GROUPS(Sees.ALL_SORTED),
        REDUCER(Sees.ALL_SORTED),
        REDUCER_AFTER_FOLD(Sees.ALL_SORTED),
        STATIC_IN_REDUCER(Sees.ALL_SORTED);

        final Sees sees;

        Place(Sees sees) {
            this.sees = sees;
        }
    }

    static String row(long id, Memory memory) {
        return id + " " + memory.next(id);
    }

    record Maps(Memory memory) implements Mapper<Long, Long, Long, String> {
        @Override
        public void map(Long key, Long id, Emitter<Long, String> out) {
            out.emit(key, row(id, memory));
        }
    }

    record Reduces(Memory memory) implements Reducer<Long, Long, Long, String> {
        @Override
        public void reduce(Long id, Iterable<Long> same, Emitter<Long, String> out) {
            out.emit(id, row(id, memory));
        }
    }

    /** Keeps a total for its task, which a later step adds up. */
    static final class Totals implements Mapper<Long, Long, Long, Long> {
        private long total;

        @Override
        public void map(Long key, Long id, Emitter<Long, Long> out) {
            total += id;
        }

        @Override
        public void cleanup(Emitter<Long, Long> out) {
            out.emit(0L, total);
        }
    }

    public static final class Job implements Program {
        private Memory field;

        static Memory inStaticField;

        static final class MapsWithStatic implements Mapper<Long, Long, Long, String> {
            @Override
            public void map(Long key, Long id, Emitter<Long, String> out) {
                out.emit(key, row(id, inStaticField));
            }
        }

        static final class ReducesWithStatic implements Reducer<Long, Long, Long, String> {
            @Override
            public void reduce(Long id, Iterable<Long> same, Emitter<Long, String> out) {
                out.emit(id, row(id, inStaticField));
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Long> ids = idsIn(plan, args);
            Memory memory = Kind.valueOf(args.get(2)).make();
            field = memory;
            Dataset<?, String> rows = switch (Place.valueOf(args.get(3))) {
                case CAPTURED -> ids.map(id -> row(id, memory));
                case FIELD_OF_PROGRAM -> ids.map(id -> row(id, field));
                case FLAT_MAP -> ids.flatMap(id -> List.of(row(id, memory)), String.class);
                case STATIC_IN_FUNCTION -> ids.map(id -> row(id, inStaticField));
                case STATIC_IN_MAPPER -> ids.map(MapsWithStatic.class);
                case MAPPER -> ids.map(new Maps(memory));
                case MAPPER_AFTER_SORT -> ids.sortedBy(id -> id).map(new Maps(memory));
                case MAP_GROUPS ->
                    ids.groupBy(id -> id).mapGroups(same -> row(same.iterator().next(), memory));
                case REDUCER -> ids.keyBy(id -> id).reduce(new Reduces(memory));
                case REDUCER_AFTER_FOLD -> ids.keyBy(id -> id).fold(Long::sum).reduce(new Reduces(memory));
                case STATIC_IN_REDUCER -> ids.keyBy(id -> id).reduce(ReducesWithStatic.class);
            };
            rows.write(Text.values(args.get(1)));
        }
    }

    public static final class Total implements Program {
        @Override
        public void define(Plan plan, Args args) {
            idsIn(plan, args).map(Totals.class).write(Text.values(args.get(1)));
        }
    }

    private static Dataset<Long, Long> idsIn(Plan plan, Args args) {
        return plan.read(Text.lines(args.get(0))).map(line -> Long.parseLong(line.strip()));
    }

    private record Setting(int files, String splitSize, int processors) {}

    private static List<Setting> settings() {
        List<Setting> all = new ArrayList<>();
        for (int files : new int[] {1, 5}) {
            for (String splitSize : List.of("8k", "64m")) {
                all.add(new Setting(files, splitSize, 2));
                all.add(new Setting(files, splitSize, 16));
            }
        }
        return all;
    }

    @Test
    @Tag("full")
    void eachKindOfStateInEachKindOfStep() throws Exception {
        Random random = new Random(SEED);
        for (Setting setting : settings()) {
            List<List<Long>> files = write(setting, random);
            for (Place place : Place.values()) {
                for (Kind kind : Kind.values()) {
                    check(setting, files, kind, place);
                }
            }
        }
    }

    @Test
    void someKindOfStateInEachKindOfStep() throws Exception {
        Random random = new Random(SEED);
        Setting setting = new Setting(5, "8k", 16);
        List<List<Long>> files = write(setting, random);
        for (Place place : Place.values()) {
            check(setting, files, Kind.values()[random.nextInt(Kind.values().length)], place);
        }
    }

    @Test
    void whatOnlyCleanupEmitsBelongsToTheTask() throws Exception {
        Setting setting = new Setting(1, "8k", 2);
        write(setting, new Random(SEED));
        List<String> totals = LocalJobRunner.run(job(Total.class, setting))
                .text("main")
                .lines()
                .toList();
        assertEquals(8, totals.size());
        assertEquals(
                ROWS * (ROWS + 1L) / 2,
                totals.stream().mapToLong(Long::parseLong).sum());
    }

    private void check(Setting setting, List<List<Long>> files, Kind kind, Place place) throws Exception {
        String description = kind + " in " + place + ", " + setting + "; seed " + SEED;
        Job.inStaticField = kind.make();
        var result = LocalJobRunner.run(job(Job.class, setting, kind, place));
        assertEquals(
                expected(files, kind::make, place.sees),
                result.text("main").lines().sorted().toList(),
                description);
        if (!kind.isState() && setting.splitSize.equals("8k")) {
            assertTrue(result.files().get("main").size() > 1, "has lost its tasks: " + description);
        }
    }

    private TestJob job(Class<? extends Program> program, Setting setting, Object... more) {
        List<Object> arguments = new ArrayList<>(List.of(input(setting), directory.resolve("out")));
        Collections.addAll(arguments, more);
        return TestJob.of(program, arguments.toArray())
                .setting("rondo.split-size", setting.splitSize)
                .setting("rondo.slots", setting.processors)
                .setting("rondo.fail-on-warning", true)
                .reducers(setting.processors);
    }

    private Path input(Setting setting) {
        return directory.resolve("in" + setting.files);
    }

    /** Deals the ids from 1 to {@link #ROWS} to the files, in lines of 100 bytes. */
    private List<List<Long>> write(Setting setting, Random random) throws IOException {
        List<Long> ids = new ArrayList<>();
        List<List<Long>> files = new ArrayList<>();
        for (long id = 1; id <= ROWS; id++) {
            ids.add(id);
        }
        Collections.shuffle(ids, random);
        Files.createDirectories(input(setting));
        for (int from = 0; files.size() < setting.files; ) {
            int to = files.size() == setting.files - 1 ? ROWS : from + random.nextInt(ROWS / 4);
            Files.write(
                    input(setting).resolve(files.size() + ".txt"),
                    ids.subList(from, to).stream()
                            .map(id -> "%-99d".formatted(id))
                            .toList());
            files.add(ids.subList(from, to));
            from = to;
        }
        return files;
    }

    private static List<String> expected(List<List<Long>> files, Supplier<Memory> fresh, Sees sees) {
        List<Long> all = files.stream().flatMap(List::stream).toList();
        List<List<Long>> runs = switch (sees) {
            case ALL_IN_ORDER -> List.of(all);
            case ONE_FILE -> files;
            case ALL_SORTED -> List.of(all.stream().sorted().toList());
        };
        List<String> rows = new ArrayList<>();
        for (List<Long> run : runs) {
            Memory memory = fresh.get();
            run.forEach(id -> rows.add(row(id, memory)));
        }
        Collections.sort(rows);
        return rows;
    }
}
