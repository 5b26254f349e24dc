package io.rondo.dfs.namespace;

import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.time.Backoff;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.namespace.core.JournalFeed;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the storage nodes their copies of the namespace while this process leads. After each report of a node, the node
 * gets the records that have become durable since its last report. No writer waits for that.
 *
 * <p>A node gets a new checkpoint in each term, after a failure, and when its records outweigh its checkpoint or are a
 * day old. Nodes take turns at the last two kinds, so that the other copies stay current meanwhile.
 */
final class CopyShipper {
    private static final Logger LOG = LoggerFactory.getLogger(CopyShipper.class);
    private static final Wire<NamespaceRecord> RECORD = Wire.of(NamespaceRecord.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Backoff PAUSES = Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(5));
    private static final long MAX_AGE_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final int MAX_THREADS = 8;

    /** The bytes of records that may follow even a small checkpoint. */
    static final long MIN_RECORD_BYTES = 4 << 20;

    /** About what a stored segment takes beside its content. */
    private static final int SEGMENT_OVERHEAD = 100;

    private final RpcNetwork rpc;
    private final Function<NamespaceCommand.Follow, JournalFeed.Update> leader;
    private final Executor threads;
    private final Map<String, Follower> followers = new ConcurrentHashMap<>();
    private final Semaphore turn = new Semaphore(1);

    /** @param leader asks the core, and waits until its reply is durable */
    CopyShipper(RpcNetwork rpc, Function<NamespaceCommand.Follow, JournalFeed.Update> leader) {
        this(rpc, leader, new DaemonThreads("namespace-copies").atMost(MAX_THREADS));
    }

    CopyShipper(RpcNetwork rpc, Function<NamespaceCommand.Follow, JournalFeed.Update> leader, Executor threads) {
        this.rpc = rpc;
        this.leader = leader;
        this.threads = threads;
    }

    /** Brings a node's copy up to date, unless that is under way. Does not block. */
    void ship(NodeInfo node) {
        long now = System.nanoTime();
        if (!followers.containsKey(node.id())) {
            followers.values().removeIf(gone -> now - gone.dueNanos > MAX_AGE_NANOS);
        }
        Follower follower = followers.computeIfAbsent(node.id(), id -> new Follower(now));
        if (now - follower.dueNanos >= 0 && follower.busy.compareAndSet(false, true)) {
            threads.execute(() -> follower.update(node));
        }
    }

    /** What one node has been sent. As a stream, it takes the bytes of a checkpoint. */
    private final class Follower extends OutputStream {
        private final AtomicBoolean busy = new AtomicBoolean();
        private volatile long dueNanos;
        private RpcClient client;
        private boolean inStep;
        private int failures;
        private long copy;
        private long nextIndex;
        private long checkpointNanos;
        private long checkpointBytes;
        private long recordBytes;

        Follower(long now) {
            dueNanos = now;
        }

        void update(NodeInfo node) {
            boolean continues = inStep;
            inStep = false;
            boolean renews = continues && needsRenewal() && turn.tryAcquire();
            try {
                client = rpc.client(Address.parse(node.rpc()));
                JournalFeed.Update update = leader.apply(new NamespaceCommand.Follow(node.id(), renews || !continues));
                if (update.checkpoint().isPresent()) {
                    sendCheckpoint(update.checkpoint().get());
                }
                sendRecords(update.records(), update.mark());
                inStep = true;
                failures = 0;
            } catch (IOException | RuntimeException e) {
                if (++failures == 3) { // one failure is usual after a restart or an election
                    LOG.warn(
                            "The storage node {} cannot be given its copy of the namespace: {}",
                            node.id(),
                            e.toString());
                }
            } finally {
                if (renews) {
                    turn.release();
                }
                dueNanos = System.nanoTime() + PAUSES.nanos(failures - 1);
                busy.set(false);
            }
        }

        private boolean needsRenewal() {
            return recordBytes > Math.max(MIN_RECORD_BYTES, checkpointBytes)
                    || System.nanoTime() - checkpointNanos > MAX_AGE_NANOS;
        }

        private void sendCheckpoint(SnapshotContent checkpoint) throws IOException {
            copy = ThreadLocalRandom.current().nextLong();
            nextIndex = 0;
            checkpointNanos = System.nanoTime();
            checkpointBytes = 0;
            recordBytes = 0;
            OutputStream out = new BufferedOutputStream(this, CopySegment.FULL_BYTES);
            checkpoint.writeTo(out);
            out.flush();
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            int end = offset + length;
            for (int at = offset; at < end; at += CopySegment.FULL_BYTES) {
                send(Arrays.copyOfRange(bytes, at, Math.min(end, at + CopySegment.FULL_BYTES)), List.of(), null);
            }
            checkpointBytes += length;
        }

        private void sendRecords(List<NamespaceRecord> records, CopySegment.Mark mark) {
            List<byte[]> segment = new ArrayList<>();
            long segmentStart = recordBytes;
            for (NamespaceRecord record : records) {
                if (recordBytes - segmentStart >= CopySegment.FULL_BYTES) {
                    send(new byte[0], segment, null);
                    segment = new ArrayList<>();
                    segmentStart = recordBytes;
                }
                byte[] encoded = RECORD.encode(record);
                segment.add(encoded);
                recordBytes += encoded.length + Integer.BYTES;
            }
            send(new byte[0], segment, mark);
            recordBytes += SEGMENT_OVERHEAD;
        }

        private void send(byte[] checkpoint, List<byte[]> records, CopySegment.Mark mark) {
            client.await(
                    PeerProtocol.APPEND_COPY, new CopySegment(copy, nextIndex++, checkpoint, records, mark), TIMEOUT);
        }
    }
}
