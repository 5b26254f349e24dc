package io.rondo.commit.run;

import io.rondo.commit.output.DirectoryOutput;
import io.rondo.dfs.model.Kept;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Keeps jobs away from a directory while a command changes it. To others it is a run that never commits. */
public final class Reservation {
    private Reservation() {}

    /**
     * Throws USER {@code output-reserved} if a job holds the directory. If the process dies, a recovery frees it.
     *
     * @param command one word, which stands for a job's id in messages
     */
    public static void during(RunSites sites, String uri, String command, Runnable change) throws IOException {
        List<OutputTarget> outputs = List.of(new OutputTarget(command, uri, false, Kept.ALL));
        try (RunPlace place = sites.make(outputs)) {
            String submission = UUID.randomUUID().toString();
            RunRecord run =
                    new RunRecord(place.uri(), command, submission, command, "", outputs, Map.of(), null, false);
            RunLog log = new RunLog(place);
            log.begin(run);
            DirectoryOutput output = sites.output(outputs.get(0), run.owner());
            try {
                output.reserve();
                change.run();
            } finally {
                output.clean();
                log.remove();
            }
        }
    }
}
