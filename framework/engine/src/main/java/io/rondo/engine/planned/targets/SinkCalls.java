package io.rondo.engine.planned.targets;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.job.MissingClass;
import java.util.function.Function;

/** Calls sinks at the submitter, with the job's storages, and words what they throw as a refusal of the job. */
final class SinkCalls {
    private SinkCalls() {}

    /** Throws USER {@code output-unusable} if a sink fails. */
    static void ask(Function<String, Storage> storages, Runnable question) {
        JobStorages.Use files = JobStorages.use(storages);
        try (files) {
            question.run();
        } catch (ConnectorFailure e) {
            throw RondoException.user("output-unusable", "Cannot write " + e.getMessage(), e);
        } catch (LinkageError e) {
            throw RondoException.user(
                    "output-unusable",
                    "Cannot write to a sink: " + MissingClass.advice(e).orElseGet(e::toString),
                    e);
        }
    }
}
