package io.rondo.commit.run;

import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.base.log.ProcessLog;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.submit.HadoopJobs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the runs of Hadoop's jobs. Their programs cannot be defined again, since the staged files end with the process,
 * so another stands for them.
 */
public final class HadoopRuns {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.NOTICES);
    private static final Pattern ON_SERVER = Pattern.compile("(?s)(?!rondo:)(\\w+://[^/]+)/.*");

    private HadoopRuns() {}

    public static boolean includes(RunRecord run) {
        return standIn(run).isPresent();
    }

    /** Loads no integration for the run of another program. */
    private static Optional<String> standIn(RunRecord run) {
        Integrations installed = Integrations.installed();
        return Optional.ofNullable(run.program())
                .map(ProgramCode::programClass)
                .filter(installed::isMarked)
                .flatMap(program -> installed.provider(HadoopJobs.class).flatMap(jobs -> jobs.standIn(program)));
    }

    /** The caller closes them. */
    public static Sinks sinksOf(RunRecord run) {
        return Sinks.load(List.of(), standIn(run).orElseThrow(), List.of(output(run)));
    }

    /** Removes what the Hadoop job with this unique name has not published in a directory, and its reservation. */
    static void clean(String job, String uri, RunSites sites) throws IOException {
        if (!job.matches("[\\w-]+")) {
            throw new IOException("the reservation of " + Recovery.readable(uri) + " is damaged");
        }
        String output = uri.startsWith("file:") ? "file:" + Recovery.readable(uri) : uri;
        JobStorages.Use storages = sites.useStorages();
        try (storages;
                Sinks sinks = Sinks.load(List.of(), HadoopJobs.installed().standIn(), List.of(output))) {
            sinks.cleanAfter(job);
        } catch (ConnectorFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String output(RunRecord run) {
        return run.sinks().values().iterator().next().name();
    }

    /** Whether the run is of a Hadoop job with this output, whose name Hadoop does not escape. */
    static boolean writes(RunRecord run, String uri) {
        return includes(run)
                && output(run)
                        .replaceFirst("^file:", "")
                        .equals(Recovery.readable(uri).replaceFirst("/$", ""));
    }

    /**
     * Recovers this user's dead runs before a Hadoop program starts, since that looks at its output before Rondo hears of
     * it. Outputs on a server are left alone unless an argument names that server, for which this process may otherwise
     * lack the settings. A failure is only logged: the run may be that of another program.
     */
    public static void recoverBefore(List<String> arguments, RunSites sites) {
        Predicate<RunRecord> wanted = run -> {
            Matcher server = ON_SERVER.matcher(includes(run) ? output(run) : "");
            return includes(run)
                    && (!server.matches() || arguments.stream().anyMatch(word -> word.contains(server.group(1) + "/")));
        };
        try {
            new Recovery(sites, recovered -> {
                        if (recovered.outcome() != Recovered.Outcome.RUNNING) {
                            LOG.warn("{}", recovered.text());
                        }
                    })
                    .tryOnce(wanted, (run, own) -> sinksOf(run));
        } catch (IOException | RondoException e) {
            LOG.warn("{}", e.getMessage());
        }
    }
}
