package io.rondo.dfs.client;

import io.rondo.api.Internal;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.client.FileStore.ListedEntry;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the same to up to {@link #MAX} paths, in as many calls as one path would take. The results are in the order of the
 * paths. They tell no reasons: the caller repeats what has not succeeded with the methods of {@link FileStore}, which do.
 * Only RETRYABLE failures of the namespace are thrown. Thread-safe.
 */
@Internal
public final class Batches {
    public static final int MAX = NamespaceProtocol.MAX_CALLS;

    private static final Logger LOG = LoggerFactory.getLogger(Batches.class);
    private static final int MAX_LENGTH = 1 << 20;

    private final NamespaceClient namespace;
    private final ChunkClient chunks;
    private final StoreSettings settings;
    private final String user;

    Batches(NamespaceClient namespace, ChunkClient chunks, StoreSettings settings, String user) {
        this.namespace = namespace;
        this.chunks = chunks;
        this.settings = settings;
        this.user = user;
    }

    /** Like {@link FileStore#listWithChunks}, where a listing is small and its directory is not sealed. */
    public List<Optional<List<ListedEntry>>> list(List<String> paths) {
        return namespace
                .tryAll(paths.stream()
                        .map(path -> new NamespaceRequest.ListDirectory(path, "", true))
                        .toList())
                .stream()
                .map(reply -> reply.flatMap(Batches::wholeListing))
                .toList();
    }

    private static Optional<List<ListedEntry>> wholeListing(NamespaceReply reply) {
        if (!(reply instanceof NamespaceReply.Listing listing) || listing.more()) {
            return Optional.empty();
        }
        List<ListedEntry> entries = new ArrayList<>();
        for (NamespaceReply.File file : listing.entries()) {
            long bytes = 0;
            for (ChunkRef chunk : file.chunks()) {
                bytes += chunk.length();
            }
            if (bytes > 0 && bytes < file.status().length()) {
                return Optional.empty();
            }
            entries.add(new ListedEntry(file.status(), file.chunks()));
        }
        return Optional.of(entries);
    }

    /** Whether it is known that nothing is at each path. */
    public List<Boolean> areFree(List<String> paths) {
        return namespace.callAll(paths.stream().map(NamespaceRequest.Stat::new).toList()).stream()
                .map(reply -> reply.orElse(null) instanceof NamespaceReply.Status found
                        && found.status().isEmpty())
                .toList();
    }

    /** Like {@link FileStore#mkdirs(String, int)}. */
    public List<Optional<Boolean>> mkdirs(List<String> paths, int mode) {
        return change(paths, (id, path) -> new NamespaceRequest.MakeDirectories(path, user, mode, id)).stream()
                .map(reply -> reply.map(done -> ((NamespaceReply.Done) done).changed()))
                .toList();
    }

    /** The most bytes of a {@link SmallFile}. */
    public long maxLength() {
        return Math.min(MAX_LENGTH, settings.chunkSize());
    }

    /** A file that is written at the path {@code unfinished}, and renamed when it is complete and durable. */
    public static final class SmallFile {
        private final String path;
        private final String unfinished;
        private final byte[] bytes;

        /** Null until it is created. */
        private PathStatus created;

        /** Null until the bytes are stored. */
        private List<ChunkRef> stored;

        private boolean written;

        public SmallFile(String path, String unfinished, byte[] bytes) {
            this.path = path;
            this.unfinished = unfinished;
            this.bytes = bytes;
        }

        /** Whether {@link Batches#write} is known to have succeeded. */
        public boolean isWritten() {
            return written;
        }

        private String writerId() {
            return "i" + created.inode();
        }
    }

    /** Writes files with three calls of the namespace leader, and one transfer to each replica. */
    public void write(List<SmallFile> files, boolean overwrite, int mode) {
        List<Optional<NamespaceReply>> replies = change(
                files,
                (id, file) -> new NamespaceRequest.Create(
                        id, file.unfinished, true, user, settings.replication(), settings.chunkSize(), mode));
        for (int i = 0; i < files.size(); i++) {
            if (replies.get(i).orElse(null) instanceof NamespaceReply.File made) {
                files.get(i).created = made.status();
            }
        }
        List<SmallFile> created =
                files.stream().filter(file -> file.created != null).toList();
        List<ChunkId> unused = new ArrayList<>();
        store(created, unused);
        List<SmallFile> complete = succeeding(
                created.stream().filter(file -> file.stored != null).toList(),
                (id, file) -> new NamespaceRequest.AddChunks(
                        id, file.created.inode(), file.created.generation(), 0, file.stored, true));
        succeeding(
                        complete,
                        (id, file) -> overwrite
                                ? new NamespaceRequest.Replace(id, file.unfinished, file.path)
                                : new NamespaceRequest.Rename(id, file.unfinished, file.path))
                .forEach(file -> file.written = true);
        cleanUp(created, unused);
    }

    private void store(List<SmallFile> files, List<ChunkId> strays) {
        List<SmallFile> filled = new ArrayList<>();
        for (SmallFile file : files) {
            if (file.bytes.length == 0) {
                file.stored = List.of();
            } else {
                filled.add(file);
            }
        }
        int atOnce = namespace.needsTokens() ? 1 : filled.size(); // a token is for one file
        try {
            for (int from = 0; from < filled.size(); from += atOnce) {
                List<SmallFile> some = filled.subList(from, from + atOnce);
                List<ChunkRef> stored = chunks.tryWrite(
                        some.stream()
                                .map(file -> new ChunkClient.Small(file.writerId(), file.bytes))
                                .toList(),
                        strays);
                for (int i = 0; i < some.size(); i++) {
                    some.get(i).stored = List.of(stored.get(i));
                }
            }
        } catch (RondoException e) {
            LOG.debug("the chunks of small files were not stored together", e);
        }
    }

    /** Removes the unfinished files, and frees the chunks that no file has. Otherwise they would be orphans for a day or two. */
    private void cleanUp(List<SmallFile> created, List<ChunkId> unused) {
        List<SmallFile> failed = created.stream().filter(file -> !file.written).toList();
        change(failed, (id, file) -> new NamespaceRequest.Delete(id, file.unfinished, false));
        failed.stream()
                .filter(file -> file.stored != null)
                .forEach(file -> file.stored.forEach(chunk -> unused.add(chunk.id())));
        if (unused.isEmpty()) {
            return;
        }
        List<NamespaceRequest> discards = new ArrayList<>();
        for (SmallFile file : created) {
            String writerId = file.writerId();
            List<ChunkId> own = unused.stream()
                    .filter(chunk -> chunk.writerId().equals(writerId))
                    .toList();
            if (!own.isEmpty()) {
                discards.add(new NamespaceRequest.DiscardChunks(file.created.inode(), file.created.generation(), own));
            }
        }
        namespace.tryAll(discards);
    }

    /** Returns the files whose request has succeeded. */
    private List<SmallFile> succeeding(List<SmallFile> files, BiFunction<String, SmallFile, NamespaceRequest> request) {
        List<Optional<NamespaceReply>> replies = change(files, request);
        List<SmallFile> succeeded = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            if (replies.get(i).isPresent()) {
                succeeded.add(files.get(i));
            }
        }
        return succeeded;
    }

    /** @param request gets the request's id */
    private <T> List<Optional<NamespaceReply>> change(
            List<T> subjects, BiFunction<String, T, NamespaceRequest> request) {
        String batch = UUID.randomUUID() + "-";
        List<NamespaceRequest> requests = new ArrayList<>();
        for (T subject : subjects) {
            requests.add(request.apply(batch + requests.size(), subject));
        }
        return namespace.callAll(requests);
    }
}
