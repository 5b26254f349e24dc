package io.rondo.base.leader;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a new leader's core from the journal. A record that cannot be applied is set aside, with later records
 * that depend on it. A snapshot then replaces the journal before anything is decided, so that all later leaders get
 * the same state.
 */
final class Recovery<R> {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private final String name;
    private final Core<?, R, ?> core;
    private final SessionTable sessions;
    private final Journal journal;
    private final BatchFormat<R> format;
    private int setAside;

    Recovery(String name, Core<?, R, ?> core, SessionTable sessions, Journal journal, BatchFormat<R> format) {
        this.name = name;
        this.core = core;
        this.sessions = sessions;
        this.journal = journal;
        this.format = format;
    }

    void run() {
        Journal.Recovered recovered = journal.recover();
        restore(recovered);
        for (byte[] batch : recovered.batches()) {
            format.decode(batch, sessions::apply).forEach(this::apply);
        }
        if (setAside > 0) {
            LOG.warn("{}: {} records of the journal could not be applied and were set aside", name, setAside);
            journal.compact(new PagedSnapshot(sessions.capture(), core.capture(), journal.level()), journal.end());
        }
    }

    private void restore(Journal.Recovered recovered) {
        try (InputStream snapshot = recovered.snapshot()) {
            if (snapshot != null) {
                PagedSnapshot.restore(core, sessions::restore, snapshot);
                core.commit();
            }
        } catch (IOException | UncheckedIOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, "snapshot-unreadable", "The leader's snapshot cannot be read: " + e, e);
        }
    }

    private void apply(R record) {
        try {
            core.apply(record);
        } catch (RuntimeException | StackOverflowError e) {
            LOG.warn(
                    "{}: a record {} of the journal cannot be applied",
                    name,
                    record.getClass().getSimpleName(),
                    e);
            core.rollback();
            core.setAside(record, e.toString());
            setAside++;
        }
        core.commit();
    }
}
