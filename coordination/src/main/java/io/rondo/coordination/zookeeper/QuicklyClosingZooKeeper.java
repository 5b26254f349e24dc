package io.rondo.coordination.zookeeper;

import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A client whose {@link #close} returns when the session has ended. ZooKeeper's own also waits for a thread that sleeps
 * 100 ms after it has closed the socket, which would noticeably delay a small embedded job.
 *
 * <p>It waits no longer than a session lasts. After a session has expired, ZooKeeper may wait for ever for the
 * answer to its last request, while Curator holds the lock that every other call needs.
 */
@SuppressWarnings("try") // the inherited close throws InterruptedException
final class QuicklyClosingZooKeeper extends ZooKeeper {
    private static final DaemonThreads THREADS = new DaemonThreads("zookeeper-close");

    private final int sessionMillis;

    QuicklyClosingZooKeeper(
            String address, int sessionMillis, Watcher watcher, boolean mayBeReadOnly, ZKClientConfig config)
            throws IOException {
        super(address, sessionMillis, watcher, mayBeReadOnly, config);
        this.sessionMillis = sessionMillis;
    }

    /** Starts a new session with a password. */
    QuicklyClosingZooKeeper(
            String address,
            int sessionMillis,
            Watcher watcher,
            byte[] password,
            boolean mayBeReadOnly,
            HostProvider hosts,
            ZKClientConfig config)
            throws IOException {
        super(address, sessionMillis, watcher, 0, password, mayBeReadOnly, hosts, config);
        this.sessionMillis = sessionMillis;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the other thread takes the lock
    public void close() throws InterruptedException {
        Thread closing = THREADS.newThread(this::closeFully);
        closing.start();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(sessionMillis);
        while (closing.isAlive() && getState().isAlive()) {
            if (System.nanoTime() - end >= 0) {
                closing.interrupt(); // it then disconnects without the answer
                return;
            }
            closing.join(1);
        }
    }

    private void closeFully() {
        try {
            super.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
