package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.Finding;
import io.rondo.engine.recorded.CountedWarnings;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A record that a thread emits after its attempt fails the job. After the decision, only a warning is left. Clients find warnings among a job's counters, but those must
 * not change during the commit. So the job keeps this warning at the end of its note, and its status shows it as counters.
 */
final class LateRecords {
    private static final String MARK = "\nLost records: ";

    private LateRecords() {}

    /** A job keeps only its first such warning. */
    static Optional<JobRecord> note(Job job, Report.LateRecord late) {
        return hasWarning(job)
                ? Optional.empty()
                : Optional.of(new JobRecord.Noted(
                        job.id(), job.current().note() + MARK + TextLimits.shortened(late.warning())));
    }

    static Failure failure(Report.LateRecord late) {
        return new Failure(
                ErrorKind.USER.name(),
                Finding.EMITTED_ELSEWHERE.code(),
                late.warning(),
                "",
                late.attempt().toString(),
                "",
                "");
    }

    private static boolean hasWarning(Job job) {
        return job.current().note() != null && job.current().note().contains(MARK);
    }

    /** The note that replaces another, with that one's warning. */
    static String replacing(String before, String note) {
        return before != null && before.contains(MARK) && note != null && !note.contains(MARK)
                ? note + before.substring(before.indexOf(MARK))
                : note;
    }

    static String shownNote(Job job) {
        String note = job.current().note();
        return hasWarning(job) ? note.substring(0, note.indexOf(MARK)) : note;
    }

    static Map<String, Long> shownCounters(Job job, Map<String, Long> counters) {
        if (!hasWarning(job)) {
            return counters;
        }
        Map<String, Long> shown = new TreeMap<>();
        CountedWarnings.count(
                List.of(job.current().note().substring(shownNote(job).length() + MARK.length())), shown);
        counters.forEach((name, value) -> shown.merge(name, value, Long::sum));
        return shown;
    }
}
