package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.ForwardingEngine;
import io.rondo.engine.planned.job.JobRequest;
import java.util.concurrent.atomic.AtomicInteger;

/** Gives each job of a workflow a directory of its own within that of {@code --rejects}, since each commits its own. */
final class RejectsByJob extends ForwardingEngine {
    private final AtomicInteger jobs = new AtomicInteger();

    RejectsByJob(Engine engine) {
        super(engine);
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        String path = request.settings().get(SettingKey.REJECTS.key());
        int number = jobs.incrementAndGet();
        return super.prepare(
                path != null && path.equals(settings().text(SettingKey.REJECTS))
                        ? request.with(SettingKey.REJECTS, path.replaceFirst("/*$", "") + "/job-" + number)
                        : request);
    }
}
