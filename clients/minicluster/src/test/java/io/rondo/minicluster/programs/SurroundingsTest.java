package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.client.PortableProgram;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.job.Captures;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.protocol.Surroundings;
import io.rondo.jobmaster.client.submit.TaskSurroundings;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client finds what a job's code takes from its process, so that tasks in other processes can check it. */
@SuppressWarnings({"DefaultCharset", "StringCaseLocaleUsage", "JavaUtilDate", "DefaultLocale"})
class SurroundingsTest {
    @TempDir
    Path directory;

    private static Dataset<Long, String> words(Plan plan) {
        return plan.createDataset(List.of("a"), String.class);
    }

    /** The build sets LC_ALL for each test. */
    static final class VariableInDefine implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String wanted = System.getenv("LC_ALL");
            words(plan).filter(word -> word.equals(wanted)).write(Text.values(args.get(0)));
        }
    }

    static final class VariableInAnotherClass implements Program {
        static final class Config {
            static final String WANTED = System.getenv("LC_ALL");
        }

        @Override
        public void define(Plan plan, Args args) {
            String wanted = Config.WANTED;
            words(plan).filter(word -> word.equals(wanted)).write(Text.values(args.get(0)));
        }
    }

    static final class PropertyInSetup implements Program {
        static final class Prefix implements Mapper<Long, String, Long, String> {
            private String prefix;

            @Override
            public void setup(TaskContext context) {
                prefix = System.getProperty("user.home", "none");
            }

            @Override
            public void map(Long key, String word, Emitter<Long, String> out) {
                out.emit(key, prefix + word);
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            words(plan).map(Prefix.class).write(Text.values(args.get(0)));
        }
    }

    /** As the Java client wraps a lambda. */
    record OfLambda(PortableProgram lambda) implements Program, TaskCode.OfLambda {
        @Override
        public void define(Plan plan, Args args) throws Exception {
            lambda.define(plan);
        }
    }

    static final class FieldOfMain implements Program {
        static int minimum = 1;
        static int neverChanged = 2;
        static int ofDefine;
        static final Set<String> WANTED = new HashSet<>();
        static final Set<String> FIXED = new HashSet<>(List.of("a"));

        static void configure(String[] args) {
            minimum = Integer.parseInt(args[0]);
            WANTED.add(args[0]);
        }

        @Override
        public void define(Plan plan, Args args) {
            ofDefine = args.size();
            words(plan)
                    .filter(word -> word.length() > minimum + neverChanged + ofDefine)
                    .filter(word -> WANTED.contains(word) || FIXED.contains(word))
                    .write(Text.values(args.get(0)));
        }
    }

    static final class RelativePath implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan).filter(word -> new File("pom.xml").exists()).write(Text.values(args.get(0)));
        }
    }

    static final class PathInArgument implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String blocked = args.get(1);
            words(plan).filter(word -> new File(blocked, word).exists()).write(Text.values(args.get(0)));
        }
    }

    static final class InputBelowAnArgument implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String model = args.get(0);
            plan.read(Text.lines(args.get(1) + "/main/java/io/rondo/minicluster/MiniCluster.java"))
                    .filter(line -> new File(model).exists())
                    .write(Text.values(args.get(0)));
        }
    }

    static final class PathByDefault implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan)
                    .filter(word -> new File(TaskContext.current().settings().getOrDefault("list", "pom.xml")).exists())
                    .write(Text.values(args.get(0)));
        }
    }

    static final class Careless implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan)
                    .map(String::toUpperCase)
                    .map(word -> new String(word.getBytes()))
                    .map(word -> String.format("%s %.2f", word, 0.5))
                    .map(word -> word + LocalDate.ofInstant(Instant.EPOCH, ZoneId.systemDefault()))
                    .write(Text.values(args.get(0)));
        }
    }

    static final class OldDates implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan)
                    .map(word -> new SimpleDateFormat("yyyy-MM-dd", Locale.ROOT).format(new Date(0)))
                    .write(Text.values(args.get(0)));
        }
    }

    static final class PrintedTimestamp implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan).map(word -> word + Timestamp.from(Instant.EPOCH)).write(Text.values(args.get(0)));
        }
    }

    static final class Careful implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String unset = System.getenv("NO_SUCH_VARIABLE") + System.getProperty("line.separator");
            words(plan)
                    .map(word -> word.toUpperCase(Locale.ROOT) + unset + new File("no such file").exists())
                    .map(word -> new String(word.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8))
                    .map(word -> String.format(Locale.ROOT, "%s %.2f", word, 0.5))
                    .map(word -> word + LocalDate.ofInstant(Instant.EPOCH, ZoneOffset.UTC))
                    .map(word -> {
                        SimpleDateFormat format = new SimpleDateFormat("yyyy-MM-dd", Locale.ROOT);
                        format.setTimeZone(TimeZone.getTimeZone("UTC"));
                        return format.format(new Date(0));
                    })
                    .write(Text.values(args.get(0)));
        }
    }

    static final class VariableInAHelper implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan).filter(word -> word.equals(variable("LC_ALL"))).write(Text.values(args.get(0)));
        }

        static String variable(String name) {
            return System.getenv().getOrDefault(name, "none");
        }
    }

    static final class VariableWithAPrefix implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan)
                    .filter(word -> word.equals(variable("all") + variable("path")))
                    .write(Text.values(args.get(0)));
        }

        static String variable(String name) {
            return System.getenv("LC_" + name.toUpperCase(Locale.ROOT));
        }
    }

    static final class VariableByFormat implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan)
                    .map(word -> System.getenv(String.format(Locale.ROOT, "LC_%s", "ALL")))
                    .write(Text.values(args.get(0)));
        }
    }

    static final class VariableOfAKey implements Program {
        @Override
        public void define(Plan plan, Args args) {
            words(plan)
                    .map(word -> System.getenv("lc.all".toUpperCase(Locale.ROOT).replace('.', '_')))
                    .write(Text.values(args.get(0)));
        }
    }

    static final class OnlyLogged implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Logger.getLogger("start").fine(String.format("%s in %s", new Date(0).toString(), System.getenv("LC_ALL")));
            words(plan).write(Text.values(args.get(0)));
        }
    }

    static final class Password implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Callable<String> password = () -> System.getenv("LC_ALL");
            Objects.requireNonNull(password);
            words(plan).write(Text.values(args.get(0)));
        }
    }

    private PlannedJob job;

    private Surroundings surroundings(Program program, SaveMode mode) {
        JobRequest request = JobRequest.of(
                new LoadedProgram(program, null),
                mode == SaveMode.ERROR_IF_EXISTS ? List.of(output(), "src") : List.of(output()),
                List.of(),
                Map.of("rondo.fail-on-warning", "true"),
                Settings.of(Map.of()),
                mode);
        job = new JobSubmitter(uri -> new LocalStorage(), new PathResolution(true), KeySampler::withRanges)
                .prepare(request, output -> {});
        return TaskSurroundings.of(request, job, uri -> new LocalStorage());
    }

    private String output() {
        return directory.resolve("out").toString();
    }

    private void assertUses(Program program, String... expected) {
        List<Surroundings.Use> uses =
                surroundings(program, SaveMode.ERROR_IF_EXISTS).uses();
        assertEquals(
                List.of(expected),
                uses.stream()
                        .map(use -> (use.kind() + " " + use.name()).strip())
                        .toList());
        uses.forEach(use -> assertTrue(use.place().matches("SurroundingsTest.java:\\d+"), use::place));
    }

    @Test
    void aVariableIsFoundWhereverItIsRead() {
        assertUses(new VariableInDefine(), "VARIABLE LC_ALL");
        assertUses(new VariableInAnotherClass(), "VARIABLE LC_ALL");
        assertUses(new VariableInAHelper(), "VARIABLE LC_ALL");
        assertUses(new VariableByFormat(), "VARIABLE LC_ALL");
        assertUses(new VariableOfAKey(), "VARIABLE LC_ALL");
        assertUses(new VariableWithAPrefix(), "VARIABLE LC_ALL");
        String output = output();
        assertUses(
                new OfLambda(plan -> {
                    String wanted = Optional.<String>empty().orElseGet(() -> System.getenv("LC_ALL"));
                    words(plan).filter(word -> word.equals(wanted)).write(Text.values(output));
                }),
                "VARIABLE LC_ALL");
    }

    @Test
    void eachJobHasOtherDigestsOfAValue() {
        assertNotEquals(
                surroundings(new VariableInDefine(), SaveMode.ERROR_IF_EXISTS),
                surroundings(new VariableInDefine(), SaveMode.ERROR_IF_EXISTS));
        assertFalse(job.settings().toString().contains(job.captured().captures().key()));
    }

    @Test
    void staticFieldsThatStepsOnlyReadAreCompared() {
        FieldOfMain.configure(new String[] {"0"});
        assertUses(new FieldOfMain());
        assertEquals(
                List.of("FIXED", "WANTED", "minimum", "neverChanged", "ofDefine"),
                job.captured().captures().statics().stream()
                        .map(Captures.StaticField::name)
                        .sorted()
                        .toList());
    }

    @Test
    void aPropertyInAMapperIsFound() {
        assertUses(new PropertyInSetup(), "PROPERTY user.home");
    }

    @Test
    void aFileOfTheWorkingDirectoryIsFound() {
        assertUses(new RelativePath(), "RELATIVE_PATH pom.xml");
        assertUses(new PathInArgument(), "RELATIVE_PATH src");
        assertUses(new PathByDefault(), "RELATIVE_PATH pom.xml", "RELATIVE_PATH src");
    }

    @Test
    void aCarefulProgramUsesNothing() {
        assertUses(new Careful());
        assertUses(new OnlyLogged());
        assertUses(new Password());
        assertUses(new InputBelowAnArgument());
    }

    @Test
    void theDefaultsThatTheCodeUsesAreFound() {
        assertUses(new Careless(), "TIME_ZONE", "CHARACTER_SET", "FORMATS", "CASE");
        assertUses(new OldDates(), "TIME_ZONE");
        assertUses(new PrintedTimestamp(), "TIME_ZONE");
    }

    @Test
    void aJobAddsOnlyToATargetThatExistsAndIsKept() throws IOException {
        assertFalse(surroundings(new OldDates(), SaveMode.APPEND).addsToTarget());
        Files.createFile(Files.createDirectory(Path.of(output())).resolve("_SUCCESS"));
        assertTrue(surroundings(new OldDates(), SaveMode.APPEND).addsToTarget());
        assertFalse(surroundings(new OldDates(), SaveMode.OVERWRITE).addsToTarget());
    }
}
