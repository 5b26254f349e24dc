package io.rondo.client;

import io.rondo.api.DoNotImplement;
import io.rondo.api.Program;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.EngineProvider;
import java.util.HashMap;
import java.util.Map;

/**
 * A connection to a cluster, or an engine in this process. It is thread-safe, and meant to be kept: it follows changes
 * of the leader, and remembers nothing of jobs that have ended.
 *
 * <pre>{@code
 * try (Rondo rondo = Rondo.connect("a:7000,b:7000")) {
 *     JobResult result = rondo.job(WordCount.class, "rondo:/in", "rondo:/out").overwrite().submit().await();
 * }
 * }</pre>
 */
@DoNotImplement
public interface Rondo extends Jobs, AutoCloseable {
    /**
     * Starts an engine in this process.
     *
     * @throws io.rondo.base.error.RondoException if {@code rondo-minicluster} is not on the class path
     */
    static Rondo embedded() {
        return embedded(Map.of());
    }

    /** Starts an engine in this process, with settings such as {@code rondo.slots}. */
    static Rondo embedded(Map<String, String> settings) {
        return on(EngineProvider.embedded().start(Settings.of(settings)));
    }

    /**
     * Connects to a cluster.
     *
     * @param masters {@code host:port,host:port}
     * @throws io.rondo.base.error.RondoException if no master answers, or if the cluster refuses this client
     */
    static Rondo connect(String masters) {
        return connect(masters, Map.of());
    }

    /** Connects to a cluster, with settings. {@code rondo.secrets} names the directory with the user's certificate or secret. */
    static Rondo connect(String masters, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(SettingKey.CLUSTER.key(), masters);
        return on(ClusterEngine.connect(Settings.of(all)));
    }

    /** A client of any engine, which it closes when it is closed itself. */
    static Rondo on(Engine engine) {
        return new EngineClient(new Connection(engine));
    }

    /** A job to be submitted. The jar or class directory of the program goes with it. */
    Submission job(Class<? extends Program> program, String... args);

    /** A job that was submitted before, by any client. An unknown id is refused when the job is first used. */
    Job attach(String id);

    /**
     * Removes what is stored, and ends all waiting. Jobs on a cluster go on; those of an embedded engine are killed.
     * Later calls of other methods throw {@link IllegalStateException}.
     */
    @Override
    void close();
}
