package io.rondo.worker.host;

import io.rondo.base.config.JavaOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a minicluster's tasks get of its process, as if they were its threads.
 *
 * @param directory whose entries a job finds by relative paths
 * @param options of the JVM, for each task process
 */
public record OwnMachine(Path directory, List<String> options) {
    private static final Logger LOG = LoggerFactory.getLogger(OwnMachine.class);

    /** Each link costs each job some microseconds. */
    private static final int MAX_LINKS = 10_000;

    /** The options that a job's code can depend on. Those of agents and of JMX would take a port or a file twice. */
    private static final Pattern FOR_CODE = Pattern.compile("(?s)-D(?!com\\.sun\\.management\\.).+|-Xss.+"
            + "|-(ea|da|esa|dsa|enableassertions|disableassertions)(:.*)?"
            + "|--enable-preview|--add-(opens|exports|reads|modules)=.+");

    public static OwnMachine ofThisProcess() {
        return of(Path.of("").toAbsolutePath(), System.getenv().getOrDefault("RONDO_JAVA_OPTS", ""));
    }

    static OwnMachine of(Path directory, String options) {
        try {
            return new OwnMachine(
                    directory,
                    JavaOptions.split(options).stream()
                            .filter(FOR_CODE.asMatchPredicate())
                            .toList());
        } catch (IllegalArgumentException e) {
            LOG.warn("Tasks do not get RONDO_JAVA_OPTS, since a quote in it is not closed.");
            return new OwnMachine(directory, List.of());
        }
    }

    /** Gives a job's empty working directory a link to each entry that the directory has now. */
    void linkInto(Path working) throws IOException {
        File[] entries = directory.toFile().listFiles();
        if (entries == null || entries.length > MAX_LINKS) {
            return;
        }
        for (File entry : entries) {
            try {
                Files.createSymbolicLink(working.resolve(entry.getName()), entry.toPath());
            } catch (InvalidPathException e) {
                // Java cannot spell this name, so no job can ask for it.
            }
        }
    }

    /** Warns if a job has made files in its working directory, since its author may look for them in this one. */
    void warnOfNewFiles(String job, Path working) {
        File[] made = working.toFile()
                .listFiles(entry ->
                        !entry.getName().startsWith(".") && !Files.isSymbolicLink(working.resolve(entry.getName())));
        if (made != null && made.length > 0) {
            LOG.warn(
                    "What {} has made at relative paths, such as {}, is removed with the job. To keep it, use an"
                            + " absolute path, or start the minicluster with --threads.",
                    job,
                    made[0].getName());
        }
    }
}
