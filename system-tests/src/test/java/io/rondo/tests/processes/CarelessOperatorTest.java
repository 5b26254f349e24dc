package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.disk.Disk;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.formats.Csv;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.IcebergTable;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.fault.Faults;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases;
import io.rondo.tests.jdbc.WrittenDatabases;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An operator repeats and kills loads, moves, copies and corrects their files, empties their target and loses their position. After a
 * success the target has each delivered row once. After a refusal it is unchanged, and the refusal's advice leads to a success.
 */
@Tag("slow")
@Timeout(300)
@Isolated("runs commands in this JVM")
class CarelessOperatorTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int SEEDS = Boolean.getBoolean("rondo.long") ? 2 : 1;
    private static final int STEPS = 10;
    private static final List<String> DEATHS = List.of("RUN_RECORDED", "RUN_DECIDING", "RUN_DECIDED", "RUN_ENDING");

    @TempDir
    static Path directory;

    private static WrittenDatabases databases;
    private static Rondo rondo;

    enum Target {
        DIRECTORY,
        SQLITE,
        POSTGRES,
        ICEBERG
    }

    enum Guard {
        NONE,
        RUN_ID,
        POSITION
    }

    record Event(long id) {}

    /** Takes its input, and a directory, a URL or a catalog's directory with a colon before it. */
    static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var events = plan.read(Csv.rows(args.get(0), Event.class));
            String target = args.get(1);
            if (target.startsWith("jdbc:")) {
                events.write(Jdbc.database(target).table("events", Event.class));
            } else if (target.startsWith(":")) {
                events.write(lake(target).append(Event.class).creatingTable());
            } else {
                events.map(Event::id).write(Text.values(target).mode(SaveMode.APPEND));
            }
        }

        /** Takes a fault point, the two arguments, and settings. */
        public static void main(String[] args) {
            Faults.under(
                            DoomedRuns.listener(args[0]),
                            () -> new Thread(() -> {
                                try (Rondo own = Rondo.embedded()) {
                                    with(own, List.of(args).subList(3, args.length))
                                            .run(Load.class, args[1], args[2]);
                                } catch (JobFailed | InterruptedException e) {
                                    e.printStackTrace(System.err);
                                }
                                System.out.println("ended");
                            }))
                    .start();
        }
    }

    private static IcebergTable lake(String target) {
        String home = target.substring(1);
        return Iceberg.jdbc("jdbc:sqlite:" + home + "/catalog.db?synchronous=off", home + "/lake")
                .table("db.events");
    }

    private static Jobs with(Jobs jobs, List<String> settings) {
        Jobs with = jobs;
        for (String setting : settings) {
            with = with.setting(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return with;
    }

    @BeforeAll
    static void start() {
        databases = new WrittenDatabases(directory);
        rondo = Rondo.embedded();
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            rondo.close();
        } finally {
            databases.close();
        }
    }

    static Stream<Arguments> shifts() {
        return LongStream.range(SEED, SEED + SEEDS)
                .boxed()
                .flatMap(seed -> Stream.of(Target.values())
                        .flatMap(target -> Stream.of(Guard.values()).map(guard -> Arguments.of(target, guard, seed))));
    }

    @ParameterizedTest
    @MethodSource("shifts")
    void eachDeliveredRowIsThereOnce(Target target, Guard guard, long seed) throws Exception {
        Shift shift = new Shift(target, guard, seed);
        shift.deliver();
        shift.load();
        for (int step = 0; step < STEPS; step++) {
            shift.act();
            shift.load();
        }
    }

    /** Without a position, the operator loads the latest file. */
    private static final class Shift {
        private final Guard guard;
        private final SplittableRandom random;
        private final Path home;
        private final Path in;
        private final Path position;
        private final Schema schema;
        private final String target;
        private final List<String> story = new ArrayList<>();

        /** What the target must have after the next success, beside the rows of that run's input. */
        private final TreeSet<Long> delivered = new TreeSet<>();

        private Path latest;
        private Path copy;
        private long nextRow = 1_000;
        private int names;
        private int id;
        private boolean mayHaveDeadRun;

        Shift(Target kind, Guard guard, long seed) throws Exception {
            this.guard = guard;
            this.random = new SplittableRandom(seed * 31 + (kind + " " + guard).hashCode());
            this.home = Files.createTempDirectory(directory, "shift");
            this.in = Files.createDirectories(home.resolve("in/done")).getParent();
            this.position = home.resolve("position");
            this.schema = kind == Target.SQLITE || kind == Target.POSTGRES
                    ? databases.newSchema(Kind.valueOf(kind.name()))
                    : null;
            if (schema != null) {
                schema.sql("CREATE TABLE events (id bigint)");
            }
            this.target = schema != null ? schema.url() : kind == Target.ICEBERG ? ":" + home : home + "/out";
            story.add("seed " + seed);
        }

        void act() throws Exception {
            switch (random.nextInt(9)) {
                case 0 -> story.add("repeat");
                case 1 -> {
                    story.add("move");
                    latest = Files.move(latest, in.resolve("done/" + ++names + ".csv"));
                }
                case 2 -> {
                    story.add("copy");
                    copy = aged(Files.copy(latest, in.resolve("copy " + ++names + ".csv")));
                }
                case 3 -> {
                    story.add("correct");
                    write(latest);
                }
                case 4 -> empty();
                case 5 -> {
                    deliver();
                    kill(DEATHS.get(random.nextInt(DEATHS.size())));
                }
                case 6 -> {
                    if (guard == Guard.POSITION) {
                        story.add("lose the position");
                        Files.move(position, home.resolve("lost"));
                    }
                }
                default -> deliver();
            }
        }

        void deliver() throws IOException {
            story.add("deliver");
            id++;
            latest = write(in.resolve(++names + ".csv"));
        }

        /** All files have one length. */
        private Path write(Path file) throws IOException {
            return aged(Files.writeString(file, "id\n" + nextRow++ + "\n" + nextRow++ + "\n"));
        }

        private Path aged(Path file) throws IOException {
            return Files.setLastModifiedTime(file, FileTime.fromMillis(1_700_000_000_000L + 1_000L * story.size()));
        }

        private void empty() throws Exception {
            story.add("empty");
            delivered.clear();
            if (schema != null) {
                schema.sql("DELETE FROM events");
            } else if (target.startsWith(":")) {
                String lake = target;
                rondo.run(plan -> plan.createDataset(List.of(), Event.class)
                        .write(lake(lake).overwrite(Event.class)));
            } else {
                Disk.deleteTree(Path.of(target));
            }
        }

        private Path input() {
            return guard == Guard.POSITION ? in : copy != null ? copy : latest;
        }

        private List<String> settings() {
            return switch (guard) {
                case NONE -> List.of();
                case RUN_ID -> List.of("rondo.run-id=load " + id);
                case POSITION -> List.of("rondo.incremental=" + position);
            };
        }

        private void kill(String point) throws Exception {
            story.add("kill at " + point);
            List<String> command = ChildJvm.command(Load.class.getName(), point, input().toString(), target);
            command.addAll(settings());
            Process doomed = new ProcessBuilder(command)
                    .redirectError(home.resolve("log").toFile())
                    .start();
            try {
                assertEquals(
                        DoomedRuns.REACHED,
                        doomed.inputReader().readLine(),
                        story + Files.readString(home.resolve("log")));
            } finally {
                doomed.destroyForcibly().waitFor();
            }
            mayHaveDeadRun = true;
        }

        /** Runs the load, and follows the advice of a refusal. */
        void load() throws Exception {
            List<Long> before = mayHaveDeadRun ? null : rows();
            Optional<JobFailed> refusal = run(List.of());
            if (refusal.isPresent()) {
                assertEquals(before, rows(), story + " " + refusal.get().getMessage());
                story.add(refusal.get().code());
                Optional<JobFailed> again = follow(refusal.get());
                assertTrue(again.isEmpty(), () -> story + " " + again.get().getMessage());
            }
            try (Stream<Path> files = Files.walk(input())) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.readAllLines(file).stream().skip(1).map(Long::valueOf).forEach(delivered::add);
                }
            }
            assertEquals(List.copyOf(delivered), rows(), story::toString);
            mayHaveDeadRun = false;
            if (copy != null) {
                Files.delete(copy);
                copy = null;
            }
        }

        private Optional<JobFailed> follow(JobFailed refusal) throws Exception {
            boolean isKnown = copy != null || story.get(story.size() - 2).equals("move");
            switch (refusal.code()) {
                case "loaded-before" -> {
                    if (guard == Guard.NONE) {
                        return Optional.empty(); // nothing else is in the input
                    }
                    Commands.run(0, List.of("position", "mark-read", position.toString(), copy.toString()));
                }
                case "run-id-reused" -> {
                    if (isKnown || delivered.containsAll(rowsOf(latest))) {
                        return Optional.empty();
                    }
                    id++;
                }
                case "input-changed" -> {
                    return run(List.of("rondo.changed-files=read"));
                }
                case "target-emptied" -> Commands.run(0, List.of("position", "reset", position.toString()));
                case "position-lost" -> Files.move(home.resolve("lost"), position);
                default -> {
                    return Optional.of(refusal);
                }
            }
            return run(List.of());
        }

        private static List<Long> rowsOf(Path file) throws IOException {
            return Files.readAllLines(file).stream().skip(1).map(Long::valueOf).toList();
        }

        private Optional<JobFailed> run(List<String> more) throws InterruptedException {
            try {
                with(with(rondo, settings()), more).run(Load.class, input().toString(), target);
                return Optional.empty();
            } catch (JobFailed e) {
                return Optional.of(e);
            }
        }

        private List<Long> rows() throws Exception {
            List<String> lines = new ArrayList<>();
            if (schema != null) {
                lines.addAll(schema.sql("SELECT id FROM events"));
            } else if (target.startsWith(":") && Files.exists(home.resolve("lake"))) {
                Databases.all(lake(target).read(Event.class)).forEach(event -> lines.add("" + event.id()));
            } else if (Files.exists(Path.of(target))) {
                try (DirectoryStream<Path> parts = Files.newDirectoryStream(Path.of(target), "part-*")) {
                    for (Path part : parts) {
                        lines.addAll(Files.readAllLines(part));
                    }
                }
            }
            return lines.stream().map(Long::valueOf).sorted().toList();
        }
    }
}
