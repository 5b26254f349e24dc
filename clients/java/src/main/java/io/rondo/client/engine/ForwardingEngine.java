package io.rondo.client.engine;

import io.rondo.base.config.Settings;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Passes all calls on to another engine. Subclasses add to some of them. */
public abstract class ForwardingEngine implements Engine {
    private final Engine engine;

    protected ForwardingEngine(Engine engine) {
        this.engine = engine;
    }

    @Override
    public Optional<JobClient> master() {
        return engine.master();
    }

    @Override
    public Settings settings() {
        return engine.settings();
    }

    @Override
    public boolean embedded() {
        return engine.embedded();
    }

    @Override
    public PathResolution paths() {
        return engine.paths();
    }

    @Override
    public Storage storage(String uri) {
        return engine.storage(uri);
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        return engine.prepare(request);
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        return engine.watch(job, known, millis);
    }

    @Override
    public void kill(String job, String reason) {
        engine.kill(job, reason);
    }

    @Override
    public void removeRecordsBy(Executor lastStep) {
        engine.removeRecordsBy(lastStep);
    }

    @Override
    public TemporaryDirectory temporaryDirectory() {
        return engine.temporaryDirectory();
    }

    @Override
    public void close() {
        engine.close();
    }
}
