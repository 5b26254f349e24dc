package io.rondo.dfs.hadoop;

import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.Warnings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.UserIdentity;
import java.lang.ref.Cleaner;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.util.ShutdownHookManager;

/**
 * The connection that all file systems with the same cluster, settings and user share. It is closed when the last of
 * them is closed or garbage collected, since {@code FileContext} makes a file system for each call and closes none.
 */
final class SharedConnection {
    private static final Map<Key, SharedConnection> OPEN = new HashMap<>();

    static {
        try {
            ShutdownHookManager.get()
                    .addShutdownHook(SharedConnection::warnOfOpenFiles, FileSystem.SHUTDOWN_HOOK_PRIORITY - 1);
        } catch (IllegalStateException exitsAlready) {
            // The first connection is made by a shutdown hook, which closes its own files.
        }
    }

    private final Key key;
    private final CompletableFuture<RemoteStore> remote = new CompletableFuture<>();
    /** Has a thread, which ends when nothing refers to the cleaner any more. Set while the connection is open. */
    private volatile Cleaner cleaner;
    /** Guarded by {@link #OPEN}. */
    private int shares;

    /** @param settings the values that were set, without the cluster */
    record Key(String cluster, Map<String, String> settings, UserIdentity user) {}

    /** One file system's part of a connection. */
    record Share(FileStore store, Cleaner.Cleanable end) implements AutoCloseable {
        @Override
        public void close() {
            end.clean();
        }
    }

    private SharedConnection(Key key) {
        this.key = key;
    }

    /**
     * Connects if nobody has yet. Throws what {@link RemoteStore#mustAnswer} throws.
     *
     * @param holder the share ends at the latest when this object is garbage collected
     */
    static Share join(Key key, Settings settings, Object holder) {
        SharedConnection connection;
        boolean first;
        synchronized (OPEN) {
            first = !OPEN.containsKey(key);
            connection = OPEN.computeIfAbsent(key, SharedConnection::new);
            connection.shares++;
        }
        if (first) {
            connection.open(settings);
        }
        try {
            RemoteStore remote = connection.remote.join();
            return new Share(remote.store(), connection.cleaner.register(holder, connection::leave));
        } catch (CompletionException e) {
            connection.leave();
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }

    /** Passes an error to all that wait, too. */
    private void open(Settings settings) {
        try {
            RemoteStore answering = RemoteStore.open(PeerRole.CLIENT, key.cluster(), settings, key.user())
                    .mustAnswer();
            cleaner = Cleaner.create(new DaemonThreads("unused-connections"));
            remote.complete(answering);
        } catch (RuntimeException | Error e) {
            remote.completeExceptionally(e);
        }
    }

    private void leave() {
        synchronized (OPEN) {
            shares--;
            if (shares > 0) {
                return;
            }
            OPEN.remove(key);
        }
        cleaner = null;
        if (!remote.isCompletedExceptionally()) {
            remote.join().close();
        }
    }

    /**
     * At the JVM's exit Hadoop closes only the file systems in its cache. Programs keep theirs out of that cache to finish their files in
     * a shutdown hook of their own, so these files are only named.
     */
    private static void warnOfOpenFiles() {
        synchronized (OPEN) {
            OPEN.values().stream()
                    .filter(connection -> connection.remote.isDone() && !connection.remote.isCompletedExceptionally())
                    .flatMap(connection -> connection.remote.join().store().openPaths().stream())
                    .forEach(path -> Warnings.give("The program ends while the stream of " + path
                            + " is open. Unless a shutdown hook closes it, its bytes since the last hflush are lost,"
                            + " and the file stays open for a day."));
        }
    }
}
