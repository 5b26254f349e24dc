package io.rondo.dfs.hadoop;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.UserIdentity;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.CommonPathCapabilities;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.MultipartUploaderBuilder;
import org.apache.hadoop.fs.Options.ChecksumOpt;
import org.apache.hadoop.fs.Options.HandleOpt;
import org.apache.hadoop.fs.Options.Rename;
import org.apache.hadoop.fs.ParentNotDirectoryException;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathFilter;
import org.apache.hadoop.fs.PathHandle;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.impl.FileSystemMultipartUploaderBuilder;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.util.Progressable;
import org.apache.hadoop.util.functional.RemoteIterators;

/**
 * Rondo's store as a Hadoop file system, scheme {@code rondo}. The authority of a URI is the address of any jobmaster
 * or storage node; without one, the configuration key {@code rondo.cluster} is used.
 */
public class RondoFileSystem extends ManagedFileSystem {
    /** The scheme in URIs. */
    public static final String SCHEME = "rondo";

    static {
        DefaultResources.nameClasses();
    }

    /** Set while the shell changes the attributes of whole trees on this thread, which it does path by path. */
    static final ThreadLocal<Boolean> CHANGES_TREES = ThreadLocal.withInitial(() -> false);

    /** Stands for this object at its connection, which must not keep the object from being garbage collected. */
    private final Object client = new Object();

    /** The other authorities that are known to name this store. */
    private final Set<String> spellings = ConcurrentHashMap.newKeySet();

    /** The store to which it has last written; null if none. */
    private volatile FileStore written;

    private URI uri;
    private Path home;
    private Path workingDirectory;
    private Settings settings;
    /** Whether it was made for a {@linkplain JobFileSystems job}, whose store then comes before any connection. */
    private boolean ofJobs;
    /** Null until a connection is needed. */
    private volatile SharedConnection.Share share;

    private volatile boolean closed;

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public void initialize(URI name, Configuration conf) throws IOException {
        super.initialize(name, conf);
        setConf(conf);
        DefaultResources.allowSeveralAddresses(conf);
        String authority = ClusterAddresses.first(name).getAuthority();
        uri = URI.create(SCHEME + "://" + (authority == null ? "/" : authority));
        ofJobs = JobFileSystems.store(authority).isPresent();
        if (ofJobs) {
            settings = Settings.of(Map.of());
        } else {
            connect(name, conf);
        }
        home = new Path("/user/" + connection().user());
        workingDirectory = getHomeDirectory();
    }

    private void connect(URI name, Configuration conf) throws IOException {
        UserGroupInformation user = UserGroupInformation.getCurrentUser();

        StoreConnections.Connected connected = StoreConnections.open(
                name.getAuthority(),
                conf,
                new UserIdentity(user.getShortUserName(), List.of(user.getGroupNames())),
                this);
        settings = connected.settings();
        share = connected.share();
    }

    @Override
    FileStore store() throws IOException {
        return connection().forClient(client);
    }

    private FileStore storeToWrite() throws IOException {
        FileStore store = store();
        written = store;
        return store;
    }

    private FileStore connection() throws IOException {
        if (closed) {
            throw new IOException("Filesystem closed"); // HDFS's words, which programs look for
        }
        return ofJobs ? storeOfJob() : share.store();
    }

    /** Hadoop's cache keeps this object beyond the job, and it then needs a connection of its own. */
    private synchronized FileStore storeOfJob() throws IOException {
        Optional<FileStore> lent = JobFileSystems.store(uri.getAuthority());
        if (lent.isEmpty() && share == null) {
            connect(uri, getConf());
        }
        return lent.isPresent() ? lent.get() : share.store();
    }

    @Override
    protected URI canonicalizeUri(URI given) {
        return ClusterAddresses.first(given);
    }

    @Override
    public Path makeQualified(Path path) {
        return super.makeQualified(HdfsPaths.inStore(path, this));
    }

    /** Many programs give any path to the default file system, and those that catch the failure print only its text. */
    @Override
    protected void checkPath(Path path) {
        try {
            super.checkPath(HdfsPaths.inStore(path, this));
        } catch (IllegalArgumentException e) {
            URI given = path.toUri();
            if (isSameStore(given)) {
                return;
            } else if (given.getScheme() == null
                    || given.getScheme().equalsIgnoreCase(SCHEME)
                    || !getConf().getTrimmed(FS_DEFAULT_NAME_KEY, "").startsWith(SCHEME + ":")) {
                throw e;
            }
            throw new IllegalArgumentException(e.getMessage() + ". The program looks only in the default file system."
                    + " Give it paths in the store, or set -D " + FS_DEFAULT_NAME_KEY + "=" + given.getScheme() + "://"
                    + Objects.requireNonNullElse(given.getAuthority(), "/"));
        }
    }

    /** Whether a URI names this store: by the address of any of its daemons, or by none if this is the default cluster. */
    boolean isSameStore(URI other) {
        String authority = Objects.requireNonNullElse(other.getAuthority(), "");
        if (!SCHEME.equalsIgnoreCase(other.getScheme())) {
            return false;
        } else if (spellings.contains(authority)) {
            return true;
        }
        String cluster = authority.isEmpty() ? ClusterAddresses.byDefault(settings, getConf()) : authority;
        try {
            if (ClusterAddresses.addresses(cluster).stream().anyMatch(connection()::isAt)) {
                spellings.add(authority);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("{} is not known to name {}", other, uri, e);
        }
        return spellings.contains(authority);
    }

    @Override
    public URI getUri() {
        return uri;
    }

    @Override
    public void close() throws IOException {
        super.close();
        closed = true;
        SharedConnection.Share own = share;
        try (own) {
            releaseStreams();
        }
    }

    void releaseStreams() throws IOException {
        try {
            if (written != null) {
                written.close();
            }
        } catch (RondoException e) {
            Warnings.give(e.getMessage()); // Hadoop hides the failure at the JVM's exit
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public FSDataInputStream open(Path path, int bufferSize) throws IOException {
        return new FSDataInputStream(new StoreInputStream(
                path, HadoopExceptions.translate(path, () -> store().open(inStore(path))), statistics, this));
    }

    @Override
    protected PathHandle createPathHandle(FileStatus status, HandleOpt... options) {
        if (!(status instanceof RondoFileStatus known) || status.isDirectory()) {
            throw new IllegalArgumentException(
                    "A handle is made of the status of a file in this store, not of " + status);
        }
        try {
            return StorePathHandle.of(store(), known, inStore(status.getPath()), options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public FSDataInputStream open(PathHandle handle, int bufferSize) throws IOException {
        StorePathHandle known = StorePathHandle.of(handle);
        Path path = new Path(known.path().isEmpty() ? "/" + known.name() : known.path());
        FileStore.OpenedFile file = HadoopExceptions.translate(path, () -> known.open(store()));
        return new FSDataInputStream(
                new StoreInputStream(new Path(file.status().path()), file.input(), statistics, this));
    }

    @Override
    public FSDataOutputStream create(
            Path path,
            FsPermission permission,
            boolean overwrite,
            int bufferSize,
            short replication,
            long blockSize,
            Progressable progress)
            throws IOException {
        return write(path, applyUmask(permission, FsPermission.getFileDefault()), overwrite);
    }

    /** Called by {@code FileContext}, which has already applied its umask to the mode. */
    @Override
    @Deprecated
    protected FSDataOutputStream primitiveCreate(
            Path path,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int bufferSize,
            short replication,
            long blockSize,
            Progressable progress,
            ChecksumOpt checksums)
            throws IOException {
        CreateFlag.validate(flags);
        if (flags.contains(CreateFlag.APPEND) && find(path).isPresent()) {
            return append(path, bufferSize, progress);
        }
        CreateFlag.validate(path, find(path).isPresent(), flags);
        return write(path, permission.toShort(), flags.contains(CreateFlag.OVERWRITE));
    }

    @Override
    public FSDataOutputStream createNonRecursive(
            Path path,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int bufferSize,
            short replication,
            long blockSize,
            Progressable progress)
            throws IOException {
        if (flags.contains(CreateFlag.APPEND)
                && (!flags.contains(CreateFlag.CREATE) || find(path).isPresent())) {
            return append(path, bufferSize, progress);
        }
        if (!getFileStatus(fixRelativePart(path).getParent()).isDirectory()) {
            throw new ParentNotDirectoryException(path.getParent() + " is a file");
        }
        return write(path, applyUmask(permission, FsPermission.getFileDefault()), flags.contains(CreateFlag.OVERWRITE));
    }

    private FSDataOutputStream write(Path path, int mode, boolean overwrite) throws IOException {
        String target = inStore(path);
        try {
            return new FSDataOutputStream(
                    new StoreOutputStream(
                            path,
                            HadoopExceptions.translate(
                                    path, () -> storeToWrite().create(target, overwrite, mode)),
                            this),
                    statistics);
        } catch (FileNotFoundException e) {
            throw new FileAlreadyExistsException(path + " is a directory"); // missing ancestors are created
        }
    }

    /** The mode of a new path after the configured umask. */
    int applyUmask(FsPermission requested, FsPermission byDefault) {
        return (requested == null ? byDefault : requested)
                .applyUMask(FsPermission.getUMask(getConf()))
                .toShort();
    }

    @Override
    public FSDataOutputStream append(Path path, int bufferSize, Progressable progress) throws IOException {
        FileStatus status = getFileStatus(path);
        if (status.isDirectory()) {
            throw new FileAlreadyExistsException(path + " is a directory");
        }
        return new FSDataOutputStream(
                new StoreOutputStream(
                        path,
                        HadoopExceptions.translate(path, () -> storeToWrite().append(inStore(path))),
                        this),
                statistics,
                status.getLen());
    }

    @Override
    public boolean rename(Path source, Path target) throws IOException {
        return new Renaming(this).rename(source, target);
    }

    /** Renames as {@code FileContext} promises: the target is replaced atomically. */
    @Override
    @Deprecated
    protected void rename(Path source, Path target, Rename... options) throws IOException {
        if (Arrays.asList(options).contains(Rename.OVERWRITE)) {
            replace(source, target);
        } else {
            String from = inStore(source);
            String to = inStore(target);
            HadoopExceptions.translate(target, () -> {
                store().rename(from, to);
                return null;
            });
        }
    }

    void replace(Path source, Path target) throws IOException {
        String from = inStore(source);
        String to = inStore(target);
        HadoopExceptions.translate(target, () -> {
            store().replace(from, to);
            return null;
        });
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        String target = inStore(path);
        if (target.equals("/")) {
            return deleteRoot(path, recursive);
        }
        return HadoopExceptions.translate(path, () -> {
            try {
                return store().delete(target, recursive);
            } catch (RondoException e) {
                if (e.is(ErrorCode.NOT_A_DIRECTORY)) { // an ancestor is a file
                    return false;
                }
                throw e;
            }
        });
    }

    /** Like HDFS, keeps the root and its content. */
    private boolean deleteRoot(Path root, boolean recursive) throws IOException {
        if (!recursive && listStatus(root).length > 0) {
            throw new PathIsNotEmptyDirectoryException("/");
        }
        return refused(root, "The root of the store cannot be removed. Name what is in it, as with '/*'");
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        List<FileStatus> found = new ArrayList<>();
        for (PathStatus status : HadoopExceptions.translate(path, () -> store().list(inStore(path)))) {
            if (!status.path().equals(StorePath.ENGINE_DIRECTORY)) {
                found.add(asHadoop(status));
            }
        }
        return found.toArray(FileStatus[]::new);
    }

    /** Gets the chunks with the listing, instead of with a call for each file. */
    @Override
    protected RemoteIterator<LocatedFileStatus> listLocatedStatus(Path path, PathFilter filter) throws IOException {
        List<LocatedFileStatus> found = new ArrayList<>();
        List<FileStore.ListedEntry> entries =
                HadoopExceptions.translate(path, () -> store().listWithChunks(inStore(path)));
        for (FileStore.ListedEntry listed : entries) {
            RondoFileStatus status = asHadoop(listed.status());
            if (!listed.status().path().equals(StorePath.ENGINE_DIRECTORY) && filter.accept(status.getPath())) {
                found.add(new RondoLocatedFileStatus(status, status.isFile() ? blocks(path, listed) : null));
            }
        }
        return RemoteIterators.remoteIteratorFromIterable(found);
    }

    /** A file that may not be read has one block anywhere: Hadoop's input formats fail if there is none. */
    private BlockLocation[] blocks(Path directory, FileStore.ListedEntry file) throws IOException {
        long length = file.status().length();
        return file.unreadable()
                ? new BlockLocation[] {new BlockLocation(new String[0], new String[0], 0, length)}
                : blocks(HadoopExceptions.translate(directory, () -> store().locate(file.chunks())), 0, length);
    }

    @Override
    public MultipartUploaderBuilder<?, ?> createMultipartUploader(Path base) {
        return new FileSystemMultipartUploaderBuilder(this, base);
    }

    @Override
    public boolean mkdirs(Path path, FsPermission permission) throws IOException {
        return makeDirectories(path, applyUmask(permission, FsPermission.getDirDefault()));
    }

    /** Called by {@code FileContext}, which has already applied its umask to the mode. */
    @Override
    @Deprecated
    protected boolean primitiveMkdir(Path path, FsPermission permission) throws IOException {
        return makeDirectories(path, permission.toShort());
    }

    private boolean makeDirectories(Path path, int mode) throws IOException {
        String target = inStore(path);
        return HadoopExceptions.translate(path, () -> {
            store().mkdirs(target, mode);
            return true;
        });
    }

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        return asHadoop(find(path).orElseThrow(() -> new FileNotFoundException("No such file or directory: " + path)));
    }

    @Override
    Optional<PathStatus> find(Path path) throws IOException {
        return HadoopExceptions.translate(path, () -> {
            try {
                return store().status(inStore(path));
            } catch (RondoException e) {
                if (e.is(ErrorCode.NOT_A_DIRECTORY)) { // an ancestor is a file
                    return Optional.<PathStatus>empty();
                }
                throw e;
            }
        });
    }

    @Override
    public void access(Path path, FsAction requested) throws IOException {
        getFileStatus(path);
        String target = inStore(path);
        HadoopExceptions.translate(path, () -> {
            store().checkAccess(target, requested.ordinal());
            return null;
        });
    }

    @Override
    public void setPermission(Path path, FsPermission permission) throws IOException {
        set(path, new FileStore.AttributeChanges(permission.toShort(), "", "", -1, -1));
    }

    @Override
    public void setOwner(Path path, String owner, String group) throws IOException {
        set(path, new FileStore.AttributeChanges(-1, owner == null ? "" : owner, group == null ? "" : group, -1, -1));
    }

    @Override
    public void setTimes(Path path, long modified, long accessed) throws IOException {
        set(path, new FileStore.AttributeChanges(-1, "", "", modified, accessed));
    }

    @Override
    public boolean truncate(Path path, long length) throws IOException {
        String target = existingFile(path);
        HadoopExceptions.translate(path, () -> {
            store().truncate(target, length);
            return null;
        });
        return true; // done at once: no recovery follows
    }

    /** The replication is that of the slot table, the same for all files. Returns whether it is the wanted one. */
    @Override
    public boolean setReplication(Path path, short requested) throws IOException {
        FileStatus status = getFileStatus(path);
        if (!status.isFile() || status.getReplication() == requested) {
            return status.isFile();
        }
        return refused(
                path,
                "The store has one replication for all files, which is " + status.getReplication()
                        + ". An administrator changes it with: bin/ring replication " + requested);
    }

    @Override
    public FileChecksum getFileChecksum(Path path, long length) throws IOException {
        if (getFileStatus(path).isDirectory()) {
            throw new FileNotFoundException("Path is not a file: " + path);
        }
        return HadoopExceptions.translate(path, () -> {
            FileStore.ListedEntry file = store().listWithChunks(inStore(path)).get(0);
            return CompositeCrc.checksum(CompositeCrc.of(store(), file, length));
        });
    }

    @Override
    public FsStatus getStatus(Path path) throws IOException {
        FileStore.Space space = HadoopExceptions.translate(path, () -> store().space());
        return new FsStatus(space.used() + space.free(), space.used(), space.free());
    }

    private void set(Path path, FileStore.AttributeChanges attributes) throws IOException {
        String target = inStore(path);
        HadoopExceptions.translate(path, () -> {
            if (CHANGES_TREES.get()) {
                store().setAttributesOfTop(target, attributes);
            } else {
                store().setAttributes(target, attributes);
            }
            return null;
        });
    }

    @Override
    public void concat(Path target, Path[] sources) throws IOException {
        String to = inStore(target);
        List<String> from = Arrays.stream(sources).map(this::inStore).toList();
        HadoopExceptions.translate(target, () -> {
            store().concat(to, from);
            return null;
        });
    }

    @Override
    public BlockLocation[] getFileBlockLocations(FileStatus file, long start, long length) throws IOException {
        if (file == null) {
            return null;
        }
        if (start < 0 || length < 0) {
            throw new IllegalArgumentException("negative start or length");
        }
        if (file.isDirectory() || file.getLen() <= start) {
            return new BlockLocation[0];
        }
        Path path = file.getPath();
        return blocks(HadoopExceptions.translate(path, () -> store().locate(inStore(path))), start, length);
    }

    private static BlockLocation[] blocks(List<FileStore.ChunkLocation> chunks, long start, long length) {
        return chunks.stream()
                .filter(chunk -> chunk.start() < start + length && chunk.start() + chunk.length() > start)
                .map(chunk -> {
                    String[] hosts = chunk.hosts().toArray(String[]::new);
                    return new BlockLocation(hosts, hosts, chunk.start(), chunk.length());
                })
                .toArray(BlockLocation[]::new);
    }

    @Override
    public void setWorkingDirectory(Path directory) {
        workingDirectory = fixRelativePart(directory);
    }

    @Override
    public Path getWorkingDirectory() {
        return workingDirectory;
    }

    @Override
    public Path getHomeDirectory() {
        return makeQualified(home);
    }

    @Override
    public boolean hasPathCapability(Path path, String capability) throws IOException {
        return switch (capability) {
            case CommonPathCapabilities.FS_APPEND,
                    CommonPathCapabilities.FS_CONCAT,
                    CommonPathCapabilities.FS_TRUNCATE,
                    CommonPathCapabilities.FS_CHECKSUMS,
                    CommonPathCapabilities.FS_PATHHANDLES,
                    CommonPathCapabilities.FS_MULTIPART_UPLOADER,
                    CommonPathCapabilities.ETAGS_AVAILABLE,
                    CommonPathCapabilities.ETAGS_PRESERVED_IN_RENAME,
                    CommonPathCapabilities.LEASE_RECOVERABLE,
                    CommonPathCapabilities.FS_SNAPSHOTS,
                    CommonPathCapabilities.FS_PERMISSIONS -> true;
            default -> super.hasPathCapability(path, capability);
        };
    }

    @Override
    public long getDefaultBlockSize(Path path) {
        return settings.bytes(SettingKey.CHUNK_SIZE);
    }

    @Override
    public short getDefaultReplication(Path path) {
        return (short) settings.number(SettingKey.REPLICATION);
    }

    @Override
    protected Path fixRelativePart(Path path) {
        return path.isUriPathAbsolute() ? path : new Path(workingDirectory, path);
    }

    @Override
    String inStore(Path path) {
        checkPath(path);
        return fixRelativePart(path).toUri().getPath();
    }

    RondoFileStatus asHadoop(PathStatus status) {
        return new RondoFileStatus(status, makeQualified(new Path(status.path())));
    }

    @Override
    public String toString() {
        return "RondoFileSystem " + uri + " " + Arrays.asList(workingDirectory);
    }
}
