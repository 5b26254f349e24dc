package io.rondo.jobmaster.server;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.coordination.Term;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends this master's term when the workers cannot reach it: see {@link StrandedWorkers}. */
final class ReachabilityWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityWatch.class);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("jobmaster-reachability"));
    private final RpcNetwork network;
    private final Supplier<List<Address>> others;
    private final WorkerAddresses polling;
    private final StrandedWorkers stranded;
    private final Duration interval;

    /** @param others the other masters; may block */
    ReachabilityWatch(
            RpcNetwork network,
            Supplier<List<Address>> others,
            Supplier<Optional<Term>> term,
            WorkerAddresses polling,
            Duration workerTimeout) {
        this.network = network;
        this.others = others;
        this.polling = polling;
        this.stranded = new StrandedWorkers(workerTimeout.toMillis());
        this.interval = workerTimeout.dividedBy(3).plusMillis(100);
        thread.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(
                        () -> term.get().filter(Term::mayDecide).ifPresent(this::look)),
                interval.toMillis(),
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void look(Term term) {
        List<CompletableFuture<Map<String, Long>>> calls =
                others.get().stream().map(this::callersOf).toList();
        List<Map<String, Long>> elsewhere =
                calls.stream().map(CompletableFuture::join).toList();
        if (stranded.outnumberTheOthers(
                term.epoch(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), polling.millisAgo(), elsewhere)) {
            LOG.warn(
                    "This master steps down: most workers reach another master, and not this one. bin/check names the cause.");
            term.resign("the workers cannot reach it");
        }
    }

    /** A master that does not answer is no evidence. */
    private CompletableFuture<Map<String, Long>> callersOf(Address master) {
        return network.client(master)
                .call(WorkerProtocol.CALLERS, new WorkerProtocol.ListCallers(), interval)
                .thenApply(WorkerProtocol.Callers::millisAgo)
                .exceptionally(failure -> Map.of());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
