package io.rondo.dfs.client;

import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.SealedFile;
import java.io.IOException;
import java.util.List;

/**
 * A job's outputs in the store. All methods may be repeated. A transaction has its job's id; the namespace leader knows
 * it from {@link #reserve} to {@link #finish}.
 */
public interface OutputTransactions {
    /**
     * Reserves output directories for a job. Fails with {@code output-exists} if one exists and must not be
     * overwritten or added to, and with {@code output-reserved} if another job has reserved one. Nothing becomes visible.
     *
     * @param owner the user who will own the directories
     */
    void reserve(String transaction, String owner, List<Reservation> outputs);

    record Reservation(String path, boolean overwrite, Kept kept, OutputKind kind) {
        public Reservation(String path, boolean overwrite, Kept kept) {
            this(path, overwrite, kept, OutputKind.DIRECTORY);
        }

        public Reservation(String path, boolean overwrite) {
            this(path, overwrite, Kept.NONE);
        }
    }

    /** Writes a file of a task attempt. Its chunks belong to the transaction, and it is not visible. */
    UnpublishedFile write(String transaction, String name);

    /**
     * A file that is not visible. {@link #finish} makes it durable on the write quorum and returns its entry for a
     * manifest.
     */
    interface UnpublishedFile extends AutoCloseable {
        void write(byte[] bytes, int offset, int length) throws IOException;

        SealedFile finish() throws IOException;

        /** Abandons the file, unless it is finished. */
        @Override
        void close();
    }

    /**
     * The store's vote for one output: checks that all chunks of the files belong to this transaction and have the
     * files' lengths, and writes the directory's manifest. Throws to vote no.
     */
    void prepare(String transaction, String path, List<SealedFile> files);

    /**
     * Publishes all prepared outputs in one ZooKeeper transaction with the guard, which checks the jobmaster's epoch
     * and the write-once decision. Returns true if they are published, now or before; false if the guard refused, and
     * then nothing has changed.
     */
    boolean publish(String transaction, String owner, Guard guard);

    /**
     * Ends the transaction: removes the reservations and deletes all of its chunks that no published output refers to.
     */
    void finish(String transaction);

    /** Writes a small durable object that belongs to the transaction, such as a task's manifest. */
    ChunkRef writeObject(String transaction, byte[] bytes);
}
