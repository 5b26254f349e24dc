package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class RpcFailuresTest {
    @Test
    void aDaemonWhoseThreadsAreShutDownIsUnreachable() {
        ExecutorService threads = Executors.newSingleThreadExecutor();
        threads.shutdown();
        RondoException failure = CompletableFuture.completedFuture("request")
                .thenApplyAsync(String::length, threads)
                .handle((reply, thrown) -> RpcFailures.toRondoException(thrown))
                .join();
        assertEquals(ErrorKind.RETRYABLE, failure.kind());
        assertEquals("unreachable", failure.code());
    }
}
