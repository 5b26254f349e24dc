package io.rondo.spark;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.storage.Storages;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.worker.commit.ForeignOutput;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits a job's outputs from the driver, by the steps that workers take for foreign outputs. For one thread. */
final class JobOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(JobOutputs.class);
    /** Spark does not wait for the tasks that it kills, which can add files until their directory is gone. */
    private static final int CLEANING_TRIES = 10;

    private final List<OutputTarget> targets;
    private final List<ForeignOutput> outputs;
    /** The outputs before this index have hidden directories that may be removed. */
    private int removable;

    JobOutputs(String job, JobSubmission submission, Storages storages) {
        ForeignOutput.Owner owner = new ForeignOutput.Owner(submission.submission(), job);
        this.targets = submission.outputs();
        this.outputs = targets.stream()
                .map(target -> new ForeignOutput(storages.output(target.uri()), target, owner))
                .toList();
    }

    void reserve() {
        for (int i = 0; i < outputs.size(); i++) {
            removable = i + 1;
            try {
                outputs.get(i).reserve();
            } catch (IOException e) {
                throw new RondoException(
                        ErrorKind.USER,
                        "output-unusable",
                        "The output " + targets.get(i).uri() + " cannot be written: " + e,
                        e);
            }
        }
    }

    void prepare(ChosenAttempts attempts) throws IOException {
        for (int i = 0; i < outputs.size(); i++) {
            outputs.get(i).prepare(attempts.files(i), attempts.counters());
        }
    }

    /** What cannot be published is kept, since an output that it was to replace may have been moved aside. */
    void publish() {
        for (removable = 0; removable < outputs.size(); removable++) {
            try {
                outputs.get(removable).publish();
            } catch (IOException | RondoException e) {
                String why = e instanceof RondoException ? "something is in its place" : e.toString();
                String renames = IntStream.range(removable, outputs.size())
                        .mapToObj(i -> "\n  " + outputs.get(i).ready() + " to "
                                + targets.get(i).uri())
                        .collect(Collectors.joining());
                throw new RondoException(
                        ErrorKind.RESOURCE,
                        "publication-failed",
                        "All outputs are complete, but "
                                + targets.get(removable).uri() + " cannot be published: " + why
                                + ". Rename these, and then remove the hidden directories beside them:" + renames,
                        e);
            }
        }
    }

    /** Removes the hidden directories. A failure is only logged. */
    void clean() {
        for (int i = 0; i < removable; i++) {
            clean(i);
        }
    }

    private void clean(int output) {
        Exception last = null;
        for (int i = 0; i < CLEANING_TRIES; i++) {
            try {
                outputs.get(output).clean();
                return;
            } catch (IOException | RuntimeException e) {
                last = e;
            }
        }
        LOG.warn(
                "Hidden directories may be left beside {}: {}",
                targets.get(output).uri(),
                last.toString());
    }
}
