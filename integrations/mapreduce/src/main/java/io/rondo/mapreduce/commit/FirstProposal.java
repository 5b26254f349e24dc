package io.rondo.mapreduce.commit;

import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.apache.hadoop.fs.Path;

/** Lets all attempts of a job agree on a number that only a worker knows. It lies with the staged job. */
public final class FirstProposal {
    private FirstProposal() {}

    /** Returns what the first caller for this job and name has proposed. */
    public static long of(StagedJob job, String name, long proposal) throws IOException {
        Directories files = new Directories(job.directory(), job.conf());
        Path chosen = new Path(job.directory(), name);
        if (!files.exists(chosen)) {
            if (!files.exists(job.confFile())) { // a late attempt must not make the directory again
                throw new IOException("The job is over, or its files in " + job.directory() + " are gone.");
            }
            // Only one rename of a directory with content succeeds.
            Path own = chosen.suffix("-" + UUID.randomUUID());
            files.make(new Path(own, Long.toString(proposal)));
            try {
                files.move(own, chosen);
            } catch (IOException e) {
                if (!files.exists(chosen)) {
                    throw e;
                }
            }
        }
        List<Directories.Child> numbers = files.list(chosen);
        if (numbers.isEmpty()) {
            throw new IOException("The job is over, or its files in " + chosen + " are gone.");
        }
        return Long.parseLong(numbers.get(0).path().getName());
    }
}
