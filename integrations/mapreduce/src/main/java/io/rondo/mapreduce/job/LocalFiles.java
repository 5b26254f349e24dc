package io.rondo.mapreduce.job;

import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.disk.LocalStorage;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.attribute.FileTime;
import java.security.Principal;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;
import org.apache.hadoop.util.functional.InvocationRaisingIOE;

/**
 * Hadoop's local file system, with the same files and checksums, but faster. Without its native library the original
 * starts {@code chmod} for each file that it writes and {@code ls} for each that it lists, and it reads and writes 4 KiB
 * at a time.
 */
public class LocalFiles extends LocalFileSystem {
    private static final String KEY = "fs.file.impl";
    private static final int BUFFER = 64 << 10;

    public LocalFiles() {
        this(new Raw());
    }

    protected LocalFiles(FileSystem raw) {
        super(raw);
    }

    /** Makes this the file system of {@code file:} in {@code target}, unless {@code given} names one. */
    public static void choose(Configuration given, Configuration target) {
        if (given.get(KEY) == null
                && FileSystems.getDefault().supportedFileAttributeViews().contains("unix")) {
            target.set(KEY, LocalFiles.class.getName());
        }
    }

    @Override
    public FSDataInputStream open(Path file, int bufferSize) throws IOException {
        long length = getFileStatus(file).getLen();
        return super.open(file, (int) Math.max(bufferSize, Math.min(BUFFER, length)));
    }

    @Override
    public FSDataOutputStream create(
            Path file,
            FsPermission permission,
            boolean overwrite,
            int bufferSize,
            short replication,
            long blockSize,
            Progressable progress)
            throws IOException {
        return super.create(
                file, permission, overwrite, Math.max(bufferSize, BUFFER), replication, blockSize, progress);
    }

    /** What goes wrong is left to the original, so that it fails in the same way. */
    private static final class Raw extends RawLocalFileSystem {
        private static final String ATTRIBUTES =
                "unix:size,isDirectory,lastModifiedTime,lastAccessTime,mode,owner,group";
        /** Reading, writing and executing for all three, and the sticky bit. */
        private static final int PERMISSION_BITS = 01777;

        private static final int SET_ID_BITS = 06000;
        /** In the path of each file that an attempt writes for {@code FileOutputCommitter}. */
        private static final String OF_ATTEMPT = "/_temporary/attempt_";

        @Override
        public FileStatus getFileStatus(Path path) throws IOException {
            File file = pathToFile(path);
            if (!file.exists()) {
                return super.getFileStatus(path);
            }
            Map<String, Object> found;
            try {
                found = Files.readAttributes(file.toPath(), ATTRIBUTES);
            } catch (IOException | InvalidPathException e) {
                return super.getFileStatus(path);
            }
            return new FileStatus(
                    (Long) found.get("size"),
                    (Boolean) found.get("isDirectory"),
                    1,
                    getDefaultBlockSize(path),
                    ((FileTime) found.get("lastModifiedTime")).toMillis(),
                    ((FileTime) found.get("lastAccessTime")).toMillis(),
                    new FsPermission((short) ((Integer) found.get("mode") & PERMISSION_BITS)),
                    ((Principal) found.get("owner")).getName(),
                    ((Principal) found.get("group")).getName(),
                    new Path(file.getPath()).makeQualified(getUri(), getWorkingDirectory()));
        }

        /**
         * A task's output must be on the disk before it is committed, so it is written as the engine writes its own: while
         * the task computes.
         */
        @Override
        protected OutputStream createOutputStreamWithMode(Path path, boolean append, FsPermission permission)
                throws IOException {
            File file = pathToFile(path);
            if (append || !file.getPath().contains(OF_ATTEMPT) || isChecksumFile(path) || file.exists()) {
                return super.createOutputStreamWithMode(path, append, permission);
            }
            OutputStream out = new DurableStream(
                    new LocalStorage().create(file.toPath().toUri().toString()));
            try {
                FsPermission wanted = permission == null ? FsPermission.getFileDefault() : permission;
                setPermission(path, wanted.applyUMask(FsPermission.getUMask(getConf())));
            } catch (IOException e) {
                out.close();
                throw e;
            }
            return out;
        }

        /** Like {@code chmod}, it leaves a directory the bit by which its files inherit its group. */
        @Override
        public void setPermission(Path path, FsPermission permission) throws IOException {
            try {
                java.nio.file.Path file = pathToFile(path).toPath();
                int kept = Files.isDirectory(file) ? (Integer) Files.getAttribute(file, "unix:mode") & SET_ID_BITS : 0;
                Files.setAttribute(file, "unix:mode", kept | (permission.toShort() & PERMISSION_BITS));
            } catch (IOException | InvalidPathException e) {
                super.setPermission(path, permission);
            }
        }
    }

    /** Like Hadoop's stream, it works on a thread that has been interrupted, which would close a channel. */
    private static final class DurableStream extends OutputStream {
        private final OutputFile file;

        DurableStream(OutputFile file) {
            this.file = file;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            uninterrupted(() -> file.write(bytes, offset, length));
        }

        @Override
        public void close() throws IOException {
            uninterrupted(file::close);
        }

        private static void uninterrupted(InvocationRaisingIOE step) throws IOException {
            boolean interrupted = Thread.interrupted();
            try {
                step.apply();
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
