package io.rondo.cli.copy;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.engine.planned.targets.MirrorNotes;
import io.rondo.engine.planned.targets.PositionDirectory;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A mirror's position as a survey has found it. It shows which of the target's tables are the mirror's own. */
public final class MirrorPosition {
    private static final Pattern SCHEMA = Pattern.compile("[?&]currentSchema=([^&]*)");

    private final CopyArguments given;
    private final PositionDirectory directory;
    private final Position last;

    /** For a thread that uses a job's storages. */
    MirrorPosition(CopyArguments given) {
        this.given = given;
        this.directory = directoryOf(given);
        this.last = directory.read();
    }

    /** Whether a run, alive or dead, holds the position. It may have published its tables already. */
    public static boolean isPending(CopyArguments given) {
        return directoryOf(given).isReserved();
    }

    private static PositionDirectory directoryOf(CopyArguments given) {
        String uri = FileTable.uri(given.one("incremental").orElseThrow());
        return new PositionDirectory(JobStorages.find().orElseThrow().apply(uri), uri);
    }

    /** Throws USER {@code output-reserved} if the position {@link #isPending}. */
    void requireNotPending() {
        directory.requireFree();
    }

    /** Whether a committed run has written this table of the target. */
    boolean owns(Table copy) {
        return TrackedSink.of(given.target().orElseThrow().replace(copy))
                .filter(table -> last.targets().containsKey(table.target()))
                .isPresent();
    }

    /** Those with which the job moves this position. */
    Map<String, String> settings() {
        return new MirrorNotes(
                        given.one("incremental").orElseThrow(), last.id(), source(), schemas(), !given.keepsDeleted())
                .settings();
    }

    private String schemas() {
        return Stream.of(given.from(), given.to())
                .map(url -> SCHEMA.matcher(url)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse(""))
                .toList()
                .toString();
    }

    private String source() {
        return given.source().orElseThrow().toString();
    }

    /** Refuses the position of another job, and to delete rows unasked that earlier runs may have kept. */
    void requireSameMirror(List<Transfer> transfers) {
        if (!last.exists()) {
            return;
        } else if (!MirrorNotes.hasSource(last, source()) && transfers.stream().noneMatch(this::knows)) {
            throw RondoException.user(
                    "position-of-other-input",
                    "The position " + directory
                            + " knows neither this mirror's source nor its target. If both have moved, run "
                            + PositionCommands.of("reset", directory) + ". Another job needs a position of its own.");
        }
        if (MirrorNotes.hasOtherSchemas(last, schemas())) {
            Warnings.refuse(
                    Finding.POSITION_OF_OTHER_SCHEMA,
                    "The mirror at " + directory
                            + " has had another currentSchema in one of its URLs, so this run could replace the rows of"
                            + " other tables. Correct the URL, or use another position.");
        }
        if (!MirrorNotes.followsDeletes(last) && !given.has("deletes") && !given.keepsDeleted()) {
            throw RondoException.user(
                    "mirror-keeps-rows",
                    "The mirror at " + directory + " may have kept rows that its source has deleted, and this run would"
                            + " delete them. Nothing was touched. Give --deletes once to make it equal to its source,"
                            + " or --keep-deleted in every run to keep such rows.");
        }
    }

    private boolean knows(Transfer transfer) {
        Tables source = given.source().orElseThrow();
        String read = " in " + source.read(transfer.table()).name();
        return owns(transfer.table().withName(transfer.target()))
                || last.owners().stream().anyMatch(owner -> owner.contains(read));
    }
}
