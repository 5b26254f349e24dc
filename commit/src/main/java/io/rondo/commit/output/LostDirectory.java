package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.planned.io.PendingCommit.Progress;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.util.Optional;

/** Reads from the hidden directories of a {@link ForeignOutput} how far a lost job has come, and frees the output. */
final class LostDirectory {
    private final ForeignOutput output;
    private final OutputStorage storage;
    private final OutputTarget target;
    private final Owner owner;
    private final String destination;
    private final String hidden;
    private final String adding;
    private final PreparedDirectory prepared;

    LostDirectory(OutputStorage storage, OutputTarget target, Owner owner) {
        this.output = new ForeignOutput(storage, target, owner);
        this.storage = storage;
        this.target = target;
        this.owner = owner;
        this.destination = output.destination;
        this.hidden = output.hidden;
        this.adding = output.adding;
        this.prepared = output.prepared;
    }

    /** An output that was published and then moved away is unclear, and so is an unpublished one whose cleaning has begun. */
    Progress progress() throws IOException {
        if (setAside().isPresent() || exists(prepared.emptied()) || (!target.singleFile() && output.hasPublished())) {
            return Progress.COMMITTED;
        }
        if (!exists(prepared.attempts()) || (exists(prepared.mark()) && !exists(prepared.uri()))) {
            return Progress.UNCLEAR;
        } else if (!output.containsOurs(prepared.uri())) {
            return Progress.RESERVED;
        }
        if (target.singleFile() && prepared.countFiles() == 1) {
            return Progress.COMMITTED; // only _SUCCESS is left
        }
        try {
            prepared.requireWhole(output::preparedFile);
        } catch (RondoException damaged) {
            return Progress.RESERVED;
        }
        return target.kept().any() && !exists(adding) ? Progress.RESERVED : Progress.PREPARED;
    }

    /** Where the earlier output lies while it is added to or replaced. Once cleaning has begun, {@code old} is only litter. */
    private Optional<String> setAside() throws IOException {
        if (exists(adding + HiddenNames.SET_ASIDE)) {
            return Optional.of(adding + HiddenNames.SET_ASIDE);
        }
        boolean cleaning = exists(hidden) && !exists(prepared.attempts()) && exists(destination);
        return target.kept().any() || cleaning ? Optional.empty() : output.replaced();
    }

    /** Of two callers only one can rename the attempts. The other might else release the reservation of the next job. */
    boolean freeIfOnlyReserved() throws IOException {
        if (exists(prepared.uri()) || progress() != Progress.RESERVED) {
            return false;
        }
        try {
            storage.move(prepared.attempts(), hidden + "/lost");
        } catch (IOException e) {
            return false; // another caller was faster, or this user may not write here
        }
        output.clean();
        return true;
    }

    /** Deletes no earlier file unless its successor is published. It need not know whether the job adds or overwrites. */
    void abandon() throws IOException {
        Optional<String> aside = setAside();
        if (aside.isPresent() && !output.containsOurs()) {
            if (exists(adding + ForeignOutput.BIN)
                    && !storage.list(adding + ForeignOutput.BIN).isEmpty()) {
                String saved = destination + "-replaced-" + owner.submission();
                storage.move(adding + ForeignOutput.BIN, saved);
                Warnings.notice(
                        "The files that the job had replaced so far are in " + LocalStorage.readable(saved) + ".");
            }
            output.putBack(aside.get());
        }
        if (exists(adding)) {
            output.endAdding();
        }
        output.clean();
        if (owner.submission().equals(LostJobs.UNKNOWN) && output.holder().isEmpty()) {
            storage.deleteTree(output.hiddenPrefix() + HiddenNames.RESERVED);
        }
    }

    /** A user who finds the output gone must not take it for lost. */
    String whereabouts() {
        String added = adding + HiddenNames.SET_ASIDE;
        try {
            Optional<String> aside = storage.stat(added).isPresent() ? Optional.of(added) : output.replaced();
            return aside.map(uri -> " Meanwhile the earlier files are in " + LocalStorage.readable(uri) + ".")
                    .orElse("");
        } catch (IOException e) {
            return ""; // this user may not look there
        }
    }

    private boolean exists(String uri) throws IOException {
        return storage.stat(uri).isPresent();
    }
}
