package io.rondo.worker.child;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketGrant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The worker's grants for this job's owner, reached over the pipe. */
final class ParentGrants implements BucketGrant.Source {
    private static final int LONGEST_MINUTES = 2;

    private final Consumer<FromChild> worker;
    private final AtomicLong lastRequest = new AtomicLong();
    private final Map<Long, CompletableFuture<ToChild.Granted>> requests = new ConcurrentHashMap<>();

    ParentGrants(Consumer<FromChild> worker) {
        this.worker = worker;
    }

    @Override
    public BucketGrant of(String bucket) {
        long request = lastRequest.incrementAndGet();
        CompletableFuture<ToChild.Granted> answer = new CompletableFuture<>();
        requests.put(request, answer);
        worker.accept(new FromChild.AskGrant(request, bucket));
        ToChild.Granted granted = answer.completeOnTimeout(null, LONGEST_MINUTES, TimeUnit.MINUTES)
                .join();
        if (granted == null) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    ErrorCode.TASK_TIMEOUT.text(),
                    "The worker has got no key for the bucket " + bucket + " in " + LONGEST_MINUTES
                            + " minutes. See the worker's log.");
        }
        return granted.grant().orElseThrow(() -> {
            ToChild.Refusal why = granted.refusal().orElseThrow();
            return new RondoException(why.kind(), why.code(), why.message());
        });
    }

    void answered(ToChild.Granted granted) {
        requests.remove(granted.request()).complete(granted);
    }
}
