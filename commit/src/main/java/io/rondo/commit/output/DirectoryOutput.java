package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.PendingCommit;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One job's output outside Rondo's store: a directory, or one file. Each step can be repeated after a crash at any point. */
public sealed interface DirectoryOutput extends PendingCommit permits ForeignOutput, BucketOutput, BucketFileOutput {
    static DirectoryOutput of(Storage storage, OutputTarget target, Owner owner) {
        if (storage instanceof BucketStorage bucket) {
            return target.singleFile()
                    ? new BucketFileOutput(bucket, target, owner)
                    : new BucketOutput(bucket, target, owner);
        } else if (storage instanceof OutputStorage files) {
            return new ForeignOutput(files, target, owner);
        }
        throw RondoException.user("unknown-scheme", "Nothing can be written to " + target.uri() + ".");
    }

    /** Refuses a destination that exists, unless it may be overwritten, or that another job has reserved. */
    void reserve() throws IOException;

    /**
     * Makes sure that exactly these files can be published, and returns the receipt for that.
     *
     * @param chosen the files of the chosen attempts
     * @param counters the job's
     */
    String prepare(List<PrivateFile> chosen, Map<String, Long> counters) throws IOException;

    /** @param receipt of the preparation that the decision has followed */
    void publish(String receipt) throws IOException;

    /** Removes all that the job has not published, and its reservation. */
    void clean() throws IOException;

    @Override
    default void abandon() throws IOException {
        clean();
    }

    /** Cleans up after a job that will take no further step, unless it has begun to prepare. Returns whether it has done so. */
    default boolean freeIfOnlyReserved() throws IOException {
        if (progress() != Progress.RESERVED) {
            return false;
        }
        clean();
        return true;
    }

    /** The job that has reserved the destination. */
    Optional<Owner> holder() throws IOException;

    /** How the URIs of the hidden directories beside the destination begin. */
    String hiddenPrefix();
}
