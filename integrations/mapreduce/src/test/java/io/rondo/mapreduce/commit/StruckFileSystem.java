package io.rondo.mapreduce.commit;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.function.BooleanSupplier;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;

/** Local files under the scheme {@code struck}, with the renames of HDFS. A test strikes before each change. */
public final class StruckFileSystem extends RawLocalFileSystem {
    static final ThreadLocal<Runnable> BEFORE_CHANGE = ThreadLocal.withInitial(() -> () -> {});

    /** Whether to report success for a rename or deletion, and not do it. */
    static final ThreadLocal<BooleanSupplier> PRETENDS = ThreadLocal.withInitial(() -> () -> false);

    static Path of(java.nio.file.Path file) {
        return new Path("struck", null, file.toString());
    }

    @Override
    public URI getUri() {
        return URI.create("struck:///");
    }

    @Override
    public String getScheme() {
        return "struck";
    }

    @Override
    public void setPermission(Path path, FsPermission permission) {} // Hadoop would start chmod

    @Override
    public void access(Path path, org.apache.hadoop.fs.permission.FsAction mode) {}

    /** Hadoop's own status finds permissions only for the scheme {@code file}. */
    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        FileStatus own = super.getFileStatus(path);
        return new FileStatus(
                own.getLen(), own.isDirectory(), 1, own.getBlockSize(), own.getModificationTime(), own.getPath());
    }

    @Override
    public boolean mkdirs(Path path) throws IOException {
        if (!exists(path)) {
            BEFORE_CHANGE.get().run();
        }
        Files.createDirectories(pathToFile(path).toPath());
        return true;
    }

    @Override
    protected OutputStream createOutputStreamWithMode(Path path, boolean append, FsPermission permission)
            throws IOException {
        BEFORE_CHANGE.get().run();
        Files.createDirectories(pathToFile(path).toPath().getParent());
        return super.createOutputStreamWithMode(path, append, permission);
    }

    @Override
    public boolean rename(Path from, Path to) {
        BEFORE_CHANGE.get().run();
        return PRETENDS.get().getAsBoolean() || pathToFile(from).renameTo(pathToFile(to));
    }

    @Override
    @SuppressWarnings("deprecation")
    protected void rename(Path from, Path to, Options.Rename... options) throws IOException {
        BEFORE_CHANGE.get().run();
        if (options[0] == Options.Rename.NONE && exists(to)) {
            throw new org.apache.hadoop.fs.FileAlreadyExistsException(to.toString());
        }
        if (!PRETENDS.get().getAsBoolean()) {
            Files.move(pathToFile(from).toPath(), pathToFile(to).toPath(), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        BEFORE_CHANGE.get().run();
        return PRETENDS.get().getAsBoolean() || super.delete(path, recursive);
    }
}
