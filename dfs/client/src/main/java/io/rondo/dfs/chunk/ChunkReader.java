package io.rondo.dfs.chunk;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.ChecksumMismatch;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.ChunkRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads chunks. Tries one replica after another until one gives the right bytes: replicas on this host first,
 * unresponsive nodes last. Replicas on this host stay open, so that further reads of a chunk need no request.
 * Thread-safe. {@link #close} closes these files; a later read opens them again.
 */
public final class ChunkReader implements AutoCloseable {
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);
    private static final Logger LOG = LoggerFactory.getLogger(ChunkReader.class);
    private static final int MAX_OPEN = 16;
    private static final int MAX_REPLY = 1_000;

    private final SlotTableCache tables;
    private final BulkNetwork network;
    private final ShortCircuitReads shortCircuit;
    private final UnresponsiveNodes unresponsive;
    private final Duration answerTimeout;
    private final Map<ChunkId, ShortCircuitReplica> open = new LinkedHashMap<>(MAX_OPEN, 0.75f, true);

    ChunkReader(
            SlotTableCache tables,
            BulkNetwork network,
            ShortCircuitReads shortCircuit,
            UnresponsiveNodes unresponsive,
            Duration answerTimeout) {
        this.tables = tables;
        this.network = network;
        this.shortCircuit = shortCircuit;
        this.unresponsive = unresponsive;
        this.answerTimeout = answerTimeout;
    }

    /**
     * Reads {@code length} bytes of a chunk from {@code offset}. Throws RETRYABLE {@code chunk-lost} if every replica
     * fails, or {@code bad-chunk-token} if the file must be opened again.
     */
    public void read(ChunkRef chunk, long offset, byte[] target, int targetOffset, int length) {
        if (readOpen(chunk, offset, target, targetOffset, length)) {
            return;
        }
        try {
            readAnyReplica(tables.current(), chunk, offset, target, targetOffset, length);
        } catch (RondoException e) {
            if (!e.is(ErrorCode.CHUNK_LOST)) {
                throw e;
            }
            readByBlocks(tables.refresh(), chunk, offset, target, targetOffset, length);
        }
    }

    /** Takes each block from any replica that has it intact, since all replicas may be damaged in different places. */
    private void readByBlocks(
            SlotTable table, ChunkRef chunk, long offset, byte[] target, int targetOffset, int length) {
        for (int done = 0; done < length; ) {
            int part = (int) Math.min(length - done, ChunkFile.BLOCK - (offset + done) % ChunkFile.BLOCK);
            readAnyReplica(table, chunk, offset + done, target, targetOffset + done, part);
            done += part;
        }
        if (hasWrongChecksum(chunk, target, targetOffset, length)) {
            throw lost(chunk, new IOException("its blocks make a chunk with a wrong checksum"));
        }
    }

    /** Only a whole chunk can be compared with the checksum that its file has in the namespace. */
    private static boolean hasWrongChecksum(ChunkRef chunk, byte[] bytes, int offset, int length) {
        return length == chunk.length() && Crc32c.of(bytes, offset, length) != chunk.crc();
    }

    private void readAnyReplica(
            SlotTable table, ChunkRef chunk, long offset, byte[] target, int targetOffset, int length) {
        IOException failure = null;
        RondoException badToken = null;
        for (NodeInfo node : candidates(table, chunk)) {
            try {
                read(chunk, node, offset, target, targetOffset, length);
                unresponsive.remove(node.id());
                return;
            } catch (SocketTimeoutException e) {
                unresponsive.add(node.id());
                failure = e;
            } catch (ChecksumMismatch e) {
                requestVerification(node, chunk);
                failure = e;
            } catch (IOException | RondoException e) {
                badToken = e instanceof RondoException known && known.is(ErrorCode.BAD_CHUNK_TOKEN) ? known : badToken;
                failure = e instanceof IOException io ? io : new IOException(e.getMessage(), e);
            }
        }
        throw badToken != null ? badToken : lost(chunk, failure);
    }

    private static RondoException lost(ChunkRef chunk, IOException failure) {
        return new RondoException(
                ErrorKind.RETRYABLE,
                ErrorCode.CHUNK_LOST,
                "No storage node has a readable replica of the chunk " + chunk.id()
                        + (failure == null ? "" : ": " + failure.getMessage()),
                failure);
    }

    private List<NodeInfo> candidates(SlotTable table, ChunkRef chunk) {
        List<NodeInfo> candidates = new ArrayList<>(table.owners(chunk.slot()));
        candidates.addAll(table.formerOwners(chunk.slot()));
        table.nodes().stream().filter(node -> !candidates.contains(node)).forEach(candidates::add);
        candidates.sort(Comparator.<NodeInfo, Boolean>comparing(node -> unresponsive.contains(node.id()))
                .thenComparing(node -> !shortCircuit.isHere(node)));
        return candidates;
    }

    private void read(ChunkRef chunk, NodeInfo node, long offset, byte[] target, int targetOffset, int length)
            throws IOException {
        if (shortCircuit.isHere(node)
                && openOnThisHost(chunk, node)
                && readOpen(chunk, offset, target, targetOffset, length)) {
            return;
        }
        ChunkRequest request = new ChunkRequest.Get(chunk.id(), offset, length);
        try (InputStream in = network.client(Address.parse(node.bulk())).read(REQUEST.encode(request), answerTimeout)) {
            if (in.readNBytes(target, targetOffset, length) < length || in.read() >= 0) {
                throw new IOException("the node " + node.id() + " sent a chunk of another length");
            }
        }
        if (hasWrongChecksum(chunk, target, targetOffset, length)) {
            throw new IOException("the node " + node.id() + " sent a chunk with a wrong checksum");
        }
    }

    /**
     * Makes a node verify its replica. A node sends blocks without reading them; if it finds the replica damaged, it
     * quarantines it and the replica is repaired.
     */
    private void requestVerification(NodeInfo node, ChunkRef chunk) {
        byte[] request = REQUEST.encode(new ChunkRequest.Verify(chunk.id()));
        try (InputStream in = network.client(Address.parse(node.bulk())).read(request, answerTimeout)) {
            in.readNBytes(MAX_REPLY);
            LOG.debug("the replica of {} on {} is undamaged", chunk.id(), node.id());
        } catch (IOException | RondoException e) {
            LOG.debug("the replica of {} on {} could not be verified: {}", chunk.id(), node.id(), e.toString());
        }
    }

    private boolean openOnThisHost(ChunkRef chunk, NodeInfo node) throws SocketTimeoutException {
        ShortCircuitReplica replica = shortCircuit.open(chunk.id(), node);
        if (replica == null) {
            return false;
        }
        synchronized (open) {
            ShortCircuitReplica other = open.put(chunk.id(), replica);
            if (other != null) {
                other.close();
            }
            if (open.size() > MAX_OPEN) {
                open.remove(open.keySet().iterator().next()).close();
            }
        }
        return true;
    }

    /** Returns false if no replica of the chunk is open, or if the open one is damaged; that one is closed. */
    private boolean readOpen(ChunkRef chunk, long offset, byte[] target, int targetOffset, int length) {
        ShortCircuitReplica replica;
        synchronized (open) {
            replica = open.get(chunk.id());
        }
        if (replica == null) {
            return false;
        }
        try {
            replica.read(offset, target, targetOffset, length);
            return true;
        } catch (IOException e) {
            shortCircuit.forget(replica, e);
            synchronized (open) {
                open.remove(chunk.id(), replica);
            }
            replica.close();
            return false;
        }
    }

    @Override
    public void close() {
        synchronized (open) {
            open.values().forEach(ShortCircuitReplica::close);
            open.clear();
        }
    }
}
