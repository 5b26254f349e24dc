package io.rondo.cli;

import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.wire.Wire;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Connects to a cluster while the program is compiled and checked. A failure to connect is reported only to whoever asks
 * for the engine, so that the program's own errors come first.
 */
final class EarlyConnection implements Supplier<Engine>, AutoCloseable {
    private final CompletableFuture<Engine> engine;

    EarlyConnection(Settings settings) {
        engine = CompletableFuture.supplyAsync(
                () -> ClusterEngine.connect(settings),
                work -> new DaemonThreads("connect").newThread(work).start());
    }

    @Override
    public Engine get() {
        // The wait is time to build the serializers that a submission needs.
        List.of(NamespaceRequest.class, NamespaceReply.class, JobFile.class, JobSubmission.class, JobStatus.class)
                .forEach(Wire::of);
        try {
            return engine.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Does not wait for a cluster that has yet to answer. */
    @Override
    public void close() {
        engine.thenAccept(Engine::close);
    }
}
