package io.rondo.mapreduce.client;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.EngineProvider;
import io.rondo.dfs.hadoop.JobFileSystems;
import io.rondo.dfs.protocol.UserIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.util.ShutdownHookManager;

/**
 * The sessions of this process: one for each cluster and user, and one for the embedded engine. Hadoop makes a client for
 * each job and seldom closes one, so they last until the process ends. Thread-safe.
 */
public final class Sessions {
    /** After the hooks of programs such as DistCp, and before Hadoop closes its file systems. */
    public static final int SHUTDOWN_PRIORITY = FileSystem.SHUTDOWN_HOOK_PRIORITY + 5;

    private static final String PREFIX = "rondo.";
    private static final long ABORT_SECONDS = 300;

    /** Pig keeps a task's context in a static field, so tasks that share a JVM would count into one another's. */
    private static final String PIG = "org/apache/pig/tools/pigstats/PigStatusReporter.class";

    private static final Map<Key, Session> OPEN = new HashMap<>();
    private static volatile Launcher launcher;

    /** @param withPorts whether an embedded engine serves tasks in other processes */
    private record Key(String cluster, String secrets, String user, boolean withPorts) {}

    /**
     * What {@code bin/submit} adds to the jobs of the main class that it runs.
     *
     * @param jar with the main class
     * @param libraries that tasks need too
     * @param files for the distributed cache
     * @param failures gets the report of each job that fails
     */
    public record Launcher(Path jar, List<Path> libraries, List<Path> files, Consumer<String> failures) {}

    private Sessions() {}

    /** Runs all of this process's jobs from now on, whichever framework they name. */
    public static void launchedBy(Launcher given) {
        launcher = given;
        JobFileSystems.addBuckets();
    }

    static boolean takeAllJobs() {
        return launcher != null;
    }

    /** Null unless {@code bin/submit} runs the program. */
    static Launcher launcher() {
        return launcher;
    }

    /** Runs the jobs with these settings on an engine that has been started, and closes it at the end. */
    public static synchronized void use(Settings settings, Engine engine) throws IOException {
        add(key(settings), engine);
    }

    /** Connects to the cluster of these settings now. Throws {@code RondoException} if that fails. */
    public static synchronized Session connect(Settings settings) throws IOException {
        Key key = key(settings);
        Session known = OPEN.get(key);
        if (known != null) {
            return known;
        }
        if (key.cluster().isEmpty()) {
            return add(key, embedded().start(settings));
        }
        // The same user as for Hadoop's file systems, which write the staged files.
        List<String> groups = List.of(UserGroupInformation.getCurrentUser().getGroupNames());
        return add(key, ClusterEngine.connect(settings, new UserIdentity(key.user(), groups)));
    }

    /** The jar for a Hadoop installation has no engine. */
    private static EngineProvider embedded() throws IOException {
        try {
            return EngineProvider.embedded();
        } catch (RondoException missing) {
            throw new IOException(
                    "Name the masters of a cluster: set rondo.cluster to HOST:PORT,HOST:PORT in mapred-site.xml, or"
                            + " with -D. To run a job without a cluster, use Rondo's bin/submit in place of hadoop jar.");
        }
    }

    public static synchronized List<Session> all() {
        return List.copyOf(OPEN.values());
    }

    /** Rondo's settings: those of the user's file, overridden by those in Hadoop's configuration. */
    public static Settings settings(Configuration conf) {
        Map<String, String> given = new TreeMap<>();
        conf.getPropsWithPrefix(PREFIX).forEach((key, value) -> given.put(PREFIX + key, value));
        Settings settings = Settings.load(Settings.file(), given);
        if (settings.given().containsKey(SettingKey.JVM_PER_TASK.key()) || conf.getResource(PIG) == null) {
            return settings;
        }
        given.put(SettingKey.JVM_PER_TASK.key(), "true");
        return Settings.load(Settings.file(), given);
    }

    private static Key key(Settings settings) throws IOException {
        return settings.has(SettingKey.CLUSTER)
                ? new Key(
                        settings.text(SettingKey.CLUSTER),
                        settings.text(SettingKey.SECRETS),
                        UserGroupInformation.getCurrentUser().getShortUserName(),
                        false)
                : new Key("", "", "", needsProcesses(settings));
    }

    /** Whether tasks run in other processes even without a cluster. */
    static boolean needsProcesses(Settings settings) {
        return settings.flag(SettingKey.JVM_PER_TASK) || settings.has(SettingKey.TASK_JAVA_OPTIONS);
    }

    private static Session add(Key key, Engine engine) {
        Session session = new Session(engine);
        OPEN.put(key, session);
        if (engine.embedded()) {
            JobFileSystems.use(engine::storage);
        }
        ShutdownHookManager.get().addShutdownHook(session::close, SHUTDOWN_PRIORITY, ABORT_SECONDS, TimeUnit.SECONDS);
        return session;
    }
}
