package io.rondo.jobmaster.server.core;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.Collection;
import java.util.Map;

/**
 * Refuses commands that can be decoded, but that no client or worker of the engine sends: fields may be missing, and
 * numbers and texts out of range. Code that runs after this check can rely on valid commands.
 */
final class CommandRules {
    /** Limits names of workers and addresses, which are in many records. */
    private static final int MAX_NAME = 1_000;

    private static final int MAX_SLOTS = 100_000;

    private CommandRules() {}

    static void check(JobCommand command) {
        if (command instanceof JobCommand.Submit submit) {
            SubmissionRules.check(submit.submission());
        } else if (command instanceof JobCommand.Poll poll) {
            check(poll.poll());
        } else if (command instanceof JobCommand.Report report) {
            checkName(report.reports().worker(), "the worker");
            report.reports().reports().forEach(CommandRules::check);
        } else if (command instanceof JobCommand.Drain drain) {
            checkName(drain.worker(), "the worker");
        } else if (command instanceof JobCommand.ListJobs list) {
            require(list.filter() != null, "the filter is missing");
        } else if (command instanceof JobCommand.LocateMaps locate) {
            require(locate.cursor() == null || locate.cursor().pages() >= 0, "the number of known pages is negative");
        }
    }

    private static void check(WorkerProtocol.Poll poll) {
        checkName(poll.worker(), "the worker");
        checkName(poll.host(), "the host");
        checkName(poll.bulk(), "the address");
        require(poll.version() == null || poll.version().length() <= MAX_NAME, "the version is very long");
        require(poll.slots() >= 0 && poll.slots() <= MAX_SLOTS, poll.slots() + " is not a valid number of slots");
        TaskMemory memory = poll.memory();
        require(
                memory != null
                        && memory.total() >= 0
                        && memory.sharedHeap() > 0
                        && memory.singleHeap() > 0
                        && memory.slotHeap() >= 0,
                "the memory is not valid");
        checkAll(poll.running());
        poll.held()
                .forEach(outputs ->
                        require(outputs.job() != null && outputs.maps() != null, "held outputs lack a job or maps"));
    }

    private static void checkName(String name, String subject) {
        require(
                name != null && !name.isEmpty() && name.length() <= MAX_NAME,
                subject + " has no name, or a very long one");
    }

    private static void checkAll(Collection<AttemptId> attempts) {
        attempts.forEach(CommandRules::check);
    }

    private static void check(AttemptId id) {
        require(id != null && id.job() != null, "an attempt has no job");
    }

    private static void check(Report report) {
        check(report.attempt());
        if (report instanceof Report.MapDone done) {
            require(isMapOrReduce(done.attempt()), done.attempt(), "leaves no map output");
            require(done.manifest() == null || isValid(done.manifest()), done.attempt(), "has no valid manifest");
            check(done.counters());
        } else if (report instanceof Report.Prepared prepared) {
            require(
                    prepared.manifest() != null && isValid(prepared.manifest()),
                    report.attempt(),
                    "is prepared without a manifest");
            check(prepared.counters());
            require(isMapOrReduce(prepared.attempt()), prepared.attempt(), "cannot prepare files");
        } else if (report instanceof Report.Planned planned) {
            require(planned.attempt().kind() == StageKind.PLAN, planned.attempt(), "is not a planning task");
            require(isValid(planned.choice()), planned.attempt(), "has made no choice, or too large a one");
        } else if (report instanceof Report.OutputDone done) {
            require(done.attempt().kind() == StageKind.OUTPUT, done.attempt(), "is not commit work");
            require(
                    done.receipt() == null || done.receipt().length() <= Participant.MAX_RECEIPT_BYTES,
                    done.attempt(),
                    "has returned too long a receipt");
        } else if (report instanceof Report.Failed failed) {
            require(
                    failed.kind() != null && failed.code() != null,
                    report.attempt(),
                    "failed without a kind or a code");
        } else if (report instanceof Report.FetchFailed failed) {
            check(failed.map());
            require(isMapOrReduce(failed.map()), failed.map(), "leaves no map output");
            checkName(failed.from(), "the worker that should have an output");
        } else if (report instanceof Report.Progress progress) {
            require(
                    progress.fraction() >= 0 && progress.fraction() <= 1,
                    report.attempt(),
                    "reports a progress of " + progress.fraction());
            check(progress.counters());
        } else if (report instanceof Report.LateRecord late) {
            require(late.warning() != null, late.attempt(), "warns without a text");
        } else if (report instanceof Report.MapOutputAccepted accepted) {
            checkName(accepted.from(), "the worker that had an output");
        }
    }

    private static void check(Map<String, Long> counters) {
        require(CounterLimits.allow(counters.keySet()), "an attempt has too many counters, or too long names for them");
    }

    private static boolean isMapOrReduce(AttemptId id) {
        return id.kind() == StageKind.MAP || id.kind() == StageKind.REDUCE;
    }

    private static boolean isValid(ChunkRef manifest) {
        return manifest.id() != null
                && manifest.id().writerId() != null
                && manifest.id().writerId().length() <= MAX_NAME;
    }

    private static boolean isValid(Choice choice) {
        return choice != null
                && choice.content() != null
                && choice.content().length <= Choice.MAX_BYTES
                && choice.skipped().size() <= StageSpec.MAX_STAGES;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw RondoException.user("bad-request", "The request is not valid: " + otherwise + ".");
        }
    }

    /** Formats the id only if it must, since that takes longer than all else that is done for a task. */
    private static void require(boolean holds, AttemptId id, String otherwise) {
        if (!holds) {
            require(false, id + " " + otherwise);
        }
    }
}
