package io.rondo.engine.storage;

import io.rondo.api.io.OutputFile;
import io.rondo.base.disk.Disk;
import io.rondo.base.lifecycle.BoundedExecutor;
import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * A new local file that is durable when it is closed. Another thread forces what has been written so far, so that the
 * disk works while the task computes, and closing waits only for the last bytes. For one thread.
 */
final class LocalOutputFile implements OutputFile {
    private static final long FORCE_BYTES = 8 << 20;
    private static final int MAX_FORCING = 64;
    private static final Executor FORCING =
            new BoundedExecutor(Executors.newCachedThreadPool(new DaemonThreads("output-force")), MAX_FORCING);

    private final Path path;
    private final FileChannel channel;
    private long unforced;

    /** A failure stays here, since Linux reports a lost write only to the first force after it. */
    private CompletableFuture<Void> forced = CompletableFuture.completedFuture(null);

    LocalOutputFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(source, offset, length);
        try {
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
        } catch (IOException e) {
            throw withPath(e);
        }
        unforced += length;
        if (unforced >= FORCE_BYTES && forced.isDone()) {
            awaitForce();
            unforced = 0;
            forced = CompletableFuture.runAsync(this::force, FORCING);
        }
    }

    private void force() {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private void awaitForce() throws IOException {
        try {
            forced.join();
        } catch (CompletionException e) {
            throw withPath(e.getCause());
        }
    }

    private IOException withPath(Throwable e) {
        return (IOException) new FileSystemException(path.toString(), null, e.getMessage()).initCause(e);
    }

    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            try (channel) {
                awaitForce();
                channel.force(true);
            }
            Disk.syncDirectory(path.getParent());
        }
    }
}
