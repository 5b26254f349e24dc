package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.minicluster.command.MiniClusterCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job on {@code bin/minicluster} finds that command's files and options, and nothing of earlier jobs. */
@Tag("full")
class JobSurroundingsTest {
    @TempDir
    static Path directory;

    private static Process cluster;
    private static Rondo rondo;
    private static int count;

    private record Ran(String process, String found) {}

    @BeforeAll
    static void start() throws IOException {
        List<String> words = ChildJvm.command("-Xmx256m", MiniClusterCommand.class.getName());
        words.addAll(List.of("--metrics-port", "off", "--data", "data", "-D", "rondo.task-heap=256m"));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("RONDO_USER_HOME", directory.resolve("home").toString());
        builder.environment().put("TZ", "Pacific/Chatham");
        builder.environment().put("RONDO_JAVA_OPTS", "-Xmx256m -Dshop=Oslo");
        cluster = builder.start();
        String address = cluster.inputReader()
                .lines()
                .filter(line -> line.startsWith("ready "))
                .findFirst()
                .orElseThrow()
                .substring("ready ".length());
        rondo = Rondo.connect(
                address,
                Map.of("rondo.secrets", directory.resolve("data/secrets/client").toString()));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        try {
            rondo.close();
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
    }

    private static Ran run(Class<? extends Habits.Habit> program, String word) throws Exception {
        Path output = directory.resolve("out-" + ++count);
        rondo.run(program, word, "file:" + output);
        String line = Files.readString(output.resolve("part-m-00000")).strip();
        String[] words = line.substring(line.indexOf('\t') + 1).split(" ", 2);
        return new Ran(words[0], words[1]);
    }

    @Test
    void aJobThatUsesASuppliedLibraryHasAProcessToItself() throws Exception {
        String warm = run(Habits.Plain.class, "before").process();
        Ran open = run(Habits.Umask.class, "022");
        Ran closed = run(Habits.Umask.class, "077");

        assertEquals(List.of("rw-r--r--", "rw-------"), List.of(open.found(), closed.found()));
        assertNotEquals(warm, open.process());
        assertEquals(warm, run(Habits.Plain.class, "after").process());
    }

    @Test
    void aJobCanSetAPropertyThatTheJdkReadsOnce() throws Exception {
        run(Habits.Ciphers.class, "all");

        assertEquals(
                "[TLS_AES_128_GCM_SHA256]",
                run(Habits.ChosenCipher.class, "TLS_AES_128_GCM_SHA256").found());
    }

    @Test
    void tasksHaveThePropertiesOfTheCommand() throws Exception {
        assertEquals("Oslo", run(Habits.Property.class, "shop").found());
    }

    @Test
    void tasksReadTheFilesOfItsDirectoryAndKeepNewOnesToThemselves() throws Exception {
        Path stops = Files.writeString(directory.resolve("stops.txt"), "is");
        assertEquals("is", run(Habits.RelativeFile.class, "stops.txt").found());
        Files.writeString(Files.createDirectory(directory.resolve("later")).resolve("stops.txt"), "a");
        assertEquals("a", run(Habits.RelativeFile.class, "later/stops.txt").found());

        assertEquals("is", Files.readString(stops));
        assertFalse(Files.exists(directory.resolve("made-by-task")));
    }

    static final class Defaults implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of(1), Integer.class)
                    .map(any -> ZoneId.systemDefault() + " "
                            + Locale.getDefault(Locale.Category.FORMAT).toLanguageTag())
                    .write(Text.values(args.get(0)));
        }
    }

    static final class OfMain implements Program {
        static int minimum = 1;

        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of(1), Integer.class).map(n -> n + minimum).write(Text.values(args.get(0)));
        }
    }

    static final class WithScratch implements Program {
        static final String SCRATCH = System.getProperty("java.io.tmpdir") + "/scratch";

        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of(1), Integer.class)
                    .map(any -> Path.of(SCRATCH).getFileName().toString())
                    .write(Text.values(args.get(0)));
        }
    }

    private static String rowOf(Jobs jobs, Class<? extends Program> program) throws Exception {
        Path output = directory.resolve("out-" + ++count);
        jobs.run(program, "file:" + output);
        return Files.readString(output.resolve("part-m-00000")).strip();
    }

    @Test
    void eachJobHasTheDefaultsOfItsSubmitterUnlessItsOptionsChooseOthers() throws Exception {
        TimeZone zone = TimeZone.getDefault();
        Locale formats = Locale.getDefault(Locale.Category.FORMAT);
        try {
            for (String defaults :
                    List.of("Europe/Berlin de-CH", "Asia/Tokyo ar-EG-u-nu-latn", "Europe/Berlin de-CH")) {
                TimeZone.setDefault(TimeZone.getTimeZone(defaults.split(" ", 2)[0]));
                Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(defaults.split(" ", 2)[1]));
                assertEquals(defaults, rowOf(rondo, Defaults.class));
            }
            Jobs chosen = rondo.setting(
                    "rondo.task-java-options", "-Duser.timezone=Asia/Dubai -Duser.language=fr -Duser.country=FR");
            assertEquals("Asia/Dubai fr-FR", rowOf(chosen, Defaults.class));
        } finally {
            TimeZone.setDefault(zone);
            Locale.setDefault(Locale.Category.FORMAT, formats);
        }
    }

    @Test
    void aJobThatAddsOnWorkersOfAnotherZoneMustNameOne() throws Exception {
        String output = "file:" + directory.resolve("nightly");
        Jobs adding = rondo.mode(SaveMode.APPEND);
        adding.run(Defaults.class, output);

        JobFailed refusal = assertThrows(JobFailed.class, () -> adding.run(Defaults.class, output));
        assertEquals("zone-ambiguous", refusal.code());
        assertTrue(refusal.getMessage().contains("Pacific/Chatham on a worker"), refusal.getMessage());
        adding.setting("rondo.task-java-options", "-Duser.timezone=UTC").run(Defaults.class, output);
    }

    @Test
    void aStaticFieldIsRefusedOnlyIfTheSubmitterHasChangedIt() throws Exception {
        assertEquals("2", rowOf(rondo, OfMain.class));
        OfMain.minimum = 5;

        JobFailed refusal = assertThrows(JobFailed.class, () -> rowOf(rondo, OfMain.class));
        assertEquals("define-differs", refusal.code());
        assertTrue(refusal.getMessage().contains("OfMain.minimum"), refusal.getMessage());
        assertEquals("2", rowOf(rondo.setting("rondo.accept", "define-differs"), OfMain.class));
    }

    @Test
    void aTaskMayHaveItsOwnTemporaryDirectory() throws Exception {
        assertEquals("scratch", rowOf(rondo, WithScratch.class));
    }

    @Test
    void aMissingRelativeFileIsReportedWithTheWaysOut() {
        String message = assertThrows(JobFailed.class, () -> run(Habits.RelativeFile.class, "absent.txt"))
                .getMessage();

        assertTrue(message.contains("The path absent.txt is relative"), message);
        assertTrue(message.contains("--files") && message.contains("--threads"), message);
    }
}
