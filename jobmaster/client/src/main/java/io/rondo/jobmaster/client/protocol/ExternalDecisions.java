package io.rondo.jobmaster.client.protocol;

import java.util.Map;

/**
 * Holds the decisions of a master whose journal ends with its process. The master proposes an outcome here instead of
 * writing its own cell, and follows the answer.
 */
public interface ExternalDecisions {
    /**
     * Returns whether the job has committed. The first decision stands, whatever is proposed later. Blocks.
     *
     * @param commit what the master proposes
     * @throws io.rondo.base.error.RondoException RETRYABLE if the proposal must be repeated; any other kind says why the
     *     job cannot commit
     */
    boolean decide(JobSubmission job, boolean commit, Map<String, Long> counters);
}
