package io.rondo.plan.spi;

import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs whole jobs in the calling thread. The engine provides it as a service, since it finds inputs and checks outputs
 * by the same code as for a cluster.
 */
public interface LocalEngine {
    /**
     * A job, as {@code bin/submit} would be given it.
     *
     * @param program makes the program; called once by the client's part and once by each task
     * @param checksOutputs whether the job is refused if it could not write its directories on disk
     */
    record Job(
            Supplier<? extends Program> program,
            List<String> arguments,
            List<Path> files,
            Map<String, String> settings,
            boolean overwrite,
            boolean checksOutputs) {}

    /**
     * What a job leaves.
     *
     * @param files contents by output and file name
     * @param counters the program's counters, by {@code group.name}
     */
    record Outcome(Map<String, Map<String, byte[]>> files, Map<String, Long> counters) {}

    /** Makes a program as a task does. Throws an {@link io.rondo.api.IllegalPlan} if its class does not allow that. */
    Program newProgram(Class<? extends Program> type);

    /** A program that adds copies of a dataset's values to a list, task after task. */
    <V> Program collecting(Function1<Plan, Dataset<?, V>> query, List<V> values);

    /** @throws Exception unchanged from the program's mappers and reducers */
    Outcome run(Job job) throws Exception;
}
