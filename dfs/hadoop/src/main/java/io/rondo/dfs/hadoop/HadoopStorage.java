package io.rondo.dfs.hadoop;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.storage.OutputStorage;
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
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;

/**
 * Inputs and outputs of jobs on HDFS, scheme {@code hdfs}. Files are created and renamed with {@link FileContext},
 * whose rename never overwrites: {@code FileSystem.rename} would move a directory into an existing target.
 *
 * <p>Loaded by {@link java.util.ServiceLoader}. Hadoop's classes are loaded when the first path is used.
 */
public final class HadoopStorage implements OutputStorage {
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

        static {
            HadoopLogin.ensure();
        }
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
            return Optional.of(entry(system.getFileStatus(path)));
        } catch (FileNotFoundException | IllegalArgumentException e) { // HDFS allows no colons, as in a list of URIs
            return Optional.empty();
        }
    }

    @Override
    public List<Entry> list(String uri) throws IOException {
        Path path = new Path(uri);
        List<Entry> entries = new ArrayList<>();
        for (FileStatus status : system(path).listStatus(path)) {
            entries.add(entry(status));
        }
        entries.sort(Comparator.comparing(Entry::uri));
        return entries;
    }

    private static Entry entry(FileStatus status) {
        return new Entry(
                status.getPath().toString(),
                status.isDirectory(),
                status.getLen(),
                identity(status),
                status.getModificationTime());
    }

    /** The number of an HDFS file is never reused; length and time change when the file is appended to. */
    private static String identity(FileStatus status) {
        String content = status.getLen() + "@" + status.getModificationTime();
        return status instanceof HdfsFileStatus file ? file.getFileId() + "/" + content : content;
    }

    @Override
    public List<FileSlice> blocks(Entry file) throws IOException {
        Path path = new Path(file.uri());
        FileSystem system = system(path);
        List<FileSlice> slices = new ArrayList<>();
        for (BlockLocation block : system.getFileBlockLocations(system.getFileStatus(path), 0, file.length())) {
            long length = Math.min(block.getLength(), file.length() - block.getOffset());
            slices.add(new FileSlice(
                    file.uri(), file.identity(), block.getOffset(), length, file.length(), List.of(block.getHosts())));
        }
        return slices;
    }

    @Override
    public InputFile open(FileSlice slice) throws IOException {
        Path path = new Path(slice.uri());
        FileSystem system = system(path);
        FileStatus status = system.getFileStatus(path);
        if (!slice.identity().isEmpty() && !isSame(status, slice)) {
            throw new IOException("the input " + slice.uri() + " was replaced after the job was submitted");
        }
        return new HadoopInputFile(
                system.open(path), slice.identity().isEmpty() ? status.getLen() : slice.fileLength());
    }

    /** Whether a file still has the listed content: it is unchanged or was only appended to. */
    private static boolean isSame(FileStatus now, FileSlice listed) {
        String identity = identity(now);
        String file = listed.identity().substring(0, listed.identity().indexOf('/') + 1);
        return identity.equals(listed.identity())
                || !file.isEmpty() && identity.startsWith(file) && now.getLen() > listed.fileLength();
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
            if (system.getFileStatus(path).isDirectory()) {
                return false;
            }
        } catch (FileNotFoundException e) {
            return system.mkdirs(path);
        }
        throw new FileAlreadyExistsException(uri);
    }

    @Override
    public OutputFile create(String uri) throws IOException {
        Path path = qualified(uri);
        FileContext context = context(path);
        try {
            EnumSet<CreateFlag> flags = EnumSet.of(CreateFlag.CREATE, CreateFlag.SYNC_BLOCK);
            return new HadoopOutputFile(context.create(path, flags, Options.CreateOpts.donotCreateParent()), context);
        } catch (org.apache.hadoop.fs.FileAlreadyExistsException e) {
            throw new FileAlreadyExistsException(uri);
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
            stream.write(source, offset, length);
        }

        @Override
        public void close() throws IOException {
            if (!closed) {
                closed = true;
                try (stream) {
                    stream.hsync();
                } finally {
                    Reference.reachabilityFence(context);
                }
            }
        }
    }

    @Override
    public void move(String from, String to) throws IOException {
        Path source = qualified(from);
        Path target = qualified(to);
        FileContext context = context(source);
        // Without OVERWRITE the rename fails if the target exists, even as an empty directory.
        try {
            context.rename(source, target, Options.Rename.NONE);
        } catch (org.apache.hadoop.fs.FileAlreadyExistsException e) {
            throw new FileAlreadyExistsException(to);
        } catch (RemoteException e) {
            // HDFS checks first whether one path is a file and the other a directory, and has no exception type for
            // that.
            if (system(target).exists(target)) {
                throw new FileAlreadyExistsException(to, null, e.getMessage());
            }
            throw e;
        } finally {
            Reference.reachabilityFence(context);
        }
    }

    @Override
    public Optional<String> obstacleToMoves(String directory, String own) throws IOException {
        Path path = new Path(directory);
        try {
            system(path).access(path, FsAction.ALL);
            return Optional.empty();
        } catch (AccessControlException e) {
            return Optional.of("may not be written");
        }
    }

    @Override
    public void deleteTree(String uri) throws IOException {
        Path path = new Path(uri);
        FileSystem system = system(path);
        if (!system.delete(path, true) && system.exists(path)) {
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
