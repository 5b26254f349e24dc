package io.rondo.commit.run;

import static io.rondo.commit.run.Recovery.readable;

import io.rondo.base.error.RondoException;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.commit.output.LostJobs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deals with the reservations that a {@link Recovery} leaves, mostly by naming the {@link Settlement} that frees them. */
final class LeftReservations {
    private static final Logger LOG = LoggerFactory.getLogger(LeftReservations.class);

    private final RunSites sites;

    LeftReservations(RunSites sites) {
        this.sites = sites;
    }

    /**
     * A run removes its place after its reservations, so one that outlasts its place will never go by itself. If both
     * are in one bucket, or the place is in a table of the job, it
     * cannot just be out of sight: the run has ended, and a late request has reserved.
     */
    void requireRecord(String uri, ForeignOutput.Owner holder, Ledgers ledgers) {
        try {
            Optional<RunPlace> inTable = ledgers.at(holder.run());
            Optional<RunPlace> place = inTable.or(() -> sites.at(holder.run()));
            if (place.isPresent()
                    && !place.get().exists()
                    && sites.output(uri).holder().equals(Optional.of(holder))) {
                if (inTable.isPresent()
                        || (sites.isInBucket(holder.run()) && place.get().vouchesFor(uri))) {
                    sites.output(uri, holder).clean();
                    return;
                }
                throw RondoException.user(
                        "output-reserved",
                        "The output " + readable(uri) + " is reserved by a run whose record " + readable(holder.run())
                                + " is not there. Mount that as the run had it. If it is lost and the run is dead,"
                                + " run " + LostJobs.giveUpCommand(holder.submission(), uri) + ".");
            }
        } catch (IOException e) {
            LOG.debug("the reservation of {} cannot be read: {}", uri, e.toString());
        }
    }

    /** Throws if the holder names no place, and is none of the runs that were met. */
    void requireKnown(String uri, ForeignOutput.Owner holder, List<Recovered> met) throws IOException {
        if (LedgerPlace.isInDatabase(holder.run())
                && met.stream().noneMatch(recovered -> recovered.run().place().equals(holder.run()))) {
            throw RondoException.user(
                    "output-reserved",
                    "The output " + readable(uri)
                            + " is reserved by a run whose record is in a database. If it has died, repeat it, or run "
                            + Recovery.commandAt(holder.run()) + ".");
        }
        if (!RunPlace.isUri(holder.run())
                && met.stream()
                        .noneMatch(recovered -> recovered.run().uniqueName().equals(holder.submission()))) {
            throw RondoException.user(
                    "output-reserved",
                    "The output " + readable(uri) + " is reserved by the job " + holder.job()
                            + " of a cluster or of an earlier release, which has left no record here. "
                            + LostJobs.advice(holder, uri));
        }
    }
}
