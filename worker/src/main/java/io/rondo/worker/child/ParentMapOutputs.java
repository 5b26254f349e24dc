package io.rondo.worker.child;

import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.worker.shuffle.MapOutputRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The worker's map outputs, reached over the pipe. The worker owns and serves the files, so that they outlive this
 * process.
 */
final class ParentMapOutputs implements MapOutputRegistry {
    private final MessagePipe<ToChild, FromChild> pipe;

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
        write(new FromChild.Retain(map, output.file().toString(), output.encodeIndex()));
    }

    @Override
    public void drop(AttemptId map) {
        write(new FromChild.Release(map));
    }

    private void write(FromChild message) {
        try {
            pipe.write(message);
        } catch (IOException e) {
            throw new UncheckedIOException("the worker cannot be reached: " + e.getMessage(), e);
        }
    }
}
