package io.rondo.mapreduce.commit;

import io.rondo.mapreduce.job.LocalFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FSDataOutputStreamBuilder;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.FilterFileSystem;
import org.apache.hadoop.fs.FutureDataInputStreamBuilder;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;
import org.apache.hadoop.util.functional.RemoteIterators;

/**
 * The file system of a job's output as a task sees it. What the task makes in the output directory goes where the {@link
 * Redirect} leads. It finds those files there, in front of those of the job's maps, and of any that the directory has
 * already. Other paths are left alone.
 */
public final class RedirectingFileSystem extends FilterFileSystem {
    private Redirect redirect;
    private FileSystem ofHidden;

    /** For {@code file:}, whose file system Hadoop casts to this class. */
    public static final class Local extends LocalFiles {
        public Local() {
            super(new RedirectingFileSystem());
        }

        @Override
        public void initialize(URI name, Configuration conf) throws IOException {
            fs.initialize(name, conf);
            super.initialize(name, conf);
        }

        @Override
        public File pathToFile(Path path) {
            RedirectingFileSystem files = (RedirectingFileSystem) fs;
            try {
                return ((RawLocalFileSystem) files.fs).pathToFile(files.existing(path).path);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Target(FileSystem files, Path path) {}

    @Override
    public void initialize(URI name, Configuration conf) throws IOException {
        redirect = Redirect.in(conf);
        Configuration plain = redirect.without(conf);
        FileSystem real = FileSystem.get(name, plain);
        fs = real instanceof LocalFileSystem checksummed ? checksummed.getRaw() : real;
        boolean same = fs.getUri().getScheme().equals(redirect.hidden().toUri().getScheme());
        ofHidden = same ? fs : redirect.hidden().getFileSystem(plain);
        setConf(conf);
        super.initialize(name, conf);
    }

    @Override
    public String getScheme() {
        return fs.getUri().getScheme();
    }

    private Optional<Path> follow(Path path) {
        return redirect.follow(path, fs);
    }

    /** Where a file of this name is made. */
    private Target fresh(Path path) throws IOException {
        Optional<Path> hidden = follow(path);
        if (hidden.isEmpty()) {
            return new Target(fs, path);
        } else if (ofHidden != fs && !ofHidden.exists(redirect.hidden().getParent())) {
            throw new IOException(path + " cannot be written with the file system or configuration of a task that has"
                    + " ended. Take them from the task's context, and keep them in no static field.");
        }
        return new Target(ofHidden, hidden.get());
    }

    /** Where the file of this name is. */
    private Target existing(Path path) throws IOException {
        Optional<Path> hidden = follow(path);
        return hidden.isPresent() && ofHidden.exists(hidden.get())
                ? new Target(ofHidden, hidden.get())
                : new Target(fs, ofMaps(path).orElse(path));
    }

    private Optional<Path> ofMaps(Path path) throws IOException {
        Optional<Path> copy = redirect.followToMaps(path, fs);
        return copy.isPresent() && fs.exists(copy.get()) ? copy : Optional.empty();
    }

    /** Where the file of this name is changed. A change of a copy would not reach the output. */
    private Target changed(Path path) throws IOException {
        if (ofMaps(path).isPresent()) {
            throw new IOException(path + " was written by a map, and waits in a bucket for the job's commit, so"
                    + " reducers can only read it. To change it, set mapreduce.rondo.output-in-place=true.");
        }
        return existing(path);
    }

    private FileStatus shownAs(Path path, FileStatus status) {
        return new FileStatus(
                status.getLen(),
                status.isDirectory(),
                status.getReplication(),
                status.getBlockSize(),
                status.getModificationTime(),
                status.getAccessTime(),
                status.getPermission(),
                status.getOwner(),
                status.getGroup(),
                makeQualified(path));
    }

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        Target at = existing(path);
        FileStatus status = at.files.getFileStatus(at.path);
        return at.path.equals(path) ? status : shownAs(path, status);
    }

    @Override
    public FileStatus getFileLinkStatus(Path path) throws IOException {
        return follow(path).isEmpty() ? fs.getFileLinkStatus(path) : getFileStatus(path);
    }

    @Override
    public Path resolvePath(Path path) throws IOException {
        return follow(path).isEmpty()
                ? fs.resolvePath(path)
                : getFileStatus(path).getPath();
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        Target at = existing(path);
        if (at.path.equals(path)) {
            return fs.listStatus(path);
        } else if (!at.files.getFileStatus(at.path).isDirectory()) {
            return new FileStatus[] {getFileStatus(path)};
        }
        Map<String, FileStatus> byName = new TreeMap<>();
        for (FileStatus old : fs.exists(path) ? fs.listStatus(path) : new FileStatus[0]) {
            byName.put(old.getPath().getName(), old);
        }
        Optional<Path> copies = ofMaps(path).filter(directory -> !directory.equals(at.path));
        List<FileStatus> made = new ArrayList<>(copies.isPresent() ? List.of(fs.listStatus(copies.get())) : List.of());
        made.addAll(List.of(at.files.listStatus(at.path)));
        for (FileStatus file : made) {
            String name = file.getPath().getName();
            byName.put(name, shownAs(Directories.child(path, name), file));
        }
        return byName.values().toArray(FileStatus[]::new);
    }

    @Override
    public RemoteIterator<FileStatus> listStatusIterator(Path path) throws IOException {
        return follow(path).isEmpty()
                ? fs.listStatusIterator(path)
                : RemoteIterators.remoteIteratorFromArray(listStatus(path));
    }

    @Override
    public RemoteIterator<LocatedFileStatus> listLocatedStatus(Path path) throws IOException {
        return follow(path).isEmpty()
                ? fs.listLocatedStatus(path)
                : RemoteIterators.mappingRemoteIterator(
                        listStatusIterator(path),
                        file -> new LocatedFileStatus(
                                file, file.isFile() ? getFileBlockLocations(file, 0, file.getLen()) : null));
    }

    @Override
    public BlockLocation[] getFileBlockLocations(FileStatus file, long start, long length) throws IOException {
        Target at = file == null ? null : existing(file.getPath());
        return at == null || at.path.equals(file.getPath())
                ? fs.getFileBlockLocations(file, start, length)
                : at.files.getFileBlockLocations(at.path, start, length);
    }

    @Override
    public boolean rename(Path from, Path to) throws IOException {
        Target source = changed(from);
        Target target = renamed(to);
        return source.files == target.files
                ? source.files.rename(source.path, target.path)
                : FileUtil.copy(source.files, source.path, target.files, target.path, true, false, getConf());
    }

    @Override
    @SuppressWarnings("deprecation") // it is the only rename that throws
    protected void rename(Path from, Path to, Options.Rename... options) throws IOException {
        Target source = changed(from);
        Target target = renamed(to);
        if (source.files == target.files) {
            FileUtil.rename(source.files, source.path, target.path, options);
        } else {
            boolean overwrite = List.of(options).contains(Options.Rename.OVERWRITE);
            FileUtil.copy(source.files, source.path, target.files, target.path, true, overwrite, getConf());
        }
    }

    /** A rename needs the directory that it moves into, which may so far be only in the real output. */
    private Target renamed(Path to) throws IOException {
        if (follow(to).isPresent()) {
            for (Path directory : List.of(makeQualified(to).getParent(), to)) {
                if (follow(directory).isPresent()
                        && fs.exists(directory)
                        && fs.getFileStatus(directory).isDirectory()) {
                    mkdirs(directory);
                }
            }
        }
        return fresh(to);
    }

    @Override
    public void concat(Path path, Path[] sources) throws IOException {
        Path[] real = new Path[sources.length];
        for (int i = 0; i < real.length; i++) {
            real[i] = existing(sources[i]).path;
        }
        Target at = existing(path);
        at.files.concat(at.path, real);
    }

    @Override
    public void copyFromLocalFile(boolean move, Path from, Path to) throws IOException {
        copyFromLocalFile(move, true, from, to);
    }

    @Override
    public void copyFromLocalFile(boolean move, boolean overwrite, Path from, Path to) throws IOException {
        FileUtil.copy(getLocal(getConf()), from, this, to, move, overwrite, getConf());
    }

    @Override
    public void copyFromLocalFile(boolean move, boolean overwrite, Path[] from, Path to) throws IOException {
        FileUtil.copy(getLocal(getConf()), from, this, to, move, overwrite, getConf());
    }

    @Override
    public void copyToLocalFile(boolean move, Path from, Path to) throws IOException {
        Target at = move ? changed(from) : existing(from);
        at.files.copyToLocalFile(move, at.path, to);
    }

    @Override
    public FSDataOutputStreamBuilder<?, ?> createFile(Path path) {
        return follow(path).isEmpty()
                ? fs.createFile(path)
                : createDataOutputStreamBuilder(this, path).create().overwrite(true);
    }

    @Override
    public FSDataOutputStreamBuilder<?, ?> appendFile(Path path) {
        return follow(path).isEmpty()
                ? fs.appendFile(path)
                : createDataOutputStreamBuilder(this, path).append();
    }

    @Override
    public FSDataOutputStream create(
            Path path,
            FsPermission permission,
            boolean overwrite,
            int buffer,
            short replication,
            long blockSize,
            Progressable progress)
            throws IOException {
        Target at = fresh(path);
        return at.files.create(at.path, permission, overwrite, buffer, replication, blockSize, progress);
    }

    @Override
    public FSDataOutputStream create(
            Path path,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int buffer,
            short replication,
            long blockSize,
            Progressable progress,
            Options.ChecksumOpt checksum)
            throws IOException {
        Target at = fresh(path);
        return at.files.create(at.path, permission, flags, buffer, replication, blockSize, progress, checksum);
    }

    @Override
    public FSDataOutputStream createNonRecursive(
            Path path,
            FsPermission permission,
            EnumSet<CreateFlag> flags,
            int buffer,
            short replication,
            long blockSize,
            Progressable progress)
            throws IOException {
        Target at = fresh(path);
        return at.files.createNonRecursive(at.path, permission, flags, buffer, replication, blockSize, progress);
    }

    @Override
    public boolean mkdirs(Path path) throws IOException {
        Target at = fresh(path);
        return at.files.mkdirs(at.path);
    }

    @Override
    public boolean mkdirs(Path path, FsPermission permission) throws IOException {
        Target at = fresh(path);
        return at.files.mkdirs(at.path, permission);
    }

    @Override
    public Path startLocalOutput(Path path, Path temporary) throws IOException {
        Target at = fresh(path);
        return at.files.startLocalOutput(at.path, temporary);
    }

    @Override
    public void completeLocalOutput(Path path, Path temporary) throws IOException {
        Target at = fresh(path);
        at.files.completeLocalOutput(at.path, temporary);
    }

    @Override
    public FSDataInputStream open(Path path, int buffer) throws IOException {
        Target at = existing(path);
        return at.files.open(at.path, buffer);
    }

    @Override
    public FutureDataInputStreamBuilder openFile(Path path) throws IOException {
        Target at = existing(path);
        return at.files.openFile(at.path);
    }

    @Override
    public FSDataOutputStream append(Path path, int buffer, Progressable progress) throws IOException {
        Target at = changed(path);
        return at.files.append(at.path, buffer, progress);
    }

    @Override
    public boolean truncate(Path path, long length) throws IOException {
        Target at = changed(path);
        return at.files.truncate(at.path, length);
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        Target at = changed(path);
        return at.files.delete(at.path, recursive);
    }

    @Override
    public FileChecksum getFileChecksum(Path path) throws IOException {
        Target at = existing(path);
        return at.files.getFileChecksum(at.path);
    }

    @Override
    public FileChecksum getFileChecksum(Path path, long length) throws IOException {
        Target at = existing(path);
        return at.files.getFileChecksum(at.path, length);
    }

    @Override
    public void access(Path path, FsAction mode) throws IOException {
        Target at = existing(path);
        at.files.access(at.path, mode);
    }

    @Override
    public void setPermission(Path path, FsPermission permission) throws IOException {
        Target at = existing(path);
        at.files.setPermission(at.path, permission);
    }

    @Override
    public void setOwner(Path path, String user, String group) throws IOException {
        Target at = existing(path);
        at.files.setOwner(at.path, user, group);
    }

    @Override
    public void setTimes(Path path, long modified, long accessed) throws IOException {
        Target at = existing(path);
        at.files.setTimes(at.path, modified, accessed);
    }

    @Override
    public boolean setReplication(Path path, short replication) throws IOException {
        Target at = existing(path);
        return at.files.setReplication(at.path, replication);
    }

    /** The real file system is shared with other tasks. */
    @Override
    public void close() {}
}
