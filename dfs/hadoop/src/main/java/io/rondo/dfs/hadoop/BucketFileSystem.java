package io.rondo.dfs.hadoop;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.OutputFile;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathFilter;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;

/**
 * A bucket for the commands of {@link BucketCommands}.
 *
 * <p>The shell copies to {@code NAME._COPYING_} and renames that. Here it is a pending upload to {@code NAME}, which the
 * rename completes, so that a copy that fails leaves no part of a file.
 */
class BucketFileSystem extends FileSystem {
    private static final String COPYING = "._COPYING_";
    private static final Set<String> NO_NAMES = Set.of("", ".", "..");

    private final Map<String, PendingFile> copies = new ConcurrentHashMap<>();

    /** A bucket has no empty directories, but the shell looks for one before it fills it. */
    private final Set<String> madeDirectories = ConcurrentHashMap.newKeySet();

    private URI root;
    private BucketStorage storage;

    @Override
    public void initialize(URI name, Configuration conf) throws IOException {
        super.initialize(name, conf);
        root = URI.create(name.getScheme() + "://" + name.getRawAuthority());
        setConf(conf);
        storage = worded(() -> connect(root.toString(), conf));
    }

    BucketStorage connect(String root, Configuration conf) {
        return (BucketStorage) Storages.withoutStore().of(root);
    }

    BucketStorage storage() {
        return storage;
    }

    long blockSize() {
        return 0;
    }

    boolean isCopying(Path path) {
        return copies.containsKey(uri(path));
    }

    /** The shell prints the message of an IOException, and the stack of any other. */
    static <T> T worded(HadoopExceptions.Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (RondoException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    interface Action {
        void run() throws IOException;
    }

    static void perform(Action action) throws IOException {
        worded(() -> {
            action.run();
            return null;
        });
    }

    String uri(Path path) {
        return root + makeQualified(path).toUri().getPath();
    }

    @Override
    public URI getUri() {
        return root;
    }

    @Override
    public Path getWorkingDirectory() {
        return new Path(root + "/");
    }

    @Override
    public void setWorkingDirectory(Path directory) {
        throw new UnsupportedOperationException("a bucket has no working directory");
    }

    private Entry entry(Path path) throws IOException {
        String uri = uri(path);
        if (copies.containsKey(uri)) {
            return new Entry(uri, false, 0, "");
        }
        return worded(() -> storage.stat(uri))
                .or(() -> Optional.of(new Entry(uri, true, 0, "")).filter(made -> madeDirectories.contains(uri)))
                .orElseThrow(() -> new FileNotFoundException("`" + uri + "': No such file or directory"));
    }

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        return status(entry(path), makeQualified(path));
    }

    private FileStatus status(Entry entry, Path path) {
        return new FileStatus(entry.length(), entry.directory(), 1, blockSize(), entry.modifiedMillis(), path);
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        Path directory = makeQualified(path);
        Entry entry = entry(directory);
        if (!entry.directory()) {
            return new FileStatus[] {status(entry, directory)};
        }
        List<FileStatus> children = new ArrayList<>();
        for (Entry child : worded(() -> storage.list(entry.uri()))) {
            String name = storage.name(child);
            if (NO_NAMES.contains(name)) { // as a path it would lead elsewhere
                throw new IOException("`" + child.uri() + "': A name that is empty, . or .. cannot be used here."
                        + " Rename it with the bucket's own tools.");
            }
            children.add(status(child, ColonNames.child(directory, name)));
        }
        return children.toArray(FileStatus[]::new);
    }

    @Override
    public FileStatus[] globStatus(Path pattern) throws IOException {
        return globStatus(pattern, path -> true);
    }

    @Override
    public FileStatus[] globStatus(Path pattern, PathFilter filter) throws IOException {
        return ColonNames.glob(this, pattern, filter, () -> super.globStatus(pattern, filter));
    }

    @Override
    public FSDataInputStream open(Path path, int bufferSize) throws IOException {
        Entry file = entry(path);
        if (file.directory()) {
            throw new FileNotFoundException("`" + file.uri() + "': Is a directory");
        }
        FileSlice whole = new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of());
        return new FSDataInputStream(new BucketInputStream(worded(() -> storage.open(whole))));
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
        String uri = uri(path);
        if (!overwrite && exists(path)) {
            throw new FileAlreadyExistsException(uri);
        }
        if (!uri.endsWith(COPYING)) {
            return stream(worded(() -> storage.create(uri)));
        }
        PendingFile copy = worded(() -> storage.beginUpload(uri.substring(0, uri.length() - COPYING.length())));
        copies.put(uri, copy);
        return stream(copy);
    }

    private FSDataOutputStream stream(OutputFile file) {
        OutputStream out = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                perform(() -> file.write(source, offset, length));
            }

            @Override
            public void close() throws IOException {
                perform(file::close);
            }
        };
        return new FSDataOutputStream(out, statistics);
    }

    @Override
    public boolean rename(Path from, Path to) throws IOException {
        String uri = uri(from);
        PendingFile copy = copies.get(uri);
        if (copy == null || !uri.equals(uri(to) + COPYING)) {
            throw new IOException("A bucket cannot rename `" + uri + "'");
        }
        boolean completed = worded(() -> storage.complete(copy.upload(), copy.parts()));
        copies.remove(uri);
        if (!completed) {
            throw new IOException("The upload to `" + uri(to) + "' was aborted, or its end was not confirmed."
                    + " Copy it again with -f.");
        }
        return true;
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        String uri = uri(path);
        PendingFile copy = copies.remove(uri);
        if (copy != null) {
            perform(() -> storage.abort(copy.upload()));
        } else if (makeQualified(path).isRoot()) {
            throw new IOException("`" + root + "' is a whole bucket. To empty it, remove '" + root + "/*'.");
        } else if (!copies.containsKey(uri + COPYING)) { // else the copy replaces the file in one step
            Entry entry = entry(path);
            if (entry.directory() && !recursive) {
                throw new PathIsNotEmptyDirectoryException(uri);
            }
            perform(() -> delete(entry));
        }
        return true;
    }

    private void delete(Entry entry) throws IOException {
        if (entry.directory()) {
            storage.delete(
                    storage.listTree(entry.uri()).stream().map(Entry::uri).toList());
            deleteMarkers(entry);
        } else {
            storage.delete(List.of(entry.uri()));
        }
    }

    /** Other tools mark a directory by an object whose name ends with a slash, or by an empty one. */
    private void deleteMarkers(Entry directory) throws IOException {
        for (Entry child : storage.list(directory.uri())) {
            if (child.directory()) {
                deleteMarkers(child);
            }
        }
        storage.delete(List.of(storage.resolve(directory.uri(), "")));
        if (storage.stat(directory.uri())
                .filter(left -> !left.directory() && left.length() == 0)
                .isPresent()) {
            storage.delete(List.of(directory.uri()));
        }
    }

    @Override
    public boolean mkdirs(Path path, FsPermission permission) throws IOException {
        for (Path at = makeQualified(path); !at.isRoot(); at = at.getParent()) {
            madeDirectories.add(uri(at));
        }
        return true;
    }

    @Override
    public FSDataOutputStream append(Path path, int bufferSize, Progressable progress) throws IOException {
        throw new IOException("A bucket cannot append to `" + uri(path) + "'");
    }
}
