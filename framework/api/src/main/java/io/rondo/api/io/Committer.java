package io.rondo.api.io;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A sink's part in the commit of one job, in four steps. A process may die at any point of a step, or be taken for dead
 * and go on. So each step may be called again elsewhere, even while an earlier call still runs, and must then have the
 * effect of one call. A step that throws a checked exception, or takes longer than {@code rondo.task-timeout}, is
 * repeated by a new committer.
 */
public interface Committer extends Closeable {
    /**
     * Claims the destination, before any task writes. The job fails after a few checked exceptions, and at once after
     * an unchecked one, such as an {@link io.rondo.api.IllegalPlan} that says that the destination is taken.
     */
    void reserve() throws Exception;

    /**
     * Makes everything ready, so that nothing but a lost disk can keep {@link #publish} from succeeding, and votes yes
     * by returning. Exceptions fail the job as in {@link #reserve}. Must leave alone what a later call has prepared.
     *
     * @param written what {@link SinkWriter#prepare} returned, for the one chosen attempt of each task, in their order
     * @return a receipt for {@link #publish}: at most 1 KiB in UTF-8, without secrets. Only that of the latest call is
     *     journaled.
     */
    String prepare(List<String> written) throws Exception;

    /**
     * Shows readers everything at once. Called only after the decision to commit, and until it succeeds, whatever it
     * throws. The job's status shows the last exception.
     */
    void publish(String prepared) throws Exception;

    /**
     * Removes what else there is of this job: other attempts, other calls' preparations, the claim. Called after
     * publishing, or after the decision to abort, and until it succeeds. The job ends without it, with a note, if it
     * keeps throwing unchecked exceptions or if {@link #reserve} never succeeded.
     *
     * @param published what was published; empty if the job was aborted
     */
    void clean(Optional<String> published) throws Exception;

    /** Called after the step, also if that has failed. Must keep what was prepared. */
    @Override
    default void close() throws IOException {}
}
