package io.rondo.worker.host;

import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * The certificates of the jobs on a worker. Each is renewed when the worker's own bundle changes, and every few
 * minutes, since the master's may have changed too. So a job outlasts renewals, and learns of revocations. Thread-safe.
 */
final class JobCertificates {
    private static final Duration RENEWAL_AGE = Duration.ofMinutes(5);

    private final Certificates worker;
    private final UnaryOperator<String> certifier;
    private final LoadOnceCache<Issued> byJob = new LoadOnceCache<>();

    /** @param workers the worker's bundle at that time */
    private record Issued(String key, Bundle.Text workers, long nanos) {}

    /** @param certifier asks the master for the key and certificate of a job */
    JobCertificates(Certificates worker, UnaryOperator<String> certifier) {
        this.worker = worker;
        this.certifier = certifier;
    }

    /** Blocks while the master is asked, and throws its refusal. */
    Bundle.Text of(String job) {
        Bundle.Text own = worker.current().text();
        Issued issued = cached(job, own);
        if (!issued.workers().equals(own) || System.nanoTime() - issued.nanos() > RENEWAL_AGE.toNanos()) {
            forget(job);
            issued = cached(job, own);
        }
        return new Bundle.Text(issued.key(), own.authorities(), own.revocations());
    }

    private Issued cached(String job, Bundle.Text own) {
        return byJob.get(job, () -> new Issued(certifier.apply(job), own, System.nanoTime()));
    }

    /** @param serial of a person's certificate */
    boolean isRevoked(String serial) {
        return worker.current().trust().isRevoked(serial);
    }

    void forget(String job) {
        byJob.remove(job, issued -> {});
    }
}
