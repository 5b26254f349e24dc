package io.rondo.tests.limits;

import static io.rondo.tests.limits.LongValueFiles.gzip;
import static io.rondo.tests.limits.TrialJobs.refusedAtOnce;
import static io.rondo.tests.limits.TrialJobs.result;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.client.Rondo;
import java.nio.file.Path;
import java.util.Map;

/** Tries the limits of docs/reference/limits.md that a heap of 256 MiB cannot reach. The argument names one. */
final class CapTrials {
    private static final int RECORD_MIB = 2_048;

    private CapTrials() {}

    public static void main(String[] args) throws Exception {
        switch (args[0]) {
            case "record" -> record();
            case "lookup" -> lookup();
            case "tasks" -> tasks();
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    private static void record() throws Exception {
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.slots", "1", "rondo.max-record-size", "100g"))) {
            TrialJobs jobs = new TrialJobs(rondo);
            Path below = gzip("below.gz", "", RECORD_MIB - 1, "\n");
            assertEquals((RECORD_MIB - 1 << 20) - 1 + "\n", result(jobs.run("lines", below)));
            refuse(jobs, "lines", "");
            refuse(jobs, "csv", "id,text\n1,");
            refuse(jobs, "json", "[{\"id\":1,\"other\":\"");
        }
    }

    private static void refuse(TrialJobs jobs, String format, String start) throws Exception {
        Path far = gzip("far-" + format + ".gz", start, 5 * RECORD_MIB, "\n");
        refusedAtOnce(() -> jobs.run(format, far), "input-record-too-large", far.toString(), "No record can be longer");
    }

    /** A text has 10,000 bytes, so these are 3.9 and 7.5 GiB. */
    private static void lookup() throws Exception {
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.slots", "1"))) {
            TrialJobs jobs = new TrialJobs(rondo);
            assertEquals("10000\n", result(jobs.run("lookup", 420_000)));
            refusedAtOnce(
                    () -> jobs.run("lookup", 800_000), "lookup-too-large", "4096 MiB", "Use a join in its place.");
        }
    }

    private static void tasks() throws Exception {
        JobTrials.beginManyTasks("maps", 1_000_000);
        JobTrials.beginManyTasks("reducers", 1_000_000);
    }
}
