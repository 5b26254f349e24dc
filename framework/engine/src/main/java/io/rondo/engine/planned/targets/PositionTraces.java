package io.rondo.engine.planned.targets;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Memo.Recalled;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionCommands;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Refuses a run whose position and targets disagree. Each run that adds rows leaves a trace with its targets, and so a target
 * can tell that a position is lost or out of date, and a position that a target was emptied. For one run of one position.
 *
 * <p>A target has one trace of each input, and one of the last reset. A source that has no files also leaves one for each position from which it has gone on.
 */
final class PositionTraces {
    /** Begins the name of an output's note among the position's targets. */
    private static final String NOTE = "rows in ";

    private static final String EXPECTED = "expected";

    /** Begins the name of the note that a run has seen rows in an output. One that has never got any has lost none. */
    private static final String SEEN = "seen rows in ";

    /** The last run has found the output empty too, and its user has accepted that. */
    private static final String DRAINED = "drained";

    private final Memories memories;
    private final String position;
    private final Position last;
    private final Position next;

    /** Stands for the last reset of the position, if there was one. */
    private final Optional<String> reset;

    /** Whether a target has got a run since that reset. */
    private boolean resetIsUsed;

    PositionTraces(Memories memories, PositionDirectory directory, Position last, Position next) {
        this.memories = memories;
        this.position = directory.toString();
        this.last = last;
        this.next = next;
        this.reset = directory.lastReset();
    }

    /** For a position that is only marked as read: notes a target that has rows. */
    static void expect(Position next, String target, Optional<Boolean> hasRows) {
        if (hasRows.orElse(false)) {
            next.targets().put(NOTE + target, EXPECTED);
            next.targets().put(SEEN + target, "");
        }
    }

    /** Whether the user has asked that all is read again. Known once the outputs are {@linkplain #check checked}. */
    boolean startsOver() {
        return !last.exists() && reset.isPresent() && !resetIsUsed;
    }

    /**
     * @param output its place among the job's outputs; empty if it keeps no traces
     * @param owner an input whose rows are added to it
     * @param hasRows empty if the output cannot be read
     * @param isMissing whether it is a directory that is not there
     */
    void check(
            String target,
            Optional<Integer> output,
            String owner,
            boolean ofFiles,
            String reader,
            Optional<Boolean> hasRows,
            boolean isMissing) {
        String ofInput = Memo.keyOf("input " + owner);
        Optional<String> ofReset = reset.map(start -> Memo.keyOf("after " + start + " " + owner));
        Optional<String> ofStart = last.exists()
                ? Optional.of(Memo.keyOf("after " + last.id() + " " + owner)).filter(any -> !ofFiles)
                : Optional.of(ofReset.orElse(ofInput));
        Set<String> keys = new TreeSet<>(Set.of(ofInput));
        ofReset.ifPresent(keys::add);
        ofStart.ifPresent(keys::add);
        List<Recalled> traces = output.stream()
                .flatMap(place -> memories.recall(place, keys, false).found().stream())
                // A job's arguments may change from run to run, as a date does.
                .filter(found ->
                        found.memo().reader().equals(reader) || path(found).equals(position))
                .toList();

        Optional<Recalled> usedUp = ofStart.flatMap(
                key -> under(key, traces).filter(Recalled::isInTarget).findFirst());
        if (usedUp.isPresent()) {
            resetIsUsed = true;
            refuseLost(
                    target,
                    owner,
                    path(usedUp.get()),
                    usedUp.get().memo().reader().equals(reader));
        } else if (!last.exists() && reset.isEmpty() && hasRows.orElse(false)) {
            Warnings.notice("There is no position at " + position + ", so this run adds its input to the rows in "
                    + target + ".");
        }
        if (hasRows.isPresent()) {
            checkRows(
                    target,
                    owner,
                    hasRows.get(),
                    isMissing || under(ofInput, traces).anyMatch(Recalled::broughtRows));
        }

        String detail = URLEncoder.encode(position, StandardCharsets.UTF_8);
        keys.removeIf(key -> under(key, traces).anyMatch(Recalled::isInTarget));
        output.ifPresent(place -> keys.forEach(key -> memories.leave(place, new Memo(key, reader, detail), false)));
    }

    private static Stream<Recalled> under(String key, List<Recalled> traces) {
        return traces.stream().filter(trace -> trace.memo().key().equals(key));
    }

    private static String path(Recalled trace) {
        return URLDecoder.decode(trace.memo().detail(), StandardCharsets.UTF_8);
    }

    private void refuseLost(String target, String owner, String earlier, boolean sameReader) {
        Warnings.refuse(
                Finding.POSITION_LOST,
                target + " has rows of " + owner + " that the position " + position + " does not count as read"
                        + (last.exists() ? ", as after a restore" : ", since there is none")
                        + ", so this run could double them. "
                        + (earlier.equals(position)
                                ? "Put the latest position back"
                                : "Give the position " + earlier + ", by that path")
                        + ". To go on from today instead, " + PositionCommands.MARK_READ + ". To load all again, empty "
                        + target + "."
                        + (sameReader
                                ? ""
                                : " If those rows are another job's, whose position only has the same path, accept this once."));
    }

    /** Also leaves the note for the next run. An output without a note may be new, as with one directory for each day. */
    private void checkRows(String target, String owner, boolean hasRows, boolean mustHaveRows) {
        boolean hadRows = mustHaveRows || last.targets().containsKey(SEEN + target);
        if (hasRows || (hadRows && last.exists())) {
            next.targets().put(SEEN + target, "");
        }
        String before = last.targets().get(NOTE + target);
        boolean drained = last.hasRead(owner) && before != null && !hasRows && (hadRows || before.equals(DRAINED));
        next.targets().put(NOTE + target, drained ? DRAINED : EXPECTED);
        if (drained && before.equals(EXPECTED)) {
            Warnings.refuse(
                    Finding.TARGET_EMPTIED,
                    "Nothing of the earlier runs is in " + target + ", but the position " + position
                            + " counts their input as read, so this run would add only what is new. To load all again, empty the"
                            + " job's outputs and run " + PositionCommands.of("reset", position) + ".");
        }
    }
}
