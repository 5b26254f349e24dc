package io.rondo.engine.planned.runs;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.runs.Evidence.Commit;
import io.rondo.engine.planned.runs.Evidence.DeadRun;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.engine.planned.runs.Evidence.Reuse;
import io.rondo.engine.planned.runs.Evidence.Target;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether a load has run, and so what a further run of it does.
 *
 * @param reason for the user; empty for a run that needs none
 * @param doubtful whether rows may be missing or doubled, so that even a quiet run must give the reason
 */
public record LoadDecision(Action action, String reason, boolean doubtful) {
    public enum Action {
        RUN,
        DONE,
        WAIT,
        REFUSE,
        /** Is refused, unless the user accepts {@link Finding#LOADED_BEFORE}. */
        CONFIRM
    }

    private static final LoadDecision RUN = new LoadDecision(Action.RUN, "", false);

    /** A pure function. An id goes before a position, and that before the files. Dead runs count only for a load without id and position. */
    public static LoadDecision of(Evidence load) {
        LoadDecision ofId = byId(load);
        if (ofId.action != Action.RUN) {
            return ofId;
        } else if (load.position().isPresent()) {
            Evidence.Position position = load.position().get();
            if (!position.news() && !position.due()) {
                return new LoadDecision(Action.DONE, position.idle(), false);
            }
        }
        if (!load.id().isEmpty()) {
            return ofId;
        }
        LoadDecision ofFiles = byFiles(load.files());
        return ofFiles.action != Action.RUN || load.position().isPresent() ? ofFiles : byDeadRuns(load);
    }

    /** Two deliveries can be equal, so only the user knows whether known contents in another guise are to be loaded. */
    private static LoadDecision byFiles(Evidence.Files files) {
        if (files.repeated()) {
            return new LoadDecision(
                    Action.DONE,
                    "The same job has loaded these files already, so it does not run again. To load them once more, give it a new --run-id.",
                    false);
        } else if (files.known().isEmpty()) {
            return RUN;
        }
        Evidence.KnownFile first = files.known().get(0);
        String names = files.known().stream()
                        .filter(file -> file.likeness() == first.likeness())
                        .limit(Evidence.Files.MAX_NAMED)
                        .map(Evidence.KnownFile::file)
                        .collect(Collectors.joining(", "))
                + (files.known().size() > Evidence.Files.MAX_NAMED ? " and others" : "");
        String ways = ". To skip " + (files.known().size() > 1 ? "such a file, " : "it, ")
                + (first.skipping().isEmpty()
                        ? "leave it out of the input, or load the directory with --incremental from the start"
                        : "run " + first.skipping())
                + ". Loading it adds its rows a second time, as suits another delivery with equal contents.";
        String finding = switch (first.likeness()) {
            case SAME -> " has already got the contents of " + names + ways;
            case ALIKE -> " has got a file that Rondo cannot tell from " + names + ways;
            case REVISED ->
                " has already got an earlier version of " + names + ", with the same first row. Loading it adds"
                        + " the rows that both have a second time, so delete that version's rows from the target first. If files are often"
                        + " corrected or extended, upsert or overwrite.";
        };
        return new LoadDecision(Action.CONFIRM, first.target() + finding, false);
    }

    private static LoadDecision byId(Evidence load) {
        Optional<String> holder = load.targets().stream()
                .flatMap(target -> target.holder().stream())
                .findFirst();
        List<Target> written = load.targets().stream()
                .filter(target -> !target.commits().isEmpty())
                .toList();
        if (holder.isPresent()) {
            return new LoadDecision(Action.WAIT, holder.get(), false);
        } else if (written.isEmpty()) {
            return RUN;
        } else if (load.input().equals(Evidence.FILES_TO_ADD)) {
            return new LoadDecision(
                    Action.RUN,
                    "A run with the id " + load.id() + " has committed. This one adds the files that are new since.",
                    false);
        }
        List<String> doubts =
                written.stream().flatMap(target -> doubt(load, target).stream()).toList();
        boolean nowhere = doubts.size() == written.size();
        if (nowhere && load.reuse() == Reuse.LOAD) {
            return new LoadDecision(Action.RUN, doubts.get(0) + " The job runs again, as --reused-id asks.", false);
        }
        Optional<Target> unwritten = load.targets().stream()
                .filter(target -> target.commits().isEmpty())
                .findFirst();
        if (unwritten.isPresent()) {
            return new LoadDecision(
                    Action.REFUSE,
                    "A run with the id " + load.id() + " has committed to "
                            + written.get(0).name() + ", but not to "
                            + unwritten.get().name()
                            + ". This run has written nothing. If it is another load, give it"
                            + " another id. If it is a retry, load the missing targets alone.",
                    false);
        } else if (doubts.isEmpty()) {
            return new LoadDecision(
                    Action.DONE,
                    "A run with the id " + load.id() + " has committed already, so the job does not run again.",
                    false);
        }
        return new LoadDecision(
                load.reuse() == Reuse.WARN ? Action.DONE : Action.REFUSE,
                doubts.get(0) + " This run has loaded nothing. "
                        + (nowhere
                                ? "To load its input, give it another id, or --reused-id load. Neither removes rows that were"
                                        + " appended before: if this input replaces such rows, delete them first."
                                : "Other targets still have the load's rows, so write that one alone, under another id."),
                true);
    }

    /** Empty if the target has this very load, or nothing says that it has not. */
    private static Optional<String> doubt(Evidence load, Target target) {
        List<Fate> fates = target.commits().stream()
                .filter(commit ->
                        !load.input().equals(Evidence.NEW_FILES) && InputDigest.agree(commit.input(), load.input()))
                .map(Commit::fate)
                // People drain the outputs of incremental jobs, and a position tells of that itself.
                .map(fate -> load.position().isPresent() && fate != Fate.REMOVED ? Fate.INTACT : fate)
                .toList();
        if (fates.isEmpty()) {
            return Optional.of(
                    "A run with the id " + load.id() + " has committed other input files to " + target.name() + ".");
        }
        return fates.contains(Fate.INTACT)
                ? Optional.empty()
                : Optional.of(target.name() + " has been "
                        + fates.get(0).name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + " since the run with the id " + load.id() + " wrote it.");
    }

    /** Only the user knows whether a run with another input is a second try, or has rows of its own. */
    private static LoadDecision byDeadRuns(Evidence load) {
        if (!load.repeatable() && load.deadRuns().stream().anyMatch(DeadRun::sameWork)) {
            return new LoadDecision(
                    Action.DONE,
                    "The job is not run again: the recovered run had the same program, arguments and input.",
                    false);
        }
        List<DeadRun> before =
                load.deadRuns().stream().filter(DeadRun::sameTarget).toList();
        for (DeadRun run : before) {
            if (run.sameRows()) {
                return new LoadDecision(
                        Action.REFUSE,
                        "The rows of a run that died after its commit are now in the target. This run may read the same"
                                + " rows, so it has appended nothing. Before you append all rows once more, run "
                                + run.recovery() + ".",
                        false);
            }
        }
        return before.isEmpty()
                ? RUN
                : new LoadDecision(
                        Action.RUN,
                        "This run counts as another job than the recovered one, so it appends too."
                                + " Rows that both have read will be there twice.",
                        true);
    }

    /** Throws the USER error of a run that must wait or is refused. Otherwise returns whether the load is done. */
    public boolean isDoneOrThrow() {
        return switch (action) {
            case RUN -> false;
            case DONE -> true;
            case CONFIRM -> {
                Warnings.refuse(Finding.LOADED_BEFORE, reason);
                yield false;
            }
            case WAIT -> throw RondoException.user(ErrorCode.OUTPUT_RESERVED, reason);
            case REFUSE ->
                throw doubtful
                        ? RondoException.user("run-id-reused", reason)
                        : RondoException.user("output-exists", reason);
        };
    }
}
