package io.rondo.engine.planned.io;

import io.rondo.api.io.Committer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A committer that keeps a job from replacing the rows of a job which has begun later, and so has read newer data. */
public interface ReplacingCommitter extends Committer {
    /** Why {@link #prepare(List, Optional)} refuses a job. */
    String OVERTAKEN = "A job that began after this one has replaced the same rows, and may have read newer data."
            + " This job has written nothing. Run it again if those rows may be replaced.";

    /**
     * Refuses a job that has been overtaken. If that happens after the vote, publishing leaves the newer rows alone.
     *
     * @param began when the job's planning began, by its client's clock; empty if the client has not said
     */
    String prepare(List<String> written, Optional<Instant> began) throws Exception;

    @Override
    default String prepare(List<String> written) throws Exception {
        return prepare(written, Optional.empty());
    }
}
