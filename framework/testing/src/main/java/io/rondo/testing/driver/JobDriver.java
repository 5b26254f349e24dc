package io.rondo.testing.driver;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.engine.executed.local.Rehearsals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/**
 * Tests that a job gives the same rows however it is cut into tasks. A small input has one task of each kind, which hides
 * mistakes that show on a large one: a mapper that emits a total from {@code cleanup}, a combiner that averages, a wrong
 * {@code perTask()}, a declared step that is not thread-safe.
 *
 * <pre>{@code
 * TestJob job = TestJob.of(Warmest.class, readings, directory.resolve("out"));
 * assertEquals("Oslo\t7\n", JobDriver.verify(job).text("main"));
 * }</pre>
 */
public final class JobDriver {
    private static final String REPEATED =
            "The result depends on something beside the input: a static field that changes,"
                    + " the clock, or random numbers without a seed. Keep state in the mapper's or reducer's own fields, and take"
                    + " the time from plan.startTime().";

    private static final String THREADS =
            "A step is declared stateless(), but keeps something from one record to the next, or"
                    + " shares an object that is not thread-safe, such as a date format. Give each instance its own object, or leave out"
                    + " the declaration. An object of TaskContext.shared must be thread-safe too.";
    private static final String COMBINER =
            "The combiner changes the result, as a mean of means or a count of counts does."
                    + " Combine what can be added up, such as a sum with a count, and finish in the reducer. If the reducer relies"
                    + " on getting one value, write fold in place of combine.";

    private static final String SPLITS =
            "A mapper takes its task for the whole input: it skips a header by a flag, numbers"
                    + " its records, or emits a result from cleanup. A header is the line at offset 0, and a step that must see all"
                    + " records can be declared sequential(). Or else a fold depends on how its values are paired, as a mean does.";

    private static final String REDUCERS =
            "A reducer takes its task for all keys: it emits a best value or a total from"
                    + " cleanup, or numbers its keys. Each reducer gets only some keys, and perhaps none. Give that step"
                    + " reducers(1).";

    private JobDriver() {}

    /**
     * Runs a job as it is, with each task repeated, with its stateless steps on several threads, without its combiners, with
     * several splits, and with several reducers.
     * If all outputs get the same rows each time, it returns the result of {@link LocalJobRunner#run(TestJob)}. Only that
     * last run commits to sinks. It is meant for inputs of some lines.
     *
     * <p>Threads may miss a race by luck. So it also prints which steps are stateless and why the others are not, as
     * {@code bin/submit --explain} does. Those lines fail no test.
     *
     * <p>The order of the rows is not compared, nor the order of the words and numbers within a row, nor counters. Numbers
     * with a fraction may differ by the rounding of their sums. After a {@code limit} that does not directly follow a sort,
     * only the number of rows is compared. Text files are cut at lines, and other small files stay
     * whole. A number of reducers or a split size that the program or the job gives holds in all runs.
     *
     * @throws AssertionError with the first row that differs, or the failure of one of the other runs, and the likely cause
     * @throws Exception as {@link LocalJobRunner#run(TestJob)} does, if the job fails as it is
     */
    @SuppressWarnings("SystemOut") // where the author of a test looks
    public static LocalJobRunner.Result verify(TestJob job) throws Exception {
        Rehearsals runs = new Rehearsals(job);
        Rehearsals.Written expected = runs.asGiven();
        String name = job.program().getSimpleName();
        String state = runs.state().text();
        if (!state.isEmpty()) {
            System.out.println("The steps of " + name + ":" + state);
        }
        // A cause that is tried earlier would show in the later runs too.
        compare(expected, runs::withRepeatedAttempts, name, "when its tasks run again", REPEATED);
        compare(expected, runs::withThreads, name, "on several threads", THREADS);
        compare(expected, runs::withoutCombiners, name, "without its combiner", COMBINER);
        for (int pieces : List.of(2, 3, 32)) {
            String splits = "with up to " + pieces + " splits of each input";
            compare(expected, () -> runs.withSplitsWithoutCombiners(pieces), name, splits, SPLITS);
            compare(expected, () -> runs.withSplits(pieces), name, "with its combiner and " + splits, COMBINER);
        }
        for (int count : List.of(2, 7)) {
            compare(expected, () -> runs.withReducers(count), name, "with " + count + " reducers", REDUCERS);
        }
        return LocalJobRunner.run(job);
    }

    private static void compare(
            Rehearsals.Written expected, Callable<Rehearsals.Written> run, String program, String way, String cause) {
        Rehearsals.Written found;
        try {
            found = run.call();
        } catch (Exception e) {
            throw new AssertionError(program + " fails " + way + ": " + e + "\nLikely cause: " + cause, e);
        }
        Set<String> outputs = new TreeSet<>(expected.rows().keySet());
        outputs.addAll(found.rows().keySet());
        for (String output : outputs) {
            Optional<String> difference = RowComparison.firstDifference(
                    expected.rows().getOrDefault(output, List.of()),
                    found.rows().getOrDefault(output, List.of()));
            if (difference.isPresent()) {
                throw new AssertionError(program + " writes other rows to " + output + " " + way + ".\n"
                        + difference.get() + "\nLikely cause: " + cause);
            }
        }
    }
}
