package io.rondo.worker.child;

import io.rondo.base.error.RondoException;
import io.rondo.plan.storage.BucketGrant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The worker's grants for this job's owner, reached over the pipe. */
final class ParentGrants implements BucketGrant.Source {
    private final Consumer<FromChild> worker;
    private final AtomicLong lastRequest = new AtomicLong();
    private final Map<Long, CompletableFuture<ToChild.Granted>> requests = new ConcurrentHashMap<>();

    ParentGrants(Consumer<FromChild> worker) {
        this.worker = worker;
    }

    /** Waits without a limit: if the worker ends, this process ends too. */
    @Override
    public BucketGrant of(String bucket) {
        long request = lastRequest.incrementAndGet();
        CompletableFuture<ToChild.Granted> answer = new CompletableFuture<>();
        requests.put(request, answer);
        worker.accept(new FromChild.AskGrant(request, bucket));
        ToChild.Granted granted = answer.join();
        return granted.grant().orElseThrow(() -> {
            ToChild.Refusal why = granted.refusal().orElseThrow();
            return new RondoException(why.kind(), why.code(), why.message());
        });
    }

    void answered(ToChild.Granted granted) {
        requests.remove(granted.request()).complete(granted);
    }
}
