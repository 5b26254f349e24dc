package io.rondo.cli;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPage;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/** {@code bin/jobs logs}: prints what the attempts of a job have printed, and follows them. */
final class LogsAction {
    private static final long POLL_MILLIS = 500;

    /** Asking for all attempts of a job costs more than asking for logs. */
    private static final int POLLS_PER_LOOK = 6;

    /** Long enough for a change of leader and a restart of ZooKeeper. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final JobClient jobs;
    private final String job;
    private final String name;
    private final Predicate<AttemptId> selected;
    private final boolean single;
    private final LogPrinter printer;

    private long next;
    private boolean ended;
    private boolean any;

    /** @param words JOB, and perhaps the name of an attempt, a task or a stage, also in the form JOB/NAME */
    LogsAction(JobClient jobs, List<String> words, boolean json, PrintStream out) {
        String last = words.get(words.size() - 1);
        this.jobs = jobs;
        this.job = words.get(0).split("/", -1)[0];
        this.name = last.equals(job) ? "" : last.replace(job + "/", "");
        this.selected = AttemptId.selector(name);
        this.single = name.split("-", -1).length == 3;
        this.printer = new LogPrinter(
                out, json ? LogPrinter.Form.JSON : single ? LogPrinter.Form.PLAIN : LogPrinter.Form.NAMED);
    }

    static Option followOption() {
        return Option.builder("f")
                .longOpt("follow")
                .desc("with logs: go on until the job or the attempt has ended")
                .get();
    }

    void run(boolean follow) throws InterruptedException {
        printStored();
        if (follow) {
            follow();
        }
        printer.finish();
        if (!any) {
            JobDetails details = jobs.show(job);
            if (!name.isEmpty()
                    && details.unnamed() == 0
                    && attempts(details).findAny().isEmpty()) {
                throw RondoException.user(
                        "no-such-attempt",
                        job + " has no attempt " + name + ". bin/jobs show " + job + " lists its attempts.");
            }
            System.err.println((name.isEmpty() ? job : name) + " has printed nothing" + (ended ? "." : " so far."));
        }
    }

    private Stream<AttemptInfo> attempts(JobDetails details) {
        return details.attempts().stream().filter(one -> selected.test(one.attempt()));
    }

    private void follow() throws InterruptedException {
        long answered = System.nanoTime();
        for (int polls = 0; !ended; polls++) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            try {
                // The log of a silent or lost attempt has no last piece.
                boolean over = single
                        && polls % POLLS_PER_LOOK == 0
                        && attempts(jobs.show(job)).anyMatch(one -> one.ended() > 0);
                printStored();
                ended |= over;
                answered = System.nanoTime();
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE || System.nanoTime() - answered > TIMEOUT.toNanos()) {
                    throw e;
                }
                System.err.println("Still waiting: " + e.getMessage());
            }
        }
    }

    private void printStored() {
        LogPage page;
        do {
            page = jobs.logs(job, name, next);
            next = page.next();
            for (LogPiece piece : page.pieces()) {
                printer.print(piece);
                any = true;
                ended |= single && piece.end() != LogEnd.NONE;
            }
        } while (page.more() && !printer.readerIsGone());
        ended |= page.jobOver() || printer.readerIsGone();
    }
}
