package io.rondo.web;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.metrics.LastContact;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Whether the namespace leader has answered lately. Strangers may ask, so their requests cause no work. */
final class StoreHealth implements Monitored, AutoCloseable {
    private static final long INTERVAL_SECONDS = 5;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("store-health"));
    private final LastContact leader = new LastContact();

    StoreHealth(RemoteStore remote) {
        NamespaceClient namespace = new NamespaceClient(remote.addresses(), remote.rpc(), Duration.ZERO);
        Runnable ask = RepeatedTask.loggingFailures(() -> {
            try {
                namespace.call(new NamespaceRequest.GetTable(Long.MAX_VALUE));
                leader.answered();
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE) { // the client logs an outage itself
                    throw e;
                }
            }
        });
        ask.run();
        timer.scheduleWithFixedDelay(ask, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    boolean isGood() {
        return leader.isRecent();
    }

    @Override
    public Optional<String> problem() {
        return isGood() ? Optional.empty() : Optional.of("The namespace leader does not answer.");
    }

    @Override
    public void read(Readings out) {
        out.flag("rondo_web_store_reachable", "Whether the namespace leader has answered lately.", isGood());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
