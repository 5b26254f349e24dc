package io.rondo.worker.host;

import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the author of a task that has missed a file at a relative path where its process has looked. */
public final class RelativePaths {
    /** As {@code java.nio.file} and {@code java.io} word it, for a path that is neither absolute nor a URI. */
    private static final Pattern MISSING = Pattern.compile(
            "java\\.nio\\.file\\.NoSuchFileException: ([^/:\\s][^:\\n]*)$"
                    + "|java\\.io\\.FileNotFoundException: ([^/:\\s][^:\\n]*) \\(No such file or directory\\)$",
            Pattern.MULTILINE);

    private RelativePaths() {}

    public static Report explained(Report report, Optional<OwnMachine> machine) {
        if (!(report instanceof Report.Failed failed)) {
            return report;
        }
        Matcher missing = MISSING.matcher(failed.message());
        if (!missing.find()) {
            return report;
        }
        String advice = "\nThe path " + missing.group(missing.group(1) == null ? 2 : 1)
                + " is relative, and a job on a cluster has a working directory of its own"
                + machine.map(own -> ", with links to what lies in " + own.directory())
                        .orElse("")
                + ". Give an absolute path that every worker has, or submit the file with --files and open it in a step with"
                + " TaskContext.file."
                + (machine.isPresent() ? " A minicluster with --threads runs tasks in its own directory." : "");
        return new Report.Failed(
                failed.attempt(),
                failed.kind(),
                failed.code(),
                failed.message() + advice,
                failed.where(),
                failed.log());
    }
}
