package io.rondo.client.engine;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary directory in a cluster's store. The master removes one that has not changed for a day, so its client
 * changes it regularly for as long as it lives.
 *
 * <p>It lies in the engine's directory, the only place where every user may write. A shorter expiry would hit clients
 * on sleeping laptops.
 */
final class StoreDirectory implements TemporaryDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(StoreDirectory.class);
    private static final long RENEWAL_MINUTES = 10;
    private static final int PRIVATE = 0700;

    private final FileStore store;
    private final String path = StorePath.TEMPORARY_DIRECTORY + "/" + UUID.randomUUID();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("client-renewal"));

    @SuppressWarnings("FutureReturnValueIgnored") // failures are logged
    StoreDirectory(FileStore store) {
        this.store = store;
        timer.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::renew), RENEWAL_MINUTES, RENEWAL_MINUTES, TimeUnit.MINUTES);
    }

    /** Adding an entry takes the time from the cluster's clock; that of this machine may be wrong. */
    private void renew() {
        store.mkdirs(StoreUri.path(output("alive")));
        remove("alive");
    }

    /** The directory may have expired while this machine slept, and another user may have taken its name since. */
    @Override
    public String output(String name) {
        if (!store.mkdirs(path, PRIVATE)
                && store.status(path)
                        .filter(found -> found.owner().equals(store.user()))
                        .isEmpty()) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "The temporary directory " + path + " now belongs to another user. Connect again.");
        }
        return StoreUri.of(path + "/" + name);
    }

    @Override
    public void remove(String name) {
        delete(path + "/" + name);
    }

    private void delete(String target) {
        try {
            store.delete(target, true);
        } catch (RondoException e) {
            LOG.warn("{} cannot be removed now, so the master will do it: {}", target, e.getMessage());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        delete(path);
    }
}
