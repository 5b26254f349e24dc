package io.rondo.api.local;

import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.plan.spi.LocalEngine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * Runs a program in the calling thread, with its results in memory, for unit tests. Inputs are found, outputs refused,
 * tasks run, and part files named and written as on a cluster. A byte view is overwritten as soon as it is no longer valid, so
 * that code that keeps one too long shows at once.
 *
 * <p>A small input makes one task of each kind. {@code JobDriver} of {@code rondo-testing} also runs a job with several.
 *
 * <p>Paths are local files. Sinks are written and committed for real. An incremental input is read whole, and its position is neither read nor written. The artifact {@code rondo-minicluster} must be on
 * the class path.
 */
public final class LocalJobRunner {
    private LocalJobRunner() {}

    /**
     * The result of a run. No files are written to disk.
     *
     * @param files the content of each part file, by the output's name ({@code main} for the plan's first) and the
     *     file's
     * @param counters the counters, by {@code group.name}
     */
    public record Result(Map<String, Map<String, byte[]>> files, Map<String, Long> counters) {
        /**
         * The part files of an output, one after the other, as text.
         *
         * @param output {@code main}, {@code main-2}, {@code main-3} and so on, in the order of the program's
         *     {@code write} calls
         */
        public String text(String output) {
            StringBuilder text = new StringBuilder();
            files.getOrDefault(output, Map.of())
                    .values()
                    .forEach(part -> text.append(new String(part, StandardCharsets.UTF_8)));
            return text.toString();
        }
    }

    /**
     * Runs a job to its end.
     *
     * @throws io.rondo.api.IllegalPlan if the program describes a job that cannot run
     * @throws Exception unchanged from the program's mappers and reducers, with a suppressed exception that names the
     *     row or the key; or if the job is refused, for example because an input is missing or an output exists
     */
    public static Result run(TestJob job) throws Exception {
        LocalEngine engine = engine();
        return run(engine, () -> engine.newProgram(job.program()), job, true);
    }

    /**
     * Runs a program that exists, such as a lambda. The paths of its outputs are mere names: it does not matter
     * whether they exist.
     *
     * @param reducers the number of reducers if the program gives none, 1 or more
     * @param arguments the program's {@link io.rondo.api.Args}
     * @throws Exception as above
     */
    public static Result run(Program program, int reducers, String... arguments) throws Exception {
        return run(
                engine(),
                () -> program,
                TestJob.of(program.getClass(), (Object[]) arguments).reducers(reducers),
                false);
    }

    /**
     * Runs the steps that lead to a dataset, with two reducers, and returns its values: in their order if they are sorted.
     *
     * <pre>{@code
     * List<Report> reports = LocalJobRunner.collect(plan -> Shops.reports(plan.createDataset(sales, Sale.class)));
     * }</pre>
     *
     * @param query is called again for each task, as {@code define} is
     * @throws Exception as above
     */
    public static <V> List<V> collect(Function1<Plan, Dataset<?, V>> query) throws Exception {
        LocalEngine engine = engine();
        List<V> values = new ArrayList<>();
        run(engine.collecting(query, values), 2);
        return values;
    }

    private static LocalEngine engine() {
        return ServiceLoader.load(LocalEngine.class, LocalJobRunner.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "LocalJobRunner needs Rondo's engine: add the artifact io.rondo:rondo-minicluster to the test"
                                + " class path."));
    }

    private static Result run(LocalEngine engine, Supplier<Program> program, TestJob job, boolean checksOutputs)
            throws Exception {
        LocalEngine.Outcome outcome = engine.run(new LocalEngine.Job(
                program, job.arguments(), job.files(), job.settings(), job.overwrite(), checksOutputs));
        return new Result(outcome.files(), outcome.counters());
    }
}
