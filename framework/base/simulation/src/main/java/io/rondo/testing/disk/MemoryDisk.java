package io.rondo.testing.disk;

import io.rondo.base.disk.DiskOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * A disk in memory that knows what was forced, and thus which states a power failure may leave: see {@link #crashes}.
 * It guarantees what POSIX does and no more. Forcing a file makes its content durable but not its name; forcing a
 * directory makes its names durable but not the files' contents. A rename within a directory is atomic; a rename
 * between directories changes each of them separately. Single-threaded.
 */
public final class MemoryDisk implements DiskOperations {
    private static final long ROOM = 1L << 40;

    private final DirectoryNode root;
    private Runnable observer = () -> {};

    /** An empty disk. */
    public MemoryDisk() {
        this(new DirectoryNode());
    }

    MemoryDisk(DirectoryNode root) {
        this.root = root;
    }

    /** Sets an observer that runs after each change and each force, before the call returns. */
    public void observe(Runnable newObserver) {
        observer = newObserver;
    }

    /** Replaces a file's durable content, to simulate damage. */
    public void overwrite(Path path, byte[] content) throws IOException {
        DirectoryNode parent = parent(path);
        parent.put(name(path), new FileNode(content));
        parent.force();
    }

    /** All different states that a power failure may leave now. */
    public Set<CrashState> crashes() {
        return CrashStates.of(root);
    }

    /**
     * A random one of {@link #crashes}, without enumerating them.
     *
     * @param below draws a number from 0 to its argument, exclusive
     */
    public CrashState crash(IntUnaryOperator below) {
        return CrashStates.oneOf(root, below);
    }

    private DiskNode find(Path path) {
        DiskNode at = root;
        for (Path name : path.toAbsolutePath().normalize()) {
            if (!(at instanceof DirectoryNode directory)) {
                return null;
            }
            at = directory.names().get(name.toString());
        }
        return at;
    }

    private DiskNode require(Path path) throws NoSuchFileException {
        DiskNode found = find(path);
        if (found == null) {
            throw new NoSuchFileException(path.toString());
        }
        return found;
    }

    private DirectoryNode directory(Path path) throws IOException {
        if (require(path) instanceof DirectoryNode directory) {
            return directory;
        }
        throw new NotDirectoryException(path.toString());
    }

    private DirectoryNode parent(Path path) throws IOException {
        return directory(path.toAbsolutePath().normalize().getParent());
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    @Override
    public FileChannel open(Path path, OpenOption... options) throws IOException {
        List<OpenOption> given = Arrays.asList(options);
        if (given.contains(StandardOpenOption.CREATE_NEW)) {
            if (find(path) != null) {
                throw new FileAlreadyExistsException(path.toString());
            }
            FileNode made = new FileNode(new byte[0]);
            parent(path).put(name(path), made);
            observer.run();
            return channel(made);
        }
        if (!given.equals(List.of(StandardOpenOption.READ))) {
            throw new UnsupportedOperationException("files are made anew or only read");
        }
        if (require(path) instanceof FileNode file) {
            return channel(file);
        }
        throw new IOException("Is a directory: " + path);
    }

    private FileChannel channel(FileNode file) {
        return new ChannelOverFile() {
            @Override
            public int read(ByteBuffer target, long from) {
                return file.read(target, from);
            }

            @Override
            public int write(ByteBuffer source, long from) {
                byte[] bytes = new byte[source.remaining()];
                source.get(bytes);
                file.write(from, bytes);
                observer.run();
                return bytes.length;
            }

            @Override
            public long size() {
                return file.size();
            }

            @Override
            public void force(boolean metaData) {
                file.force();
                observer.run();
            }

            @Override
            protected void implCloseChannel() {
                // there is nothing to close
            }
        };
    }

    @Override
    public void makeDirectory(Path directory) throws IOException {
        DiskNode there = find(directory);
        if (there instanceof FileNode) {
            throw new FileAlreadyExistsException(directory.toString());
        }
        if (there == null) {
            parent(directory).put(name(directory), new DirectoryNode());
            observer.run();
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        DiskNode moved = require(from);
        if (moved instanceof DirectoryNode || find(to) instanceof DirectoryNode) {
            throw new UnsupportedOperationException("only files are renamed");
        }
        DirectoryNode source = parent(from);
        DirectoryNode target = parent(to);
        if (source == target) {
            target.rename(name(from), name(to), moved);
        } else {
            target.put(name(to), moved);
            source.remove(name(from));
        }
        observer.run();
    }

    @Override
    public void delete(Path path) throws IOException {
        if (require(path) instanceof DirectoryNode directory
                && !directory.names().isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        parent(path).remove(name(path));
        observer.run();
    }

    @Override
    public boolean exists(Path path) {
        return find(path) != null;
    }

    @Override
    public boolean isDirectory(Path path) {
        return find(path) instanceof DirectoryNode;
    }

    @Override
    public long size(Path path) throws IOException {
        return require(path) instanceof FileNode file ? file.size() : 0;
    }

    @Override
    public List<Path> list(Path path) throws IOException {
        return directory(path).names().keySet().stream().map(path::resolve).toList();
    }

    @Override
    public void forceDirectory(Path path) throws IOException {
        directory(path).force();
        observer.run();
    }

    @Override
    public long usableSpace(Path directory) {
        return ROOM;
    }
}
