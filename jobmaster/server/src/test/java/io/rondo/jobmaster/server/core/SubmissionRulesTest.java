package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Submissions that the master cannot store or run are refused before anything is journaled, with a message for the
 * submitter.
 */
class SubmissionRulesTest {
    private static final ProgramCode CODE = new ProgramCode("P", List.of(), List.of());
    private static final List<OutputTarget> OUT = List.of(new OutputTarget("o", "rondo:/out", false));

    private final CoreDriver driver = new CoreDriver();

    private static JobSubmission submission(String id, String file, ProgramCode code, List<OutputTarget> outputs) {
        return new JobSubmission(id, "n", "u", code, JobLevel.stamp("f"), file, 1, 1, outputs, Map.of());
    }

    private static JobSubmission submission(ProgramCode code, List<OutputTarget> outputs) {
        return submission("s", JobSubmission.fileOf("s"), code, outputs);
    }

    private String refusal(JobSubmission submission) {
        RondoException refusal =
                assertThrows(RondoException.class, () -> driver.send(new JobCommand.Submit(submission)));
        assertEquals(ErrorKind.USER, refusal.kind());
        assertEquals(List.of(), driver.journal.records);
        return refusal.getMessage();
    }

    @Test
    void aTooLargeSubmissionIsRefusedWithItsLargestPart() {
        ProgramCode much = new ProgramCode("P", List.of("x".repeat(50_000)), List.of());
        assertTrue(refusal(submission(much, OUT)).contains("Most of it is the program's arguments"));
        List<OutputTarget> outputs = Collections.nCopies(500, new OutputTarget("o", "file:/" + "x".repeat(100), false));
        assertTrue(refusal(submission(CODE, outputs)).contains("Most of it is the list of outputs"));
    }

    /** Each stage reads every other earlier one, and awaits the rest. */
    private static JobSubmission chain(int stages) {
        List<StageSpec> specs = new ArrayList<>();
        for (int i = 0; i < stages; i++) {
            List<Integer> reads = new ArrayList<>();
            List<Integer> awaits = new ArrayList<>();
            for (int earlier = 0; earlier < i; earlier++) {
                (earlier % 2 == 0 ? reads : awaits).add(specs.get(earlier).number());
            }
            int number = i == 0
                    ? StageKind.MAP.stage()
                    : i % 2 == 0 ? StageKind.REDUCE.stage(i / 2) : StageKind.PLAN.stage(i / 2);
            specs.add(new StageSpec(number, "join", 1, reads, awaits, false));
        }
        return submission(CODE, OUT).planned(JobLevel.stamp("f"), specs);
    }

    @Test
    void theLongestChainOfStagesFitsAndKeepsItsInputs() {
        JobSubmission chain = chain(StageSpec.MAX_STAGES);
        Wire<JobSubmission> wire = Wire.of(JobSubmission.class);
        JobSubmission stored = wire.decode(wire.encode(chain.fitted()));
        SubmissionRules.check(stored);
        for (int i = 0; i < StageSpec.MAX_STAGES; i++) {
            StageSpec given = chain.stages().get(i);
            assertEquals(
                    Set.copyOf(given.reads()), Set.copyOf(stored.stages().get(i).reads()));
            assertEquals(
                    Set.copyOf(given.awaits()),
                    Set.copyOf(stored.stages().get(i).awaits()));
        }
        assertEquals(9, wire.level(stored));
        assertEquals(chain(100), chain(100).fitted(), "what fits needs no new level");
    }

    @Test
    void tooManyOutputsAreRefused() {
        List<OutputTarget> outputs = Collections.nCopies(1_001, new OutputTarget("o", "file:/out", false));
        assertTrue(refusal(submission(CODE, outputs)).contains("at most 1000 outputs, not 1001"));
    }

    @Test
    void missingFieldsAreRefused() {
        for (JobSubmission lacking : List.of(
                submission(null, OUT),
                submission(new ProgramCode(null, List.of(), List.of()), OUT),
                submission(CODE, List.of(new OutputTarget("o", null, false))),
                submission("s", null, CODE, OUT))) {
            assertTrue(refusal(lacking).contains("lacks"), lacking::toString);
        }
        assertTrue(refusal(submission(null, null, CODE, OUT)).contains("id"));
        assertTrue(refusal(submission(CODE, List.of())).contains("needs an output"));
    }

    @Test
    void aUserWhoCannotOwnFilesIsRefused() {
        JobSubmission submission = new JobSubmission(
                "s", "n", "u".repeat(256), CODE, JobLevel.stamp("f"), JobSubmission.fileOf("s"), 1, 1, OUT, Map.of());
        assertTrue(refusal(submission).contains("at most 255"));
    }

    /** A master without memory would be followed by others, which restore the same jobs. */
    @Test
    void jobsThatDoNotFitIntoMemoryTogetherAreRefused() {
        JobSubmission next = submission(CODE, OUT);
        JobMemory small = new JobMemory(100 << 20);
        small.requireRoom(driver.core.state().active(), next);
        driver.submit(300_000, 0, "rondo:/large");
        RondoException refusal = assertThrows(
                RondoException.class,
                () -> small.requireRoom(driver.core.state().active(), next));
        assertEquals(ErrorKind.RETRYABLE, refusal.kind());
        assertTrue(refusal.getMessage().contains("100 MiB"), refusal.getMessage());
        new JobMemory(500 << 20).requireRoom(driver.core.state().active(), next);
    }

    /** The master removes this file with its own rights, so it must not be another user's file. */
    @Test
    void theJobFileMustBelongToTheSubmission() {
        assertTrue(refusal(submission("s", "/somebody/elses", CODE, OUT)).contains("/.rondo/jobs/s"));
    }

    /** The limits of tasks and memory are checked with the sums. */
    @Test
    void stagesWithMoreTasksThanTheSubmissionStatesAreRefused() {
        assertTrue(refusal(new JobSubmission(
                        "s",
                        "n",
                        "u",
                        CODE,
                        JobLevel.stamp("f"),
                        JobSubmission.fileOf("s"),
                        1,
                        1,
                        OUT,
                        Map.of(),
                        StageSpec.mapReduce(1, 9)))
                .contains("not the sums"));
    }
}
