package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.jobmaster.client.JobMasterClient;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the requests whose outputs have moved. It waits for the master's news on a thread of its own, and shares that long
 * poll with all reducers of its process. For one thread.
 */
final class LocationWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocationWatch.class);

    private final JobMasterClient master;
    private final StageLocations locations;
    private final long seen;
    private final List<FetchRequest> requests;
    private Thread thread;

    /** @param seen the answer of the master from which the requests were planned */
    LocationWatch(JobMasterClient master, StageLocations locations, long seen, List<FetchRequest> requests) {
        this.master = master;
        this.locations = locations;
        this.seen = seen;
        this.requests = requests;
    }

    /** Repeatable. */
    void start() {
        if (thread == null) {
            thread = new DaemonThreads("fetch-watch").newThread(this::watch);
            thread.start();
        }
    }

    private void watch() {
        try {
            long answer = seen;
            while (!Thread.currentThread().isInterrupted()) {
                answer = locations.await(master, answer);
                requests.stream()
                        .filter(request -> locations.hasMoved(request.last()))
                        .forEach(FetchRequest::leave);
            }
        } catch (CancellationException jobOver) {
            requests.forEach(FetchRequest::leave);
        } catch (InterruptedException | RondoException e) {
            // The requests need no master, and end by their own timeouts.
            LOG.debug("The locations of map outputs are no longer watched: {}", e.toString());
        }
    }

    @Override
    public void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
