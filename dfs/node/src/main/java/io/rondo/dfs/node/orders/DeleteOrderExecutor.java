package io.rondo.dfs.node.orders;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.ManifestRef;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the namespace leader's delete orders. A node that has missed orders that are no longer kept asks for the
 * live chunks of all its writer ids instead. Used by one thread, except {@link #sweep}.
 */
public final class DeleteOrderExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(DeleteOrderExecutor.class);
    /**
     * Chunks in a request. Their names and those in the reply fit into messages, but there are many, since the
     * namespace leader searches all files for each request.
     */
    private static final int PAGE_SIZE = 10_000;

    private final OrderCheckpoint checkpoint;
    private final ChunkStore store;
    private final NamespaceClient namespace;
    private final ChunkClient chunks;
    private final EndedTransactions ended;
    private final AtomicLong deletions = new AtomicLong();

    /** @param ended gets the transactions that are over */
    public DeleteOrderExecutor(
            OrderCheckpoint checkpoint,
            ChunkStore store,
            EndedTransactions ended,
            NamespaceClient namespace,
            ChunkClient chunks) {
        this.checkpoint = checkpoint;
        this.store = store;
        this.ended = ended;
        this.namespace = namespace;
        this.chunks = chunks;
    }

    /**
     * Counts the beginnings and ends of deletions, so it is odd while one is running. It guards repair against copying
     * back a chunk that another node has yet to delete: a copy begins only at an even number, and its chunk becomes
     * visible only if the number is the same.
     */
    public long deletions() {
        return deletions.get();
    }

    /** Deletes chunks and records it. */
    private interface Deletion {
        void run() throws IOException;
    }

    private void delete(Deletion work) throws IOException {
        deletions.incrementAndGet();
        try {
            work.run();
        } finally {
            deletions.incrementAndGet();
        }
    }

    /** Executes orders, unless a later namespace leader was obeyed before. */
    public void execute(NamespaceReply.Orders orders) throws IOException {
        if (!checkpoint.join("", orders.cluster())) {
            return;
        }
        boolean behind = checkpoint.deletedThrough() < orders.lastPurged();
        if (!behind && orders.orders().isEmpty()) {
            return;
        }
        store.releaseReserveToDelete();
        if (!checkpoint.promise(orders.epoch())) {
            return;
        }
        if (behind) {
            delete(() -> {
                reconcile();
                store.forceDeletions();
                checkpoint.executed(orders.lastPurged());
            });
            return; // the later orders come with the next reply
        }
        delete(() -> deleteAll(orders));
    }

    private void deleteAll(NamespaceReply.Orders orders) throws IOException {
        Map<String, List<ManifestRef>> over = new TreeMap<>();
        long last = checkpoint.deletedThrough();
        for (NamespaceReply.DeleteOrder deleteOrder : orders.orders()) {
            delete(deleteOrder.chunks());
            if (!deleteOrder.manifest().isEmpty()) {
                delete(chunksOfFiles(deleteOrder.manifest()).orElse(List.of()));
            }
            if (!deleteOrder.transactionOver().isEmpty()) {
                over.put("t" + deleteOrder.transactionOver(), deleteOrder.manifestsToKeep());
            }
            last = deleteOrder.number();
        }
        if (!over.isEmpty()) {
            deleteLeftovers(over);
        }
        store.forceDeletions(); // a chunk that came back after a loss of power would never be deleted again
        checkpoint.executed(last);
    }

    /**
     * Deletes the chunks of transactions that are over. Lists the names of all chunks, but only once.
     *
     * @param over by writer id, the manifests of what was published
     */
    private void deleteLeftovers(Map<String, List<ManifestRef>> over) throws IOException {
        store.exclusively(() -> over.keySet().forEach(ended::add)); // so that no chunk is stored after the list is made
        byWriterId(wholeAndDamaged(over::containsKey))
                .forEach((writerId, chunks) -> store.delete(withoutLive(chunks, List.of(), over.get(writerId))));
    }

    private List<ChunkId> wholeAndDamaged(Predicate<String> writerId) throws IOException {
        List<ChunkId> found = new ArrayList<>(store.list(writerId));
        store.quarantined().stream()
                .filter(chunk -> writerId.test(chunk.writerId()))
                .forEach(found::add);
        return found;
    }

    private static SortedMap<String, List<ChunkId>> byWriterId(List<ChunkId> chunks) {
        return chunks.stream().collect(Collectors.groupingBy(ChunkId::writerId, TreeMap::new, Collectors.toList()));
    }

    /** Skips names that no chunk can have, so that the orders after them are carried out. */
    private void delete(List<ChunkId> ordered) {
        List<ChunkId> valid = ordered.stream().filter(ChunkId::isValid).toList();
        if (valid.size() < ordered.size()) {
            LOG.warn("skips {} invalid names in an order to delete chunks", ordered.size() - valid.size());
        }
        store.delete(valid);
    }

    /**
     * Deletes orphans that this node has had for at least {@code minAge}: their writers died before they recorded them.
     * Fences writers that have given no sign for that time. Lists the chunks before it asks the namespace leader, so
     * that newer chunks are not among them. Returns the number of orphans.
     *
     * <p>The deletion is an order of the namespace leader, for this node too: a chunk that only one node deleted would
     * be repaired from the others. So this method changes nothing here and may run beside {@link #execute}.
     */
    public long sweep(Duration minAge) throws IOException {
        FileTime before = FileTime.from(Instant.now().minus(minAge));
        List<ChunkId> old = new ArrayList<>(store.quarantined()); // a damaged orphan need not wait
        for (int directory = 0; directory < store.directories(); directory++) {
            for (ChunkId chunk : store.inDirectory(directory)) {
                if (storedAt(chunk).compareTo(before) <= 0) {
                    old.add(chunk);
                }
            }
        }
        long orphans = 0;
        for (List<ChunkId> page : pages(old)) {
            List<ChunkId> dead = dead(page, writerIds -> (NamespaceReply.LiveChunks)
                    namespace.call(new NamespaceRequest.FenceIdleWriters(writerIds, minAge.toMillis(), page)));
            if (!dead.isEmpty()) {
                namespace.call(new NamespaceRequest.DeleteOrphans(dead));
            }
            orphans += dead.size();
        }
        return orphans;
    }

    /** Cuts chunks into pages that fit into a message. Chunks of the same writer id follow each other. */
    private static List<List<ChunkId>> pages(List<ChunkId> chunks) {
        List<ChunkId> sorted = new ArrayList<>(chunks);
        sorted.sort(Comparator.comparing(ChunkId::writerId));
        List<List<ChunkId>> pages = new ArrayList<>();
        for (int from = 0; from < sorted.size(); from += PAGE_SIZE) {
            pages.add(sorted.subList(from, Math.min(sorted.size(), from + PAGE_SIZE)));
        }
        return pages;
    }

    /** Asks the namespace leader which chunks of writer ids are live. */
    private interface LiveChunkQuery {
        NamespaceReply.LiveChunks ask(List<String> writerIds) throws IOException;
    }

    /** The chunks of a page that are not live. */
    private List<ChunkId> dead(List<ChunkId> page, LiveChunkQuery query) throws IOException {
        SortedMap<String, List<ChunkId>> chunksOf = byWriterId(page);
        List<String> writerIds = List.copyOf(chunksOf.keySet());
        NamespaceReply.LiveChunks reply = query.ask(writerIds);
        List<ChunkId> dead = new ArrayList<>();
        for (int i = 0; i < writerIds.size(); i++) {
            NamespaceReply.LiveChunksOfWriter live = reply.writerIds().get(i);
            if (!live.all()) {
                dead.addAll(withoutLive(chunksOf.get(writerIds.get(i)), live.chunks(), live.manifests()));
            }
        }
        return dead;
    }

    /** When the chunk was stored; the latest possible time if it is gone. */
    private FileTime storedAt(ChunkId chunk) {
        try {
            return Files.getLastModifiedTime(store.pathOf(chunk));
        } catch (IOException | RondoException e) {
            return FileTime.fromMillis(Long.MAX_VALUE);
        }
    }

    private void reconcile() throws IOException {
        List<ChunkId> all = wholeAndDamaged(writerId -> true);
        LOG.info("has missed delete orders: asks which of {} chunks are live", all.size());
        for (List<ChunkId> page : pages(all)) {
            store.delete(dead(page, writerIds -> findLiveChunks(writerIds, page)));
        }
    }

    private NamespaceReply.LiveChunks findLiveChunks(List<String> writerIds, List<ChunkId> page) throws IOException {
        NamespaceReply.LiveChunks reply =
                (NamespaceReply.LiveChunks) namespace.call(new NamespaceRequest.FindLiveChunks(writerIds, page));
        if (!checkpoint.promise(reply.epoch())) {
            throw new IOException("an earlier namespace leader answered");
        }
        return reply;
    }

    /** The chunks without the live ones: {@code named}, the manifests, and the chunks of the manifests' files. */
    private List<ChunkId> withoutLive(List<ChunkId> chunks, List<ChunkId> named, List<ManifestRef> manifests) {
        Set<ChunkId> excluded = new HashSet<>(named);
        for (ManifestRef manifest : manifests) {
            Optional<List<ChunkId>> files = chunksOfFiles(manifest.chunks());
            if (files.isEmpty()) {
                return List.of(); // without the manifest it is unknown which chunks are live
            }
            excluded.addAll(files.get());
            manifest.chunks().forEach(chunk -> excluded.add(chunk.id()));
        }
        List<ChunkId> dead = new ArrayList<>(chunks);
        dead.removeIf(excluded::contains);
        return dead;
    }

    /** The chunks of the files in a manifest; empty if the manifest is lost. */
    private Optional<List<ChunkId>> chunksOfFiles(List<ChunkRef> manifest) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (ChunkRef chunk : manifest) {
            try {
                bytes.writeBytes(chunks.readAll(chunk));
            } catch (RondoException e) {
                if (e.is(ErrorCode.CHUNK_LOST)) {
                    LOG.warn(
                            "The manifest in {} is lost, so the chunks that it lists are not deleted. {}",
                            chunk.id(),
                            e.getMessage());
                    return Optional.empty();
                }
                throw e;
            }
        }
        List<ChunkId> ids = new ArrayList<>();
        Manifest.WIRE
                .decode(bytes.toByteArray())
                .files()
                .forEach(file -> file.chunks().forEach(chunk -> ids.add(chunk.id())));
        return Optional.of(ids);
    }
}
