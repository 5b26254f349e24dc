package io.rondo.minicluster;

import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The store of an engine whose tasks run in its own process. A job on other storages needs it only for its job file and
 * its tasks' manifests. Those stay in memory while they are small, so that such a job starts no storage node.
 */
final class EmbeddedStore implements FileStore {
    /** The memory for job files, and that for manifests. */
    static final int BYTES = 1 << 20;

    private final StoreOnDemand store;
    private final JobFilesInMemory jobFiles = new JobFilesInMemory(BYTES);
    private final EmbeddedTransactions transactions;

    EmbeddedStore(StoreOnDemand store) {
        this.store = store;
        this.transactions = new EmbeddedTransactions(store, BYTES);
    }

    /** The master looks for its history and for leftovers, which is no reason to start the store. */
    private boolean isKnownMissing(String path) {
        return (path + "/").startsWith(StorePath.ENGINE_DIRECTORY + "/") && !store.hasStarted();
    }

    private FileStore holderOf(String path) {
        if (isKnownMissing(path)) {
            throw StorePath.missing(path);
        }
        return store.get();
    }

    @Override
    public Optional<PathStatus> status(String path) {
        return isKnownMissing(path) ? Optional.empty() : store.get().status(path);
    }

    @Override
    public List<PathStatus> list(String path) {
        return holderOf(path).list(path);
    }

    @Override
    public List<ListedEntry> listWithChunks(String path) {
        return holderOf(path).listWithChunks(path);
    }

    @Override
    public boolean delete(String path, boolean recursive) {
        return jobFiles.remove(path) || (!isKnownMissing(path) && store.get().delete(path, recursive));
    }

    @Override
    public StoreOutput create(String path, boolean overwrite, int mode) {
        return path.startsWith(JobSubmission.FILES + "/")
                ? jobFiles.create(path, () -> store.get().create(path, overwrite, mode))
                : store.get().create(path, overwrite, mode);
    }

    @Override
    public OutputTransactions transactions() {
        return transactions;
    }

    @Override
    public byte[] readChunk(ChunkRef chunk) {
        return transactions.object(chunk.id()).orElseGet(() -> store.get().readChunk(chunk));
    }

    @Override
    public StoreInput open(String path) {
        return jobFiles.open(path).orElseGet(() -> holderOf(path).open(path));
    }

    @Override
    public StoreInput open(String path, long inode, long generation) {
        return store.get().open(path, inode, generation);
    }

    @Override
    public OpenedFile open(long inode, String inside) {
        return store.get().open(inode, inside);
    }

    @Override
    public StoreInput open(List<ChunkRef> chunks) {
        return store.get().open(chunks);
    }

    @Override
    public StoreInput open(String path, List<ChunkRef> chunks) {
        return store.get().open(path, chunks);
    }

    @Override
    public String user() {
        return store.get().user();
    }

    @Override
    public boolean mkdirs(String path, int mode) {
        return store.get().mkdirs(path, mode);
    }

    @Override
    public void rename(String from, String to) {
        store.get().rename(from, to);
    }

    @Override
    public void replace(String from, String to) {
        store.get().replace(from, to);
    }

    @Override
    public Space space() {
        return store.get().space();
    }

    @Override
    public void setAttributes(String path, AttributeChanges attributes) {
        store.get().setAttributes(path, attributes);
    }

    @Override
    public DirectoryAdmin directoryAdmin() {
        return store.get().directoryAdmin();
    }

    @Override
    public void concat(String target, List<String> sources) {
        store.get().concat(target, sources);
    }

    @Override
    public StoreOutput append(String path) {
        return store.get().append(path);
    }

    @Override
    public void truncate(String path, long length) {
        store.get().truncate(path, length);
    }

    @Override
    public boolean isBeingWritten(String path) {
        return store.get().isBeingWritten(path);
    }

    @Override
    public void endWriting(String path) {
        store.get().endWriting(path);
    }

    @Override
    public void checkAccess(String path, int permissions) {
        store.get().checkAccess(path, permissions);
    }

    @Override
    public boolean safeMode() {
        return store.get().safeMode();
    }

    @Override
    public void setSafeMode(boolean on) {
        store.get().setSafeMode(on);
    }

    @Override
    public Duration trashInterval() {
        return store.get().trashInterval();
    }

    @Override
    public List<ChunkLocation> locate(List<ChunkRef> chunks) {
        return store.get().locate(chunks);
    }

    @Override
    public List<ChunkLocation> locate(String path) {
        return store.get().locate(path);
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public FileStore forClient(Object client) {
        return store.get().forClient(client);
    }
}
