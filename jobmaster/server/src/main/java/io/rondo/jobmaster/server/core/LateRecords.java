package io.rondo.jobmaster.server.core;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.recorded.CountedWarnings;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The warning about a record that a thread has emitted after its attempt. Clients find warnings among a job's counters, but those must
 * not change during the commit. So the job keeps this warning as its note, and its status shows it as counters.
 */
final class LateRecords {
    private static final String MARK = "Warning: ";

    private LateRecords() {}

    /** A job keeps only its first such warning. */
    static Optional<JobRecord> note(Job job, Report.LateRecord late) {
        return hasWarning(job)
                ? Optional.empty()
                : Optional.of(new JobRecord.Noted(job.id(), MARK + TextLimits.shortened(late.warning())));
    }

    /** Empty unless the job is to fail on warnings. */
    static Optional<Failure> failure(Job job, Report.LateRecord late) {
        if (!Settings.ofJob(SettingKey.FAIL_ON_WARNING, job.submission().settings())
                .flag(SettingKey.FAIL_ON_WARNING)) {
            return Optional.empty();
        }
        RondoException stopped = Warnings.failure(late.warning());
        return Optional.of(new Failure(
                stopped.kind().name(),
                stopped.code(),
                stopped.getMessage(),
                "",
                late.attempt().toString(),
                "",
                ""));
    }

    private static boolean hasWarning(Job job) {
        return job.current().note().startsWith(MARK);
    }

    static String shownNote(Job job) {
        return hasWarning(job) ? "" : job.current().note();
    }

    static Map<String, Long> shownCounters(Job job, Map<String, Long> counters) {
        if (!hasWarning(job)) {
            return counters;
        }
        Map<String, Long> shown = new TreeMap<>();
        CountedWarnings.count(List.of(job.current().note().substring(MARK.length())), shown);
        counters.forEach((name, value) -> shown.merge(name, value, Long::sum));
        return shown;
    }
}
