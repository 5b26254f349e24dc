package io.rondo.dfs.namespace;

import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.namespace.core.ExportedNamespace;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Rebuilds a namespace from a storage node's copy. As a stream, it gives the bytes of the copy's checkpoint. */
final class CopyReader extends InputStream {
    private static final Wire<NamespaceRecord> RECORD = Wire.of(NamespaceRecord.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final RpcClient node;
    private final Deque<CopySegment> fetched = new ArrayDeque<>();
    private long offset;
    private CopySegment segment;
    private InputStream part = InputStream.nullInputStream();

    private CopyReader(RpcClient node) {
        this.node = node;
    }

    /** Reads a node's copy as far as a mark that the node has named. */
    static ExportedNamespace read(RpcClient node, CopySegment.Mark end) throws IOException {
        CopyReader copy = new CopyReader(node);
        NamespaceCore core = new NamespaceCore(0, new NamespaceSettings(1, Long.MAX_VALUE));
        PagedSnapshot.restore(core, copy);
        do {
            copy.advance();
            copy.segment.records().forEach(record -> core.apply(RECORD.decode(record)));
            core.commit();
        } while (copy.segment.mark() == null || copy.segment.mark().position() < end.position());
        return new ExportedNamespace(core);
    }

    private void advance() throws IOException {
        if (fetched.isEmpty()) {
            PeerProtocol.CopyPage page = node.await(PeerProtocol.READ_COPY, new PeerProtocol.ReadCopy(offset), TIMEOUT);
            fetched.addAll(page.segments());
            offset = page.next();
        }
        CopySegment next = fetched.poll();
        if (next == null || (segment != null && next.copy() != segment.copy())) {
            throw new IOException("the copy was replaced or damaged while it was read");
        }
        segment = next;
        part = new ByteArrayInputStream(next.checkpoint());
    }

    private InputStream part() throws IOException {
        if (part.available() == 0) {
            advance();
        }
        return part;
    }

    @Override
    public int read() throws IOException {
        return part().read();
    }

    @Override
    public int read(byte[] target, int targetOffset, int length) throws IOException {
        return length == 0 ? 0 : part().read(target, targetOffset, length);
    }
}
