package io.rondo.dfs.chunk;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotChooser;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.ChunkRequest;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes chunks to all owners of a slot and reads them from any replica. A block's checksum is computed once and sent
 * with the block; a storage node verifies it and stores it. A chunk is acknowledged when the write quorum, or all
 * owners if there are fewer, have it on disk.
 */
public final class ChunkClient implements AutoCloseable {
    /** How many slots a write tries before it fails. */
    private static final int MAX_SLOTS = 4;
    /** How many changes of slot owners a write follows before they count as failures. */
    private static final int MAX_OWNER_CHANGES = 10;
    /**
     * How long a sender waits for more bytes of a growing chunk. Must be less than the time that storage nodes wait.
     * When it passes, the chunk is sent again once it is complete.
     */
    private static final long IDLE_MILLIS = 10_000;
    /** How long a node may take to answer before another is asked. Longer than a busy disk needs. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    /** The outputs of a job share one writer id, and so one token. Their chunks' names must not be guessable. */
    private static final SecureRandom NONCES = new SecureRandom();

    /** While this many replicas are being sent, no chunk begins before it is complete. */
    private static final int MAX_EARLY_SENDERS = 96;

    private final SlotTableCache tables;
    private final BulkNetwork network;
    private final ShortCircuitReads shortCircuit;
    private final int quorum;
    private final long idleMillis;
    private final Duration answerTimeout;
    private final Duration timeout;
    private final UnresponsiveNodes unresponsive = new UnresponsiveNodes(Clock.SYSTEM);

    /**
     * One for each replica that is being sent. Beyond {@link #MAX_EARLY_SENDERS}, a caller's thread waits for each chunk.
     * A queue would stall a thread that writes many files: the senders ahead of its chunk wait for its bytes.
     */
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("chunk"));

    private final AtomicInteger senders = new AtomicInteger();

    /** Writes fail as soon as {@link #MAX_SLOTS} slots were tried. */
    public ChunkClient(SlotTableCache tables, BulkNetwork network, int quorum) {
        this(tables, network, quorum, Duration.ZERO);
    }

    /**
     * @param timeout how long a write is retried while too few nodes can be reached, such as during a rolling restart
     */
    public ChunkClient(SlotTableCache tables, BulkNetwork network, int quorum, Duration timeout) {
        this(tables, network, quorum, IDLE_MILLIS, ANSWER_TIMEOUT, timeout);
    }

    /**
     * @param idleMillis how long a sender waits for more bytes of a growing chunk; after that the chunk is sent again
     *     once it is complete
     * @param answerTimeout how long to wait for a node that is not indispensable: for the start of its answer to a
     *     read, or for its acknowledgement once the quorum has acknowledged
     * @param timeout how long a write is retried while too few nodes can be reached
     */
    public ChunkClient(
            SlotTableCache tables,
            BulkNetwork network,
            int quorum,
            long idleMillis,
            Duration answerTimeout,
            Duration timeout) {
        this.tables = tables;
        this.network = network;
        this.answerTimeout = answerTimeout;
        this.shortCircuit = new ShortCircuitReads(network, answerTimeout);
        this.quorum = quorum;
        this.idleMillis = idleMillis;
        this.timeout = timeout;
    }

    /** Writes one chunk durably; see {@link #finish}. */
    public ChunkRef write(String writerId, int index, byte[] bytes, int length) {
        PendingChunk body = PendingChunk.of(bytes, length);
        return finish(begin(writerId, index, body), writerId, index, body);
    }

    /** Writes one chunk without retrying for the timeout. For chunks that are optional. */
    public ChunkRef tryWrite(String writerId, int index, byte[] bytes, int length) {
        PendingChunk body = PendingChunk.of(bytes, length);
        body.end();
        return trySlots(begin(writerId, index, body), body).reference();
    }

    /** The only chunk of a writer id. It has at least one byte. */
    public record Small(String writerId, byte[] bytes) {}

    /**
     * Writes small chunks durably, as one transfer to one slot. Like {@link #tryWrite}, it does not retry for the timeout.
     *
     * @param strays gets the names of the failed tries that have left a replica on some node
     */
    public List<ChunkRef> tryWrite(List<Small> chunks, Collection<ChunkId> strays) {
        int slot = SlotTable.slotOf(chunks.get(0).writerId(), 0);
        PendingChunk body = new PendingChunk();
        List<ChunkRequest.Part> parts = new ArrayList<>();
        for (Small chunk : chunks) {
            body.add(chunk.bytes(), 0, chunk.bytes().length);
            parts.add(part(chunk.writerId(), 0, slot, chunk.bytes().length));
        }
        body.end();
        try {
            List<ChunkRequest.Part> stored =
                    trySlots(begin(parts, tables.current(), body), body).parts();
            List<ChunkRef> references = new ArrayList<>();
            for (int i = 0; i < chunks.size(); i++) {
                byte[] bytes = chunks.get(i).bytes();
                references.add(new ChunkRef(stored.get(i).id(), bytes.length, Crc32c.of(bytes, 0, bytes.length)));
            }
            return references;
        } finally {
            strays.addAll(body.strays());
        }
    }

    /**
     * Begins to send a chunk that may still grow, to the slot given by its writer id and index. The caller must then
     * call {@link #finish}, or abandon the body.
     */
    public ChunkUpload begin(String writerId, int index, PendingChunk body) {
        return begin(writerId, index, SlotTable.slotOf(writerId, index), tables.current(), body);
    }

    /**
     * Begins to send a chunk to the slot that {@code slots} chooses. The caller marks the slot as taken after {@link
     * #finish}.
     */
    public ChunkUpload begin(String writerId, int index, SlotChooser slots, PendingChunk body) {
        SlotTable table = tables.current();
        return begin(writerId, index, slots.next(table), table, body);
    }

    private ChunkUpload begin(String writerId, int index, int slot, SlotTable table, PendingChunk body) {
        return begin(List.of(part(writerId, index, slot, body.length())), table, body);
    }

    private ChunkUpload begin(List<ChunkRequest.Part> parts, SlotTable table, PendingChunk body) {
        return new ChunkUpload(parts, body, table, network, this::startSender, unresponsive, idleMillis);
    }

    /** Each try has a new name. */
    private static ChunkRequest.Part part(String writerId, int index, int slot, int length) {
        return new ChunkRequest.Part(new ChunkId(writerId, index, NONCES.nextLong(), slot), length);
    }

    private static List<ChunkRequest.Part> renamed(List<ChunkRequest.Part> parts, int slot) {
        return parts.stream()
                .map(tried -> part(tried.id().writerId(), tried.id().index(), slot, tried.length()))
                .toList();
    }

    private void startSender(Runnable sender) {
        senders.incrementAndGet();
        threads.execute(() -> {
            try {
                sender.run();
            } finally {
                senders.decrementAndGet();
            }
        });
    }

    /** Whether there are threads to spare for a chunk that still grows, which holds them until it is complete. */
    public boolean mayBeginEarly() {
        return senders.get() < MAX_EARLY_SENDERS;
    }

    /**
     * Ends the body and waits until the chunk is durable. If its slot cannot be written, another slot is used; the
     * returned reference contains the slot.
     */
    public ChunkRef finish(ChunkUpload begun, String writerId, int index, PendingChunk body) {
        long end = System.nanoTime() + timeout.toNanos();
        body.end();
        ChunkUpload upload = begun;
        while (true) {
            try {
                return trySlots(upload, body).reference();
            } catch (RondoException e) {
                if (!e.is(ErrorCode.STORE_UNREACHABLE) || System.nanoTime() - end > 0) {
                    throw e;
                }
                pause();
                SlotTable table = tables.refresh();
                if (table.nodes().stream().noneMatch(node -> node.weight() > 0)) {
                    throw e; // no node accepts chunks: this needs an administrator
                }
                upload = begin(writerId, index, begun.slot(), table, body);
            }
        }
    }

    /** Returns the try that has succeeded. */
    private ChunkUpload trySlots(ChunkUpload first, PendingChunk body) {
        ChunkUpload upload = first;
        Exception failure = null;
        Set<String> failed = new HashSet<>();
        int ownerChanges = 0;
        for (int attempt = 0; attempt < MAX_SLOTS; attempt++) {
            int slot = upload.id().slot();
            int required = required(upload.owners());
            Map<String, Exception> failures = upload.failures(required, answerTimeout);
            if (!upload.owners().isEmpty() && upload.owners().size() - failures.size() >= required) {
                if (!failures.isEmpty()) {
                    tables.refreshSoon(threads); // a restarted node may have another address
                }
                return upload;
            }
            if (failures.size() < upload.owners().size()) {
                upload.parts().forEach(part -> body.addStray(part.id()));
            }
            if (failures.values().stream().anyMatch(PendingChunk.IdleTimeout.class::isInstance)) {
                attempt--; // the writer was idle, not a node; happens once, as the body is complete now
            } else if (upload.owners().isEmpty()) {
                failure = new IOException("no storage node that accepts chunks has reported to the namespace leader");
                pause();
            } else {
                failure = failures.values().iterator().next();
                if (failures.values().stream().anyMatch(ChunkClient::isOwnerChange)
                        && ownerChanges++ < MAX_OWNER_CHANGES) {
                    attempt--; // the slot itself can be written
                } else {
                    failed.addAll(failures.keySet());
                    slot = nextUsableSlot(slot, tables.current(), failed);
                }
            }
            if (attempt + 1 < MAX_SLOTS) {
                upload = begin(renamed(upload.parts(), slot), tables.refresh(), body);
            }
        }
        if (failure instanceof RondoException known
                && (known.is(ErrorCode.NO_SPACE)
                        || known.is(ErrorCode.ACCESS_DENIED)
                        || known.is(ErrorCode.NOT_AUTHENTICATED))) {
            throw known;
        }
        throw new RondoException(
                ErrorKind.RETRYABLE,
                ErrorCode.STORE_UNREACHABLE,
                "A chunk could not be written to enough storage nodes: " + failure.getMessage(),
                failure);
    }

    private static boolean isOwnerChange(Exception failure) {
        return failure instanceof RondoException known && known.is(ErrorCode.LAYOUT_CHANGED);
    }

    private int required(List<NodeInfo> owners) {
        return Math.min(quorum, owners.size());
    }

    /** The next slot with enough owners that have not failed; the next slot at all if there is none. */
    private int nextUsableSlot(int slot, SlotTable table, Set<String> failed) {
        for (int i = 1; i < SlotTable.SLOTS; i++) {
            int candidate = (slot + i) % SlotTable.SLOTS;
            List<NodeInfo> owners = table.owners(candidate);
            long left =
                    owners.stream().filter(node -> !failed.contains(node.id())).count();
            if (left >= required(owners)) {
                return candidate;
            }
        }
        return (slot + 1) % SlotTable.SLOTS;
    }

    private static void pause() {
        LockSupport.parkNanos(200_000_000);
    }

    /** A reader for one file, which keeps replicas open between reads. The caller closes it. */
    public ChunkReader reader() {
        return new ChunkReader(tables, network, shortCircuit, unresponsive, answerTimeout);
    }

    /** Reads once; see {@link ChunkReader#read}. */
    public void read(ChunkRef chunk, long offset, byte[] target, int targetOffset, int length) {
        try (ChunkReader reader = reader()) {
            reader.read(chunk, offset, target, targetOffset, length);
        }
    }

    /** Reads a whole chunk, which must fit into memory. */
    public byte[] readAll(ChunkRef chunk) {
        byte[] bytes = new byte[Math.toIntExact(chunk.length())];
        read(chunk, 0, bytes, 0, bytes.length);
        return bytes;
    }

    /** The hosts of the owners of a chunk's slot. */
    public List<String> hosts(ChunkRef chunk) {
        return tables.current().owners(chunk.slot()).stream()
                .map(NodeInfo::host)
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
