package io.rondo.jobmaster.client.protocol;

import io.rondo.plan.InputSplit;
import io.rondo.plan.stage.JobSizes;
import java.util.List;

/**
 * The large part of a submission.
 *
 * @param splits one for each map task, in the order of the stages
 */
public record JobFile(List<InputSplit> splits, JobSizes sizes) {}
