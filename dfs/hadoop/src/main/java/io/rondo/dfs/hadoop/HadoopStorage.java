package io.rondo.dfs.hadoop;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.base.log.ProcessLog;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Protection;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.ref.Reference;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.client.HdfsDataInputStream;
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;
import org.apache.hadoop.hdfs.protocol.HdfsLocatedFileStatus;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;
import org.slf4j.LoggerFactory;

/**
 * Inputs and outputs of jobs on HDFS, scheme {@code hdfs}. Files are created and renamed with {@link FileContext},
 * whose rename overwrites only on request: {@code FileSystem.rename} would move a directory into an existing target.
 *
 * <p>Loaded by {@link java.util.ServiceLoader}. Hadoop's classes are loaded when the first path is used.
 */
public final class HadoopStorage implements OutputStorage {
    /** Marks the identity of a file that a writer has open. */
    private static final String OPEN = "/open/";

    private final String scheme;
    private final Configuration configuration;
    private final Systems systems;

    /**
     * By authority. Each context makes a file system of its own, which S3A closes when it is collected. So a context
     * must stay reachable while it or one of its streams is in use.
     */
    private final Map<String, FileContext> contexts = new HashMap<>();

    /** Used by the service loader. */
    public HadoopStorage() {
        this(null);
    }

    public HadoopStorage(Configuration configuration) {
        this("hdfs", configuration);
    }

    /** For another of Hadoop's file systems. */
    public HadoopStorage(String scheme, Configuration configuration) {
        this(scheme, configuration, null);
    }

    /** Gives the file system of a URI, in place of Hadoop's cache. */
    interface Systems {
        FileSystem at(URI uri) throws IOException;
    }

    HadoopStorage(String scheme, Configuration configuration, Systems systems) {
        this.systems = systems;
        this.scheme = scheme;
        this.configuration = configuration;
    }

    @Override
    public String scheme() {
        return scheme;
    }

    private Configuration configuration() {
        return configuration == null ? Shared.CONFIGURATION : configuration;
    }

    static Configuration siteConfiguration() {
        return Shared.CONFIGURATION;
    }

    /** Loaded when it is needed, as that takes a third of a second. */
    private static final class Shared {
        static final Configuration CONFIGURATION = SiteConfiguration.ofEnvironment();
    }

    private FileSystem system(Path path) throws IOException {
        if (scheme.equals("hdfs")
                && path.toUri().getAuthority() == null
                && !scheme.equals(FileSystem.getDefaultUri(configuration()).getScheme())) {
            throw new IOException(
                    path + " names no host. Write rondo:" + path.toUri().getPath() + " for the store, or"
                            + " hdfs://HOST:PORT/…, or set HADOOP_CONF_DIR to the directory of an HDFS's core-site.xml");
        }
        try {
            return systems == null ? FileSystem.get(path.toUri(), configuration()) : systems.at(path.toUri());
        } catch (IllegalArgumentException e) {
            if (e.getCause() instanceof UnknownHostException) {
                throw new IOException(
                        path.toUri().getAuthority() + " is neither a known host nor a nameservice. Check the name, or"
                                + " set HADOOP_CONF_DIR to the directory of the hdfs-site.xml that defines it",
                        e);
            }
            throw new IOException("Hadoop refuses the address of " + path + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<Entry> stat(String uri) throws IOException {
        Path path = new Path(uri);
        FileSystem system = system(path);
        try {
            FileStatus status = system.getFileStatus(path);
            return Optional.of(entry(system, status));
        } catch (FileNotFoundException | IllegalArgumentException e) { // HDFS allows no colons, as in a list of URIs
            return Optional.empty();
        } catch (IOException e) {
            throw HdfsRefusal.translate(e);
        }
    }

    @Override
    public List<Entry> list(String uri) throws IOException {
        Path path = new Path(uri);
        List<Entry> entries = new ArrayList<>();
        FileSystem system = system(path);
        try {
            for (FileStatus status : children(system, path)) {
                entries.add(entry(system, status));
            }
        } catch (IOException e) {
            throw HdfsRefusal.translate(e);
        }
        entries.sort(Comparator.comparing(Entry::uri));
        return entries;
    }

    /** With their blocks, the files of HDFS tell whether they are open, which saves a call for each. */
    private static List<FileStatus> children(FileSystem system, Path directory) throws IOException {
        if (!(system instanceof DistributedFileSystem)) {
            return List.of(system.listStatus(directory));
        }
        List<FileStatus> children = new ArrayList<>();
        for (var located = system.listLocatedStatus(directory); located.hasNext(); ) {
            children.add(located.next());
        }
        return children;
    }

    private static Entry entry(FileSystem system, FileStatus status) throws IOException {
        boolean open = isOpen(system, status);
        long length = open ? flushedLength(system, status) : status.getLen();
        return new Entry(
                status.getPath().toString(),
                status.isDirectory(),
                length,
                identity(status, length, open),
                status.getModificationTime());
    }

    private static boolean isOpen(FileSystem system, FileStatus status) throws IOException {
        if (status instanceof HdfsLocatedFileStatus located && located.getLocatedBlocks() != null) {
            return located.getLocatedBlocks().isUnderConstruction();
        }
        return status.isFile()
                && system instanceof DistributedFileSystem hdfs
                && (!hdfs.isFileClosed(status.getPath())
                        // It may have been closed since the status was taken.
                        || hdfs.getFileStatus(status.getPath()).getModificationTime() != status.getModificationTime());
    }

    /** Only the data nodes know it. A failure must not stop a listing, whose caller may not want this file. */
    private static long flushedLength(FileSystem system, FileStatus open) {
        try (FSDataInputStream stream = system.open(open.getPath())) {
            return visibleLength(stream, open);
        } catch (FileNotFoundException | AccessControlException e) {
            return open.getLen(); // a reader will be told
        } catch (IOException e) {
            LoggerFactory.getLogger(ProcessLog.NOTICES)
                    .warn(
                            "{} is open for writing, and its length cannot be found, so at most its first {} bytes are"
                                    + " read. If its writer has died, close it with hdfs debug recoverLease.",
                            open.getPath(),
                            open.getLen());
            return open.getLen();
        }
    }

    private static long visibleLength(FSDataInputStream stream, FileStatus status) {
        return stream instanceof HdfsDataInputStream hdfs ? hdfs.getVisibleLength() : status.getLen();
    }

    /** The number of an HDFS file is never reused; length and time change when the file is appended to. */
    private static String identity(FileStatus status, long length, boolean open) {
        String content = length + "@" + status.getModificationTime();
        return status instanceof HdfsFileStatus file ? file.getFileId() + (open ? OPEN : "/") + content : content;
    }

    @Override
    public boolean isBeingWritten(Entry file) {
        return file.identity().contains(OPEN);
    }

    /** The last slice ends with the file, since the name node does not know the length of an open block. */
    @Override
    public List<FileSlice> blocks(Entry file) throws IOException {
        Path path = new Path(file.uri());
        FileSystem system = system(path);
        BlockLocation[] blocks =
                HdfsRefusal.translate(() -> system.getFileBlockLocations(system.getFileStatus(path), 0, file.length()));
        List<FileSlice> slices = new ArrayList<>();
        long start = 0;
        for (int i = 0; start < file.length(); i++) {
            long end = i + 1 < blocks.length ? Math.min(blocks[i + 1].getOffset(), file.length()) : file.length();
            List<String> hosts = i < blocks.length ? List.of(blocks[i].getHosts()) : List.of();
            slices.add(new FileSlice(file.uri(), file.identity(), start, end - start, file.length(), hosts));
            start = end;
        }
        return slices;
    }

    @Override
    public InputFile open(FileSlice slice) throws IOException {
        Path path = new Path(slice.uri());
        FileSystem system = system(path);
        FileStatus status = HdfsRefusal.translate(() -> system.getFileStatus(path));
        FSDataInputStream stream = HdfsRefusal.translate(() -> system.open(path));
        long length = visibleLength(stream, status);
        if (!slice.identity().isEmpty() && !isSame(status, length, slice)) {
            stream.close();
            throw new IOException("the input " + slice.uri() + " was replaced after the job was submitted");
        }
        return new HadoopInputFile(stream, slice.identity().isEmpty() ? length : slice.fileLength());
    }

    /** Whether a file still has the listed content: it is unchanged, or was only appended to or closed. */
    private static boolean isSame(FileStatus now, long length, FileSlice listed) {
        String identity = identity(now, length, false);
        String file = listed.identity().substring(0, listed.identity().indexOf('/') + 1);
        boolean continued =
                listed.identity().contains(OPEN) ? length >= listed.fileLength() : length > listed.fileLength();
        return identity.equals(listed.identity()) || !file.isEmpty() && identity.startsWith(file) && continued;
    }

    private record HadoopInputFile(FSDataInputStream stream, long length) implements InputFile {
        @Override
        public int read(long position, byte[] target, int offset, int count) throws IOException {
            if (position >= length) {
                return -1; // HDFS refuses to seek there
            }
            // Sequential reads use one stream: a positioned read would open a connection to a datanode each time.
            if (stream.getPos() != position) {
                stream.seek(position);
            }
            return stream.read(target, offset, (int) Math.min(count, length - position));
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }

    @Override
    public boolean makeDirectories(String uri) throws IOException {
        Path path = new Path(uri);
        FileSystem system = system(path);
        try {
            if (HdfsRefusal.translate(() -> system.getFileStatus(path)).isDirectory()) {
                return false;
            }
        } catch (FileNotFoundException e) {
            return HdfsRefusal.translate(() -> system.mkdirs(path));
        }
        throw new FileAlreadyExistsException(uri);
    }

    @Override
    public OutputFile create(String uri) throws IOException {
        Path path = qualified(uri);
        FileContext context = context(path);
        try {
            EnumSet<CreateFlag> flags = EnumSet.of(CreateFlag.CREATE, CreateFlag.SYNC_BLOCK);
            return new HadoopOutputFile(context.create(path, flags, CreateOptions.of(configuration())), context);
        } catch (org.apache.hadoop.fs.FileAlreadyExistsException e) {
            throw new FileAlreadyExistsException(uri);
        } catch (IOException e) {
            throw HdfsRefusal.translate(e);
        }
    }

    /** SYNC_BLOCK syncs each full block, and hsync the last one. */
    private static final class HadoopOutputFile implements OutputFile {
        private final FSDataOutputStream stream;
        private final FileContext context;
        private boolean closed;

        HadoopOutputFile(FSDataOutputStream stream, FileContext context) {
            this.stream = stream;
            this.context = context;
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            try {
                stream.write(source, offset, length);
            } catch (IOException e) {
                throw HdfsRefusal.translate(e);
            }
        }

        /** Throws an exception of its own: {@code close} throws the stream's again, which cannot suppress itself. */
        private void sync() throws IOException {
            try {
                stream.hsync();
            } catch (IOException e) {
                throw HdfsRefusal.translate(e) instanceof HdfsRefusal refusal
                        ? refusal
                        : new IOException(e.getMessage(), e);
            }
        }

        @Override
        public void close() throws IOException {
            if (!closed) {
                closed = true;
                try (stream) {
                    sync();
                } catch (IOException e) {
                    throw HdfsRefusal.translate(e);
                } finally {
                    Reference.reachabilityFence(context);
                }
            }
        }
    }

    @Override
    public void move(String from, String to) throws IOException {
        rename(from, to, Options.Rename.NONE);
    }

    @Override
    public void replace(String from, String to) throws IOException {
        rename(from, to, Options.Rename.OVERWRITE);
    }

    private void rename(String from, String to, Options.Rename option) throws IOException {
        Path source = qualified(from);
        Path target = qualified(to);
        FileContext context = context(source);
        // Without OVERWRITE the rename fails if the target exists, even as an empty directory.
        try {
            context.rename(source, target, option);
        } catch (org.apache.hadoop.fs.FileAlreadyExistsException e) {
            throw new FileAlreadyExistsException(to);
        } catch (RemoteException e) {
            // HDFS checks first whether one path is a file and the other a directory, and has no exception type for
            // that.
            if (option == Options.Rename.NONE && system(target).exists(target)) {
                throw new FileAlreadyExistsException(to, null, e.getMessage());
            }
            throw HdfsRefusal.translate(e);
        } catch (IOException e) {
            throw HdfsRefusal.translate(e);
        } finally {
            Reference.reachabilityFence(context);
        }
    }

    @Override
    public Optional<String> obstacleToMoves(String directory, String own) throws IOException {
        Path path = new Path(directory);
        try {
            system(path).access(path, FsAction.ALL);
            if (!(system(path) instanceof DistributedFileSystem hdfs)) {
                return Optional.empty();
            } else if (HadoopProtection.isEncryptionZone(hdfs, path)) {
                return Optional.of("is an encryption zone");
            }
            return hdfs.getFileStatus(path).isSnapshotEnabled()
                            && hdfs.listStatus(new Path(path, ".snapshot")).length > 0
                    ? Optional.of("has snapshots")
                    : Optional.empty();
        } catch (AccessControlException e) {
            return Optional.of("may not be written. " + HdfsRefusal.translate(e));
        }
    }

    @Override
    public void deleteTree(String uri) throws IOException {
        Path path = new Path(uri);
        FileSystem system = system(path);
        if (!HdfsRefusal.translate(() -> system.delete(path, true)) && system.exists(path)) {
            throw new IOException("could not delete " + uri);
        }
    }

    @Override
    public boolean isOwn(String uri) throws IOException {
        Path path = new Path(uri);
        try {
            String owner = system(path).getFileStatus(path).getOwner();
            return UserGroupInformation.getCurrentUser().getShortUserName().equals(owner);
        } catch (FileNotFoundException e) {
            return false;
        }
    }

    @Override
    public void makePrivate(String uri) throws IOException {
        Path path = new Path(uri);
        system(path).setPermission(path, new FsPermission(FsAction.ALL, FsAction.NONE, FsAction.NONE));
    }

    @Override
    public Protection protection() {
        return new HadoopProtection(this::system);
    }

    /** Gives {@code hdfs:/path} the host of the default file system, which a FileContext does not do. */
    private Path qualified(String uri) throws IOException {
        Path path = new Path(uri);
        FileSystem system = system(path);
        return path.makeQualified(system.getUri(), system.getWorkingDirectory());
    }

    private synchronized FileContext context(Path path) throws IOException {
        String authority = path.toUri().getAuthority();
        if (!contexts.containsKey(authority)) {
            contexts.put(authority, FileContext.getFileContext(path.toUri(), configuration()));
        }
        return contexts.get(authority);
    }
}
