package io.rondo.minicluster;

import io.rondo.base.leader.Guard;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.SealedFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The transactions of an {@link EmbeddedStore}. One without an output in the store has only its tasks' manifests, and
 * stays in memory while they fit.
 */
final class EmbeddedTransactions implements OutputTransactions {
    private final StoreOnDemand store;
    private final Map<String, InMemory> inMemory = new HashMap<>();
    private long room;
    private long lastNonce;

    private record InMemory(String owner, Map<Long, byte[]> byNonce) {}

    /** @param room the bytes that the objects in memory may take together */
    EmbeddedTransactions(StoreOnDemand store, long room) {
        this.store = store;
        this.room = room;
    }

    @Override
    public void reserve(String transaction, String owner, List<Reservation> outputs) {
        if (outputs.isEmpty()) {
            synchronized (this) {
                inMemory.putIfAbsent(writerId(transaction), new InMemory(owner, new HashMap<>()));
            }
        } else {
            store.get().transactions().reserve(transaction, owner, outputs);
        }
    }

    private static String writerId(String transaction) {
        return "t" + transaction;
    }

    @Override
    public ChunkRef writeObject(String transaction, byte[] bytes) {
        InMemory known;
        synchronized (this) {
            known = inMemory.get(writerId(transaction));
            if (known != null && bytes.length <= room) {
                room -= bytes.length;
                known.byNonce().put(++lastNonce, bytes.clone());
                CRC32C crc = new CRC32C();
                crc.update(bytes);
                return new ChunkRef(
                        new ChunkId(writerId(transaction), 0, lastNonce, 0), bytes.length, (int) crc.getValue());
            }
        }
        if (known != null) { // the store removes the chunks of a transaction that it does not know
            store.get().transactions().reserve(transaction, known.owner(), List.of());
        }
        return store.get().transactions().writeObject(transaction, bytes);
    }

    /** Empty unless the object is in memory. */
    synchronized Optional<byte[]> object(ChunkId id) {
        InMemory known = inMemory.get(id.writerId());
        byte[] bytes = known == null ? null : known.byNonce().get(id.nonce());
        return bytes == null ? Optional.empty() : Optional.of(bytes.clone());
    }

    @Override
    public void finish(String transaction) {
        synchronized (this) {
            InMemory ended = inMemory.remove(writerId(transaction));
            if (ended != null) {
                for (byte[] bytes : ended.byNonce().values()) {
                    room += bytes.length;
                }
            }
        }
        if (store.hasStarted()) {
            store.get().transactions().finish(transaction);
        }
    }

    @Override
    public UnpublishedFile write(String transaction, String name) {
        return store.get().transactions().write(transaction, name);
    }

    @Override
    public void prepare(String transaction, String path, List<SealedFile> files) {
        store.get().transactions().prepare(transaction, path, files);
    }

    @Override
    public boolean publish(String transaction, String owner, Guard guard) {
        return store.get().transactions().publish(transaction, owner, guard);
    }
}
