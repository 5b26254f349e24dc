package io.rondo.engine.planned.targets;

import io.rondo.api.SaveMode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionCommands;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Tells the user if a position has outlived the rows of its outputs, or those rows their position. People drain outputs and
 * begin new positions on purpose, so it only gives notices. For one run of one position.
 */
final class AppendedOutputs {
    /** Begins the name of an output's note among the position's targets. Earlier releases ignore such notes. */
    private static final String NOTE = "rows in ";

    private static final String EXPECTED = "expected";

    /** The last run has found the output empty too, so someone takes its rows away, and has been told. */
    private static final String DRAINED = "drained";

    private final String position;
    private final Position last;
    private final Position next;
    private final Set<String> emptied = new LinkedHashSet<>();
    private final Set<String> filled = new LinkedHashSet<>();

    AppendedOutputs(String position, Position last, Position next) {
        this.position = position;
        this.last = last;
        this.next = next;
    }

    /** @param resumes whether earlier runs have read a part of the input that leads to the directory */
    void addDirectory(Storage storage, String uri, SaveMode mode, boolean resumes) {
        boolean hasFiles;
        try {
            hasFiles = storage.stat(uri).filter(Storage.Entry::directory).isPresent()
                    && storage.list(uri).stream().anyMatch(child -> !InputFiles.hidden(storage.name(child)));
        } catch (IOException | RondoException unreadable) {
            return; // the check of the job's outputs reports that, unless nothing is new
        }
        String name = LocalStorage.readable(uri);
        if (hasLostRows(name, hasFiles, resumes)) {
            emptied.add(name);
        } else if (hasFiles && mode == SaveMode.APPEND) {
            filled.add(name);
        }
    }

    /** {@link Drift} reports a table that is not intact. */
    void addTable(String name, TrackedSink.State state, boolean resumes) {
        state.hasRows().ifPresent(hasRows -> {
            if (hasLostRows(name, hasRows, resumes) && state.finding() == TrackedSink.Finding.INTACT) {
                emptied.add(name);
            } else if (hasRows) {
                filled.add(name);
            }
        });
    }

    /** Also leaves the note for the next run. An output without a note may be new, as with one directory for each day. */
    private boolean hasLostRows(String name, boolean hasRows, boolean resumes) {
        String before = last.targets().get(NOTE + name);
        boolean drained = resumes && before != null && !hasRows;
        next.targets().put(NOTE + name, drained ? DRAINED : EXPECTED);
        return drained && before.equals(EXPECTED);
    }

    /** @param anyNews whether the run has anything to read */
    void tell(boolean anyNews) {
        if (!emptied.isEmpty()) {
            Warnings.notice("Nothing of the earlier runs is in " + String.join(" or ", emptied) + ", but the position "
                    + position
                    + " counts their input as read. This run reads only what is new. To load all again, empty the job's outputs and run "
                    + PositionCommands.of("reset", position) + ".");
        }
        if (anyNews && !last.exists() && !filled.isEmpty()) {
            Warnings.notice(
                    "There is no position at " + position + ", so this run adds all its input to the rows in "
                            + String.join(" and ", filled)
                            + ". If an earlier run has loaded that input, its rows are doubled. Give all runs the same position, by an absolute path on storage that lasts.");
        }
    }
}
