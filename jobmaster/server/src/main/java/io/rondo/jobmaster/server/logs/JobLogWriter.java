package io.rondo.jobmaster.server.logs;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogBatch;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends to the logs of one job. Opening the files fences an earlier writer, such as a deposed master, and the index
 * tells which batches that one has stored. A writer that has thrown is of no further use. Blocks; not thread-safe.
 */
final class JobLogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(JobLogWriter.class);

    /** What is kept of a failed attempt when the job's logs are full. */
    private static final int FAILURE_BYTES = 16 << 10;

    /** Nothing is kept of later failures, since a job may have millions. */
    private static final int MAX_FAILURES = 1_000;

    /** Each job may have this much, and asks for room whenever it has grown by as much again. */
    private static final int GRANT_BYTES = 8 << 20;

    /** An open file keeps the memory of its largest sync, and the master has one for each job that prints. */
    private static final int SYNC_BYTES = 1 << 20;

    private static final byte[] FULL = "\n[rondo: lines are left out here, since the logs of this job are full]\n"
            .getBytes(StandardCharsets.UTF_8);

    private final long maxBytes;
    private final BooleanSupplier crowded;
    private final Map<Long, Long> lastOfSender = new HashMap<>();
    private final Closer open = new Closer();
    private final StoreOutput index;
    private final StoreOutput text;
    private long entries;
    private long position;
    private long failures;
    private long granted = GRANT_BYTES;
    private boolean refused;

    /**
     * @param maxBytes of both files; beyond it only the ends of attempts are noted
     * @param crowded whether the logs of all jobs take too much of the store; may block
     */
    JobLogWriter(JobLogFiles files, long maxBytes, BooleanSupplier crowded) throws IOException {
        this.crowded = crowded;
        this.maxBytes = maxBytes;
        try {
            index = open(files.store(), files.index(), IndexEntry.BYTES);
            text = open(files.store(), files.text(), 1);
            position = files.length(files.text());
            for (long stored = files.length(files.index()) / IndexEntry.BYTES; entries < stored; ) {
                for (IndexEntry entry : files.entries(entries, stored)) {
                    lastOfSender.put(entry.sender(), entry.sequence());
                    count(entry.end());
                }
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** @param unit the file is cut to a multiple of it, since a crash may have left a part of an entry */
    private StoreOutput open(FileStore store, String path, int unit) {
        if (store.status(path).isEmpty()) {
            return closedLater(store.create(path, false, 0600));
        }
        store.endWriting(path);
        long length = store.status(path).orElseThrow().length();
        if (length % unit != 0) {
            store.truncate(path, length - length % unit);
        }
        return closedLater(store.append(path));
    }

    private StoreOutput closedLater(StoreOutput file) {
        open.add(() -> {
            try {
                file.close();
            } catch (IOException | RondoException e) {
                LOG.debug("a log was fenced or removed; what was acknowledged had been synced", e);
            }
        });
        return file;
    }

    /** Returns when the batches are durable. */
    void append(List<LogBatch> batches) throws IOException {
        ByteArrayOutputStream added = new ByteArrayOutputStream();
        long synced = position;
        for (LogBatch batch : batches) {
            if (batch.sequence() <= lastOfSender.getOrDefault(batch.sender(), 0L)) {
                continue;
            }
            lastOfSender.put(batch.sender(), batch.sequence());
            for (LogPiece piece : batch.pieces()) {
                boolean full = isFull();
                if (!full || piece.end() != LogEnd.NONE) {
                    byte[] bytes = full ? shortened(piece) : piece.bytes();
                    text.write(bytes, 0, bytes.length);
                    added.writeBytes(new IndexEntry(
                                    piece.attempt(),
                                    piece.end(),
                                    position,
                                    bytes.length,
                                    batch.sender(),
                                    batch.sequence())
                            .encode());
                    position += bytes.length;
                    count(piece.end());
                }
                if (position - synced >= SYNC_BYTES) {
                    text.sync();
                    synced = position;
                }
            }
        }
        text.sync();
        index.write(added.toByteArray(), 0, added.size());
        index.sync();
    }

    private void count(LogEnd end) {
        entries++;
        failures += end == LogEnd.FAILED ? 1 : 0;
    }

    private boolean isFull() {
        long size = position + entries * IndexEntry.BYTES;
        if (!refused && size >= granted) {
            refused = crowded.getAsBoolean();
            granted = size + GRANT_BYTES;
            if (refused) {
                LOG.warn(
                        "Large logs of tasks are cut, since {} takes too much of the store. Lower rondo.history.",
                        JobLogFiles.ROOT);
            }
        }
        return refused || size >= maxBytes;
    }

    private byte[] shortened(LogPiece last) {
        int kept = last.end() == LogEnd.FAILED && failures < MAX_FAILURES
                ? Math.min(FAILURE_BYTES, last.bytes().length)
                : 0;
        return ByteBuffer.allocate(FULL.length + kept)
                .put(FULL)
                .put(last.bytes(), last.bytes().length - kept, kept)
                .array();
    }

    void close() {
        open.close();
    }
}
