package io.rondo.worker.child;

import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.worker.child.ToChild.MapOutputFile;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The worker's map outputs, reached over the pipe. The worker owns and serves the files, so that they outlive this
 * process.
 */
final class ParentMapOutputs implements MapOutputRegistry {
    private final MessagePipe<ToChild, FromChild> pipe;
    private final AtomicLong lastRequest = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<MapOutputFile>>> requests = new ConcurrentHashMap<>();

    ParentMapOutputs(MessagePipe<ToChild, FromChild> pipe) {
        this.pipe = pipe;
    }

    @Override
    public void add(AttemptId map, MapOutput output) {
        try { // the worker may be another user, and opens it for writing; the job's directory keeps others out
            Files.setPosixFilePermissions(output.file(), PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(new FromChild.Retain(map, MapOutputFile.of(output)));
    }

    @Override
    public void drop(AttemptId map) {
        write(new FromChild.Release(map));
    }

    /** Waits without a limit: if the worker ends, this process ends too. */
    @Override
    public Optional<MapOutput> find(AttemptId map) {
        long request = lastRequest.incrementAndGet();
        CompletableFuture<Optional<MapOutputFile>> answer = new CompletableFuture<>();
        requests.put(request, answer);
        write(new FromChild.Find(request, map));
        return answer.join().map(MapOutputFile::output);
    }

    void found(ToChild.Found found) {
        CompletableFuture<Optional<MapOutputFile>> answer = requests.remove(found.request());
        if (answer != null) {
            answer.complete(found.output());
        }
    }

    private void write(FromChild message) {
        try {
            pipe.write(message);
        } catch (IOException e) {
            throw new UncheckedIOException("the worker cannot be reached: " + e.getMessage(), e);
        }
    }
}
