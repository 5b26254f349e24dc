package io.rondo.dfs.client;

import io.rondo.api.Internal;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Principal;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.ChunkSnapshotStore;
import io.rondo.dfs.chunk.SlotTableCache;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Implements {@link FileStore} with RPC to the namespace leader and bulk transfer to storage nodes. */
public final class RondoFileStore implements FileStore {
    private static final int MAX_LISTINGS = 20;

    private final NamespaceClient namespace;
    private final ChunkClient chunks;
    private final ManifestReader manifests;
    private final StoreSettings settings;
    private final OutputTransactions transactions;
    private final DirectoryAdmin directories;
    private final OpenFiles openFiles;
    private final ClientStreams streams;
    private final String user;

    /** False for a store of {@link #forClient}. */
    private final boolean ownsConnection;

    private RondoFileStore(NamespaceClient namespace, ChunkClient chunks, StoreSettings settings, UserIdentity user) {
        this.user = user.user();
        this.namespace = namespace;
        this.chunks = chunks;
        this.manifests = new ManifestReader(chunks::readAll);
        this.settings = settings;
        this.openFiles = new OpenFiles(namespace::call, OpenFiles.PERIOD);
        this.directories = new RemoteDirectoryAdmin(namespace, manifests);
        this.transactions = new RemoteTransactions(namespace, chunks, settings.chunkSize());
        this.streams = new ClientStreams();
        this.ownsConnection = true;
    }

    private RondoFileStore(RondoFileStore connection, Object client) {
        this.user = connection.user;
        this.namespace = connection.namespace;
        this.chunks = connection.chunks;
        this.manifests = connection.manifests;
        this.settings = connection.settings;
        this.openFiles = connection.openFiles;
        this.directories = connection.directories;
        this.transactions = connection.transactions;
        this.streams = connection.streams.of(client);
        this.ownsConnection = false;
    }

    @Override
    public FileStore forClient(Object client) {
        return new RondoFileStore(this, client);
    }

    @Override
    public Batches batches() {
        return new Batches(namespace, chunks, settings, user);
    }

    @Override
    public boolean isAt(String address) {
        return namespace.isOfCluster(Address.parse(address));
    }

    /** @param seeds any jobmasters or storage nodes of the cluster; nothing is called before it is needed */
    public static RondoFileStore connect(
            List<Address> seeds, RpcNetwork rpc, BulkNetwork bulk, StoreSettings settings) {
        return connect(seeds, rpc, bulk, settings, UserIdentity.ofProcess());
    }

    /** Connects for a given user. */
    public static RondoFileStore connect(
            List<Address> seeds, RpcNetwork rpc, BulkNetwork bulk, StoreSettings settings, UserIdentity user) {
        return connect(NamespaceClient.always(seeds), rpc, bulk, settings, user);
    }

    /**
     * Connects for a process that may outlive its first seeds: they are read again whenever no namespace leader is
     * known.
     */
    public static RondoFileStore connect(
            Supplier<List<Address>> seeds,
            RpcNetwork rpc,
            BulkNetwork bulk,
            StoreSettings settings,
            UserIdentity user) {
        Optional<Principal> person = rpc.principal().filter(own -> own.role().isClientOrTask());
        UserIdentity proven =
                person.map(own -> new UserIdentity(own.name(), List.of())).orElse(user);
        NamespaceClient namespace = new NamespaceClient(seeds, rpc, settings.timeout(), proven);

        return new RondoFileStore(
                namespace,
                new ChunkClient(
                        tables(namespace),
                        namespace.needsTokens() ? new TokenBulkNetwork(bulk, namespace) : bulk,
                        settings.writeQuorum(),
                        settings.timeout()),
                settings,
                proven);
    }

    @Override
    public String user() {
        return user;
    }

    /** A client for chunks that gets its slot tables from the namespace leader. */
    public static ChunkClient chunks(NamespaceClient namespace, BulkNetwork bulk, int quorum) {
        return new ChunkClient(tables(namespace), bulk, quorum);
    }

    /** A cache of the namespace leader's slot tables. */
    public static SlotTableCache tables(NamespaceClient namespace) {
        return new SlotTableCache(known -> table(namespace, known));
    }

    /** Deletes chunks of a leader's snapshot, by an order of the namespace leader. */
    public static Consumer<List<ChunkId>> snapshotDeleter(NamespaceClient namespace) {
        return chunks -> namespace.call(new NamespaceRequest.DiscardSnapshot(chunks));
    }

    private static SlotTable table(NamespaceClient namespace, long known) {
        NamespaceReply.Table table = (NamespaceReply.Table) namespace.call(new NamespaceRequest.GetTable(known));
        return table.table().orElse(null);
    }

    /** The snapshots of this cluster's leaders. */
    public ChunkSnapshotStore snapshots() {
        return new ChunkSnapshotStore(chunks, snapshotDeleter(namespace));
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    @Override
    public Optional<PathStatus> status(String path) {
        NamespaceReply reply = namespace.call(new NamespaceRequest.Stat(path));
        if (reply instanceof NamespaceReply.Sealed sealed) {
            return entries(sealed).find(sealed.inside()).map(ListedEntry::status);
        }
        return ((NamespaceReply.Status) reply).status();
    }

    @Override
    public List<PathStatus> list(String path) {
        return list(path, false).stream().map(ListedEntry::status).toList();
    }

    @Override
    public List<ListedEntry> listWithChunks(String path) {
        return list(path, true);
    }

    /** Lists a directory as it was at one moment: starts again if the leader has forgotten that moment. */
    private List<ListedEntry> list(String path, boolean chunks) {
        for (int attempt = 0; attempt < MAX_LISTINGS; attempt++) {
            Optional<List<ListedEntry>> whole = tryList(path, chunks);
            if (whole.isPresent()) {
                return whole.get();
            }
        }
        throw RondoException.retryable(
                "listing-changed",
                path + " was replaced, or the namespace leader changed, " + MAX_LISTINGS
                        + " times while it was being listed. List it again.");
    }

    /** Returns empty if two replies come from different states of the directory. */
    private Optional<List<ListedEntry>> tryList(String path, boolean chunks) {
        List<ListedEntry> found = new ArrayList<>();
        String after = "";
        String version = "";
        while (true) {
            NamespaceReply reply = namespace.call(new NamespaceRequest.ListDirectory(path, after, chunks, version));
            if (reply instanceof NamespaceReply.Sealed sealed) {
                return Optional.of(entries(sealed).list(path));
            }
            NamespaceReply.Listing listing = (NamespaceReply.Listing) reply;
            if (!found.isEmpty() && !listing.version().equals(version)) {
                return Optional.empty();
            }
            version = listing.version();
            for (NamespaceReply.File entry : listing.entries()) {
                // A file that may not be read is listed without its chunks.
                boolean readable = !entry.chunks().isEmpty() || entry.status().length() == 0;
                found.add(new ListedEntry(
                        entry.status(), chunks && readable ? whole(entry).chunks() : List.of()));
            }
            if (!listing.more()) {
                return Optional.of(found);
            }
            String last = found.get(found.size() - 1).status().path();
            after = last.substring(last.lastIndexOf('/') + 1);
        }
    }

    private SealedEntries entries(NamespaceReply.Sealed sealed) {
        return new SealedEntries(sealed, manifests.read(sealed.manifest()));
    }

    @Override
    public boolean mkdirs(String path, int mode) {
        return done(new NamespaceRequest.MakeDirectories(path, user, mode, newRequestId()));
    }

    @Override
    public void rename(String from, String to) {
        namespace.call(new NamespaceRequest.Rename(newRequestId(), from, to));
        streams.renamed(from, to);
    }

    @Override
    public void replace(String from, String to) {
        callRemoving(to, new NamespaceRequest.Replace(newRequestId(), from, to), ClientOutput::noteReplaced);
        streams.renamed(from, to);
    }

    /** Makes a request that removes what is at a path. It then tells the client's own streams there. */
    private NamespaceReply callRemoving(String path, NamespaceRequest request, Consumer<ClientOutput> telling) {
        List<ClientOutput> own =
                streams.at(path).stream().filter(this::isInPlace).toList();
        NamespaceReply reply = namespace.call(request);
        own.forEach(telling);
        return reply;
    }

    /** Another client may have moved or replaced the file. */
    private boolean isInPlace(ClientOutput output) {
        try {
            return status(output.path)
                    .filter(file -> file.inode() == output.inode())
                    .isPresent();
        } catch (RondoException e) {
            return rethrowUnlessRefusal(e, false);
        }
    }

    private static <T> T rethrowUnlessRefusal(RondoException failure, T ifRefused) {
        if (failure.kind() != ErrorKind.USER) {
            throw failure;
        }
        return ifRefused;
    }

    @Override
    public boolean delete(String path, boolean recursive) {
        NamespaceReply reply =
                callRemoving(path, new NamespaceRequest.Delete(newRequestId(), path, recursive), ClientOutput::discard);
        return ((NamespaceReply.Done) reply).changed();
    }

    @Override
    public Duration trashInterval() {
        return Duration.ofMillis(
                ((NamespaceReply.TrashInterval) namespace.call(new NamespaceRequest.GetTrashInterval())).millis());
    }

    @Internal
    @Override
    public String clusterId() {
        NamespaceReply.Table reply =
                (NamespaceReply.Table) namespace.call(new NamespaceRequest.GetTable(Long.MAX_VALUE));
        return Objects.requireNonNullElse(reply.cluster(), "");
    }

    @Override
    public Space space() {
        NamespaceReply.Ring ring = (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
        return new Space(ring.storedBytes(), ring.freeBytes());
    }

    @Override
    public void setAttributes(String path, AttributeChanges to) {
        setAttributes(path, to, true);
    }

    @Override
    public void setAttributesOfTop(String path, AttributeChanges to) {
        setAttributes(path, to, false);
    }

    private void setAttributes(String path, AttributeChanges to, boolean sparesContents) {
        namespace.call(new NamespaceRequest.SetAttributes(
                path, to.mode(), to.owner(), to.group(), to.modified(), to.accessed(), newRequestId(), sparesContents));
    }

    @Override
    public DirectoryAdmin directoryAdmin() {
        return directories;
    }

    @Override
    public void concat(String target, List<String> sources) {
        namespace.call(new NamespaceRequest.Concat(newRequestId(), target, sources));
    }

    @Override
    public StoreOutput create(String path, boolean overwrite, int mode) {
        NamespaceReply.File file = (NamespaceReply.File) callRemoving(
                path,
                new NamespaceRequest.Create(
                        newRequestId(),
                        path,
                        overwrite,
                        user,
                        settings.replication(),
                        settings.chunkSize(),
                        mode,
                        overwrite && ClientStreams.isAboutToRead(path)),
                ClientOutput::noteReplaced);
        return new ClientOutput(
                new ChunkedOutput(namespace, chunks, openFiles, file.status(), List.of()), streams, this::reopen);
    }

    @Override
    public StoreOutput append(String path) {
        return new ClientOutput(openAtEnd(path), streams, this::reopen);
    }

    private ChunkedOutput reopen(PathStatus before) {
        PathStatus now =
                ((NamespaceReply.File) namespace.call(new NamespaceRequest.OpenInode(before.inode(), ""))).status();
        if (now.generation() == before.generation()) {
            ChunkedOutput next = openAtEnd(now.path());
            if (next.file().inode() == before.inode()) {
                return next;
            }
            next.close(); // the file was replaced between the two requests
        }
        throw RondoException.user(
                "writer-replaced", now.path() + " is no longer open for this writer, since another one has opened it.");
    }

    private ChunkedOutput openAtEnd(String path) {
        NamespaceReply.File file =
                (NamespaceReply.File) namespace.call(new NamespaceRequest.Append(newRequestId(), path));
        return new ChunkedOutput(
                namespace, chunks, openFiles, file.status(), whole(file).chunks());
    }

    @Override
    public void truncate(String path, long length) {
        if (isBeingWritten(path)) {
            throw RondoException.user(
                    "being-written",
                    path
                            + " is being written and cannot be truncated. Close it first. If its writer has died, call recoverLease, or append /dev/null to it with bin/fs -appendToFile.");
        }
        long before = status(path).orElseThrow(() -> StorePath.missing(path)).length();
        if (length < 0 || length > before) {
            throw RondoException.user(
                    "bad-length", path + " has " + before + " bytes and cannot be truncated to " + length + ".");
        }
        if (length < before) {
            new FileTruncation(namespace, chunks, this::whole).truncate(path, length);
        }
    }

    private NamespaceReply.File file(String path) {
        return whole(path, namespace.call(new NamespaceRequest.Open(path)));
    }

    private NamespaceReply.File whole(String path, NamespaceReply reply) {
        if (reply instanceof NamespaceReply.Sealed sealed) {
            return entries(sealed).open(path);
        }
        return whole((NamespaceReply.File) reply);
    }

    /** Adds the remaining chunks: those of a large file do not fit into one reply. */
    private NamespaceReply.File whole(NamespaceReply.File file) {
        long bytes = bytes(file.chunks());
        if (bytes >= file.status().length()) {
            return file;
        }
        List<ChunkRef> all = new ArrayList<>(file.chunks());
        while (bytes < file.status().length()) {
            NamespaceReply.File more = (NamespaceReply.File)
                    namespace.call(new NamespaceRequest.OpenInode(file.status().inode(), "", all.size()));
            if (more.chunks().isEmpty()
                    || more.status().generation() != file.status().generation()) {
                throw RondoException.retryable(
                        "file-changed", file.status().path() + " was changed while it was being opened.");
            }
            all.addAll(more.chunks());
            bytes += bytes(more.chunks());
        }
        return new NamespaceReply.File(file.status(), all);
    }

    private static long bytes(List<ChunkRef> chunks) {
        return chunks.stream().mapToLong(ChunkRef::length).sum();
    }

    /** @param reply the reply that named the file */
    private ChunkedInput input(NamespaceReply.File file, NamespaceReply reply) {
        long inode = file.status().inode();
        String inside = reply instanceof NamespaceReply.Sealed sealed ? sealed.inside() : "";
        return new ChunkedInput(new ChunkedFileReader(chunks.reader(), file.chunks(), () -> {
            String path = file.status().path();
            return path.contains("/.snapshot/") ? file(path).chunks() : chunksNow(inode, inside);
        }));
    }

    private List<ChunkRef> chunksNow(long inode, String inside) {
        return whole("number " + inode, openInode(inode, inside)).chunks();
    }

    private NamespaceReply openInode(long inode, String inside) {
        return SealedInodes.isOfEntry(inode)
                ? openIfSealed(inode).orElseGet(() -> namespace.call(new NamespaceRequest.OpenInode(inode, "")))
                : namespace.call(new NamespaceRequest.OpenInode(inode, inside));
    }

    /** The leader knows an entry's number only once its directory is unsealed. Until then it answers any name with the manifest. */
    private Optional<NamespaceReply> openIfSealed(long inode) {
        try {
            NamespaceReply reply = namespace.call(new NamespaceRequest.OpenInode(SealedInodes.originOf(inode), "any"));
            return reply instanceof NamespaceReply.Sealed sealed
                    ? entries(sealed).replyFor(inode)
                    : Optional.empty();
        } catch (RondoException e) {
            return rethrowUnlessRefusal(e, Optional.empty());
        }
    }

    @Override
    public StoreInput open(String path) {
        NamespaceReply reply = namespace.call(new NamespaceRequest.Open(path));
        NamespaceReply.File file = whole(path, reply);
        ChunkedInput input = input(file, reply);
        ClientStreams.add(input, file.status().path());
        return input;
    }

    @Override
    public StoreInput open(String path, long inode, long generation) {
        NamespaceReply reply = namespace.call(new NamespaceRequest.Open(path));
        NamespaceReply.File file = whole(path, reply);
        if (file.status().inode() != inode || file.status().generation() != generation) {
            throw RondoException.user(
                    "file-changed", "The file " + path + " was replaced or changed since it was listed.");
        }
        return input(file, reply);
    }

    @Override
    public OpenedFile open(long inode, String inside) {
        NamespaceReply reply = openInode(inode, inside);
        NamespaceReply.File file = whole("number " + inode, reply);
        return new OpenedFile(file.status(), input(file, reply));
    }

    @Override
    public boolean isBeingWritten(String path) {
        return done(new NamespaceRequest.IsBeingWritten(path));
    }

    @Override
    public void endWriting(String path) {
        namespace.call(new NamespaceRequest.FenceWriter(path, newRequestId()));
    }

    @Override
    public void checkAccess(String path, int permissions) {
        namespace.call(new NamespaceRequest.CheckAccess(path, permissions));
    }

    @Override
    public boolean safeMode() {
        return done(new NamespaceRequest.SafeMode(NamespaceRequest.Switch.ASK));
    }

    @Override
    public void setSafeMode(boolean on) {
        namespace.call(new NamespaceRequest.SafeMode(on ? NamespaceRequest.Switch.ON : NamespaceRequest.Switch.OFF));
    }

    private boolean done(NamespaceRequest request) {
        return ((NamespaceReply.Done) namespace.call(request)).changed();
    }

    @Override
    public StoreInput open(List<ChunkRef> file) {
        return new ChunkedInput(new ChunkedFileReader(chunks.reader(), file, () -> {
            String writerId = file.get(0).id().writerId(); // usually the file that still has the chunks
            return writerId.startsWith("i") ? chunksNow(Long.parseLong(writerId.substring(1)), "") : file;
        }));
    }

    @Override
    public StoreInput open(String path, List<ChunkRef> file) {
        if (namespace.needsTokens() && !file.isEmpty()) {
            NamespaceReply reply = namespace.call(new NamespaceRequest.Open(path));
            return input(new NamespaceReply.File(whole(path, reply).status(), file), reply);
        }
        return open(file);
    }

    @Override
    public List<ChunkLocation> locate(String path) {
        return locate(file(path).chunks());
    }

    @Override
    public List<ChunkLocation> locate(List<ChunkRef> file) {
        List<ChunkLocation> locations = new ArrayList<>();
        long start = 0;
        for (ChunkRef chunk : file) {
            locations.add(new ChunkLocation(start, chunk.length(), chunks.hosts(chunk)));
            start += chunk.length();
        }
        locations.sort(Comparator.comparingLong(ChunkLocation::start));
        return locations;
    }

    @Override
    public OutputTransactions transactions() {
        return transactions;
    }

    @Override
    public byte[] readChunk(ChunkRef chunk) {
        return chunks.readAll(chunk);
    }

    /** The paths of the files that any client of this connection has open for writing. */
    public List<String> openPaths() {
        return streams.ofConnection().stream()
                .map(output -> output.path)
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        if (!ownsConnection) {
            ClientStreams.release(streams.at("/"));
            return;
        }
        try (chunks;
                openFiles) {
            ClientStreams.release(streams.ofConnection());
        } catch (RondoException e) {
            Warnings.give(e.getMessage());
        }
    }
}
