package io.rondo.minicluster;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.EngineProvider;
import io.rondo.client.engine.ForwardingEngine;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.engine.planner.JobRequest;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/** A minicluster for one client. Closing it kills its jobs first, so that they leave nothing beside their outputs. */
public final class EmbeddedEngine extends ForwardingEngine {
    /** From this many on, the jobs that nobody waits for are looked up. */
    private static final int MAX_UNWATCHED = 100;

    private final Closer parts;
    private final Set<String> unfinished = ConcurrentHashMap.newKeySet();

    private EmbeddedEngine(MiniCluster cluster, Closer parts) {
        super(cluster.engine());
        this.parts = parts;
    }

    /** Offers the engine to {@code Rondo.embedded()}. */
    public static final class Provider implements EngineProvider {
        @Override
        public String name() {
            return EMBEDDED;
        }

        @Override
        public Engine start(Settings settings) {
            new DaemonThreads("preload").newThread(Provider::loadTls).start();
            Closer parts = new Closer();
            try {
                Path data = parts.add(LocalDirectory.make()).path().resolve("minicluster");
                MiniClusterSettings shape = new MiniClusterSettings(data, true, 1, 1, 1, settings);
                return new EmbeddedEngine(
                        parts.add(new MiniCluster(shape, shape.takeDirectory(), Networks.inProcess(), false)), parts);
            } catch (RuntimeException e) {
                parts.close();
                throw e;
            }
        }

        /** ZooKeeper's client loads this even without TLS. It takes 0.1 s, which pass here while the server starts. */
        private static void loadTls() {
            try {
                SSLContext.getDefault();
            } catch (NoSuchAlgorithmException e) {
                // ZooKeeper's client meets the same failure, and goes on.
            }
        }
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        if (unfinished.size() >= MAX_UNWATCHED) {
            unfinished.removeIf(this::hasEnded);
        }
        PreparedJob prepared = super.prepare(request.without(SettingKey.QUEUE)); // it has no named queues
        return new PreparedJob(prepared.outputs(), () -> {
            String job = prepared.start().get();
            unfinished.add(job);
            return job;
        });
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        JobStatus status = super.watch(job, known, millis);
        if (status.state().isFinal()) {
            unfinished.remove(job);
        }
        return status;
    }

    private boolean hasEnded(String job) {
        try {
            return super.watch(job, -1, 0).state().isFinal();
        } catch (RondoException e) {
            return e.kind() == ErrorKind.USER; // it has left the history
        }
    }

    @Override
    public void close() {
        try (parts) {
            unfinished.removeIf(this::hasEnded);
            unfinished.forEach(job -> kill(job, "Its embedded engine was closed."));
            unfinished.forEach(this::await);
        }
    }
}
