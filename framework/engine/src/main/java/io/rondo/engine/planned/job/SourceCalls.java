package io.rondo.engine.planned.job;

import io.rondo.api.io.Source;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorFailure;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls a source at the submitter, with the job's storages, and words what it throws as a refusal of the job. */
public final class SourceCalls {
    private final Function<String, Storage> storages;

    public SourceCalls(Function<String, Storage> storages) {
        this.storages = storages;
    }

    /** Throws USER {@code input-unreadable} if the source fails. */
    public <T> T ask(Source<?, ?, ?> source, Callable<T> question) {
        return asking(source, () -> ConnectorFailure.calling(source.name(), question));
    }

    /** The same for work that reports the source's own failures as a {@link ConnectorFailure}. */
    <T> T asking(Source<?, ?, ?> source, Supplier<T> question) {
        JobStorages.Use files = JobStorages.use(storages);
        try (files) {
            return question.get();
        } catch (ConnectorFailure e) {
            throw e.finding()
                    .orElseGet(() -> RondoException.user("input-unreadable", "Cannot read " + e.getMessage(), e));
        } catch (LinkageError e) {
            throw RondoException.user(
                    "input-unreadable",
                    "Cannot read " + source.name() + ": "
                            + MissingClass.advice(e).orElseGet(e::toString),
                    e);
        }
    }
}
