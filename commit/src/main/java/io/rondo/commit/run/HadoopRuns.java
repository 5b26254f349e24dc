package io.rondo.commit.run;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.ProcessLog;
import java.io.IOException;
import java.util.List;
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
    private static final String PROGRAM = "io.rondo.mapreduce.program.HadoopProgram";
    private static final String STAND_IN = "io.rondo.mapreduce.commit.DeadJobProgram";
    private static final Pattern ON_SERVER = Pattern.compile("(?s)(?!rondo:)(\\w+://[^/]+)/.*");

    private HadoopRuns() {}

    public static boolean includes(RunRecord run) {
        return run.program() != null && run.program().programClass().equals(PROGRAM);
    }

    /** The caller closes them. */
    public static Sinks sinksOf(RunRecord run) {
        return Sinks.load(List.of(), STAND_IN, List.of(output(run)));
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
