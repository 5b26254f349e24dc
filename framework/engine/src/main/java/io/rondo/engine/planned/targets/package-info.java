/**
 * Settles whether a load has to run, and what it then reads and writes, before it is planned. Start with {@link
 * io.rondo.engine.planned.targets.Targets#ask}, whose order of steps keeps a load from committing twice.
 *
 * <ul>
 *   <li>Dead runs are recovered by the engine, as a {@code SubmissionListener}.
 *   <li>{@code RunIds} asks for the job's run id: tables answer from their ledgers, and a directory from its {@code IdList}.
 *   <li>{@code KnownFiles} asks the same {@code Memories} for the job's files, and {@code PositionTraces} for its positions.
 *   <li>{@code Increments} reads the positions from their {@code PositionDirectory}, finds what is new, and makes the next ones.
 *   <li>{@code OutputChecks} refuses outputs that cannot or must not be written.
 * </ul>
 *
 * <p>These only gather evidence, which {@link io.rondo.engine.planned.runs.LoadDecision} judges. They commit nothing: the
 * next positions and ids are outputs of the job, and so follow its one decision. The planner gets the result as a {@link
 * io.rondo.engine.planned.job.Workload}, and does not know this package.
 */
package io.rondo.engine.planned.targets;
