package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.mapreduce.classes.ProgramCode;
import io.rondo.mapreduce.classes.SharedStatics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Phaser;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.example.StaticJobs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tasks that run side by side have static fields of their own, and programs that need one set of them get that. */
class StaticFieldsTest {
    private interface Main {
        void run(Job job) throws Exception;
    }

    @TempDir
    Path directory;

    private Path input;

    @BeforeEach
    void writeInput() throws IOException {
        input = Files.createDirectory(directory.resolve("in"));
        Files.writeString(input.resolve("1"), "a\n");
        Files.writeString(input.resolve("2"), "b\n");
    }

    private List<String> lines(Main main) throws Exception {
        return SameAsHadoop.run("rondo", directory, (conf, output) -> {
                    Job job = Job.getInstance(conf);
                    FileInputFormat.addInputPath(job, new org.apache.hadoop.fs.Path(input.toUri()));
                    FileOutputFormat.setOutputPath(job, output);
                    job.setOutputKeyClass(Text.class);
                    job.setOutputValueClass(Text.class);
                    main.run(job);
                })
                .lines();
    }

    private SharedStatics staticsOf(Class<?> program) {
        return new SharedStatics(new ProgramCode(
                getClass().getClassLoader(),
                List.of(program.getName() + "$Map", program.getName() + "$Reduce"),
                List.of(new StackTraceElement(program.getName(), "main", null, 0))));
    }

    @Test
    void twoTasksRunAtOnceAndEachHasItsOwnStaticText() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "the engine has one slot");
        System.getProperties().put(StaticJobs.MEETING, new Phaser(2));
        try {
            assertEquals(List.of("a\ta", "b\tb"), lines(StaticJobs.ReusedText::main));
        } finally {
            System.getProperties().remove(StaticJobs.MEETING);
        }
    }

    @Test
    void aTaskFindsNothingThatAnEarlierOneHasLeft() throws Exception {
        assertEquals(List.of("a\t1", "b\t1"), lines(StaticJobs.Numbering::main));
        assertTrue(staticsOf(StaticJobs.ReusedText.class).mayChangeInTasks());
        assertFalse(staticsOf(StaticJobs.Constant.class).mayChangeInTasks());
    }

    @ParameterizedTest
    @CsvSource({"mapreduce.map.java.opts,-Dtest.day=1,test.day", "mapreduce.map.env,TEST_DAY=1,TEST_DAY"})
    void aJobIsRefusedIfItsTasksWouldLackWhatItSetsAndReads(String key, String value, String name) {
        String refusal = assertThrows(
                        IOException.class, () -> lines(job -> StaticJobs.AsksItsJvm.main(job, key, value)))
                .getMessage();
        assertTrue(refusal.contains(name) && refusal.contains("--accept tasks-lack-value"), refusal);
    }

    @Test
    void tasksSeeWhatTheDriverHasAssigned() throws Exception {
        assertEquals(List.of("a\ta!", "b\tb!"), lines(StaticJobs.AssignedByDriver::main));
    }

    @Test
    @Tag("full")
    void otherValuesPassBetweenTheDriverAndTasksAsOnTheLocalRunner() throws Exception {
        assertEquals(List.of("a\tstop", "b\tgo"), lines(StaticJobs.FilledByDriver::main));
        assertEquals(List.of("a\tof 2", "b\tof 2"), lines(StaticJobs.FromMapsToReduces::main));
        lines(job -> assertEquals(2, StaticJobs.ReadByDriver.main(job)));
    }

    @Test
    @Tag("full")
    void tasksSeeAFieldThatIsSetByReflection() throws Exception {
        assertEquals(List.of("a\tset", "b\tset"), lines(StaticJobs.SetByReflection::main));
    }

    @Test
    void theWarningsNameTheField() {
        SharedStatics assigned = staticsOf(StaticJobs.AssignedByDriver.class);
        String field = "org.example.StaticJobs$AssignedByDriver.suffix";
        assertEquals(Optional.of("they and the driver use the static field " + field), assigned.passedInStatics());
        assertEquals(Optional.of(field), assigned.setOnlyByDriver());

        SharedStatics reused = staticsOf(StaticJobs.ReusedText.class);
        assertEquals(
                Optional.empty(),
                reused.passedInStatics().or(reused::setOnlyByDriver).or(reused::onceInAProcess));
    }
}
