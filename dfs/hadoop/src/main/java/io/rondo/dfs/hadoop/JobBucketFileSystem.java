package io.rondo.dfs.hadoop;

import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.io.IOUtils;

/** A bucket for Hadoop's jobs. As with S3A, a directory may be marked by an empty object, and a rename copies. */
final class JobBucketFileSystem extends BucketFileSystem {
    private static final long BLOCK = 32L << 20;

    @Override
    BucketStorage connect(String root, Configuration conf) {
        return JobFileSystems.bucket(root, conf);
    }

    @Override
    public String getScheme() {
        return getUri().getScheme();
    }

    @Override
    public void setWorkingDirectory(Path directory) {} // Hadoop calls it for the default file system

    /** Input formats cut files into splits of this size. */
    @Override
    long blockSize() {
        return getConf().getLongBytes("fs.s3a.block.size", BLOCK);
    }

    /** An output that is only reserved is not there yet. */
    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        FileStatus status = super.getFileStatus(path);
        String uri = uri(path);
        if (status.isDirectory()
                && !status.getPath().isRoot()
                && worded(() -> storage().stat(uri + "/" + BucketLayout.HIDDEN).isPresent()
                        && storage().list(uri).size() == 1)) {
            throw new FileNotFoundException("`" + uri + "': No such file or directory");
        }
        return status;
    }

    @Override
    public boolean mkdirs(Path path, FsPermission permission) throws IOException {
        String uri = uri(path);
        Optional<Entry> present = worded(() -> storage().stat(uri));
        if (present.isEmpty()) {
            perform(() -> storage().put(storage().resolve(uri, ""), new byte[0]));
        } else if (!present.get().directory()) {
            throw new org.apache.hadoop.fs.FileAlreadyExistsException(uri + " is a file");
        }
        return true;
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        try {
            return super.delete(path, recursive || (getFileStatus(path).isDirectory() && listStatus(path).length == 0));
        } catch (FileNotFoundException e) {
            return false;
        }
    }

    @Override
    public boolean rename(Path from, Path to) throws IOException {
        if (isCopying(from)) {
            return super.rename(from, to);
        }
        Path target = exists(to) && getFileStatus(to).isDirectory() ? ColonNames.child(to, from.getName()) : to;
        if (!exists(from) || exists(target) || uri(target).startsWith(uri(from) + "/")) {
            return false;
        }
        copy(getFileStatus(from), target);
        return delete(from, true);
    }

    private void copy(FileStatus source, Path target) throws IOException {
        if (source.isDirectory()) {
            FileStatus[] children = listStatus(source.getPath());
            for (FileStatus child : children) {
                copy(child, ColonNames.child(target, child.getPath().getName()));
            }
            if (children.length == 0) {
                mkdirs(target);
            }
            return;
        }
        try (InputStream in = open(source.getPath())) {
            OutputStream out = create(target);
            IOUtils.copyBytes(in, out, 1 << 16);
            out.close(); // not after a failure, since it makes the object appear
        }
    }
}
