package io.rondo.client;

import io.rondo.api.DoNotImplement;
import io.rondo.api.Program;
import java.util.List;

/**
 * Runs jobs to their end. Thread-safe: several threads run several jobs at once. Methods throw {@link JobFailed} unless
 * their job succeeds, and kill it if their thread is interrupted.
 */
@DoNotImplement
public interface Jobs extends JobOptions<Jobs> {
    /** Runs a program. */
    JobResult run(Class<? extends Program> program, String... args) throws JobFailed, InterruptedException;

    /** Runs a program that is a lambda. */
    JobResult run(PortableProgram program) throws JobFailed, InterruptedException;

    /** Runs a query, and keeps its records with their types for the jobs that follow. */
    <K, V> Stored<K, V> store(Query<K, V> query) throws JobFailed, InterruptedException;

    /**
     * Runs a query, and returns its values: in their order if they are sorted. More than 64 MiB of records are refused.
     */
    <K, V> List<V> collect(Query<K, V> query) throws JobFailed, InterruptedException;

    /**
     * Refuses an output that exists and is not to be overwritten. A workflow calls this first, so that it does not
     * learn it from its last job. Nothing is reserved.
     */
    void checkOutput(String path) throws JobFailed, InterruptedException;

    /** Runs a workflow on this thread, with these options for all its jobs. Throws what the workflow throws. */
    void runWorkflow(Workflow workflow, String... args) throws Exception;
}
