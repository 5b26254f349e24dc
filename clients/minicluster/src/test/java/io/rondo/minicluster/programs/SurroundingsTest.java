package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import io.rondo.base.config.JvmDefault;
import io.rondo.base.config.Settings;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.log.Warnings;
import io.rondo.client.PortableProgram;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.submit.TaskSurroundings;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a job's code takes from its process is named if its tasks run in another. */
@SuppressWarnings({"DefaultCharset", "StringCaseLocaleUsage", "JavaUtilDate", "DefaultLocale"})
class SurroundingsTest {
    private static final TaskSurroundings UNKNOWN = new TaskSurroundings(Map.of(), List.of(), path -> false, true);

    @TempDir
    Path directory;

    private final List<String> hints = new ArrayList<>();

    @BeforeEach
    void listen() {
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES) && hints.add(event.message()));
        Warnings.beginCommand();
    }

    @AfterEach
    void stopListening() {
        Warnings.endCommand();
        ProcessLog.divert(event -> false);
    }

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

    /** Returns the settings for the tasks. */
    private Map<String, String> check(Program program, TaskSurroundings tasks) {
        JobRequest request = JobRequest.of(
                new LoadedProgram(program, null),
                List.of(directory.resolve("out").toString(), "src"),
                List.of(),
                Map.of("rondo.fail-on-warning", "true"),
                Settings.of(Map.of()),
                SaveMode.ERROR_IF_EXISTS);
        JobSubmitter submitter =
                new JobSubmitter(uri -> new LocalStorage(), new PathResolution(true), KeySampler::withRanges);
        Map<String, String> settings = tasks.check(request, submitter.prepare(request, output -> {}));
        assertEquals(List.of(), Warnings.ofCommand());
        return settings;
    }

    private void assertHint(String regex) {
        assertEquals(1, hints.size(), hints::toString);
        assertTrue(hints.get(0).matches("The code at SurroundingsTest.java:\\d+ uses " + regex), hints::toString);
    }

    @Test
    void aVariableInDefineIsNamedWithoutItsValue() {
        assertEquals(Map.of(), check(new VariableInDefine(), UNKNOWN));
        assertHint("the environment variable LC_ALL, with System.getenv\\(\\)\\..*args.named.*-D NAME=VALUE.*");
    }

    @Test
    void aVariableInTheInitialiserOfAnotherClassIsNamed() {
        check(new VariableInAnotherClass(), UNKNOWN);
        assertHint("the environment variable LC_ALL.*");
    }

    @Test
    void aVariableInALambdaThatDefinesIsNamed() {
        String output = directory.resolve("out").toString();
        check(
                new OfLambda(plan -> {
                    String wanted = Optional.<String>empty().orElseGet(() -> System.getenv("LC_ALL"));
                    words(plan).filter(word -> word.equals(wanted)).write(Text.values(output));
                }),
                UNKNOWN);
        assertHint("the environment variable LC_ALL.*");
    }

    @Test
    void aStaticFieldThatOnlyOtherCodeAssignsIsNamed() {
        FieldOfMain.configure(new String[] {"0"});
        check(new FieldOfMain(), UNKNOWN);
        assertEquals(
                List.of(
                        "Tasks read the static field FieldOfMain.WANTED",
                        "Tasks read the static field FieldOfMain.minimum"),
                hints.stream()
                        .map(hint -> hint.substring(0, hint.indexOf(',')))
                        .sorted()
                        .toList());
    }

    @Test
    void aPropertyInAMapperIsNamed() {
        check(new PropertyInSetup(), UNKNOWN);
        assertHint("the system property user.home, with System.getProperty.*");
    }

    @Test
    void aFileOfTheWorkingDirectoryIsNamed() {
        check(new RelativePath(), UNKNOWN);
        assertHint("the relative path pom.xml, with new File.*--files.*");
    }

    @Test
    void aRelativePathInAnArgumentIsNamed() {
        check(new PathInArgument(), UNKNOWN);
        assertHint("the relative path src, with new File.*");
    }

    @Test
    void whatTheTasksHaveIsNotNamed() {
        TaskSurroundings alike = new TaskSurroundings(
                System.getenv(), List.of("-Duser.home=" + System.getProperty("user.home")), "pom.xml"::equals, true);
        List.of(new VariableInDefine(), new PropertyInSetup(), new RelativePath())
                .forEach(program -> check(program, alike));
        assertEquals(List.of(), hints);
    }

    @Test
    void aCarefulProgramGetsNothing() {
        assertEquals(Map.of(), check(new Careful(), UNKNOWN));
        assertEquals(List.of(), hints);
    }

    @Test
    void tasksCompareTheDefaultsThatTheCodeUses() {
        Map<String, String> settings = check(new Careless(), UNKNOWN);
        assertEquals(
                Set.of(
                        "rondo.submitter.time-zone",
                        "rondo.submitter.character-set",
                        "rondo.submitter.formats",
                        "rondo.submitter.case"),
                settings.keySet());
        assertEquals(List.of(), JvmDefault.differences(settings));
        assertEquals(
                Set.of("rondo.submitter.time-zone"),
                check(new OldDates(), UNKNOWN).keySet());
    }

    @Test
    void aTimestampShowsTheZoneWhenItIsPrinted() {
        assertEquals(
                Set.of("rondo.submitter.time-zone"),
                check(new PrintedTimestamp(), UNKNOWN).keySet());
    }

    @Test
    void aDefaultThatTheJobSetsIsNotCompared() {
        TaskSurroundings chosen =
                new TaskSurroundings(Map.of(), List.of("-Duser.timezone=Asia/Tokyo"), path -> false, true);
        assertEquals(Map.of(), check(new OldDates(), chosen));
    }

    @Test
    void aDifferenceIsNamedWithTheOptionThatRemovesIt() {
        Map<String, Long> counters = new TreeMap<>();
        JvmDefault.differences(Map.of(
                        "rondo.submitter.time-zone", "Pacific/Chatham Sales.java:7",
                        "rondo.submitter.formats", "az-AZ Sales.java:8",
                        "rondo.submitter.case", "az-AZ Sales.java:9"))
                .forEach(name -> counters.put(name, 1L));
        List<String> notices = JvmDefault.notices(counters);

        assertEquals(2, notices.size(), notices::toString);
        assertTrue(
                notices.get(0).matches(".*Sales.java:7.*time zone.*add -Duser.timezone=Pacific/Chatham to.*"),
                notices::toString);
        assertTrue(
                notices.get(1).matches(".*Sales.java:8.*locale.*add -Duser.language=az -Duser.country=AZ to.*"),
                notices::toString);
    }
}
