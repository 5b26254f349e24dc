package io.rondo.dfs.hadoop;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.security.PrivilegedExceptionAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.zip.CRC32;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LeaseRecoverable;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;

/**
 * A file system under comparison, with the two clients and the open streams of one sequence of {@link Operations}. The sequence
 * has a directory of its own, and its paths are relative to that directory. One thread uses a subject.
 */
abstract class Subject implements AutoCloseable {
    /** Times below this one were set by an operation. Later ones come from a clock, and are not compared. */
    static final int SET_TIMES = 1_000_000;

    /** The superuser's client, which sets quotas, takes snapshots and looks at the results. */
    final FileSystem admin;

    final Path top = new Path("/oracle-" + UUID.randomUUID());

    private final Map<String, FileSystem> clients = new HashMap<>();
    private final Map<Integer, Writer> writers = new HashMap<>();
    private final Map<Integer, Reader> readers = new HashMap<>();
    private boolean tookSnapshots;

    /** The inode numbers in the order of their first sight, in which both file systems must agree. */
    private final List<Long> inodes = new ArrayList<>();

    /** The files that have had a stream and the directories that have had a snapshot, whose times are not compared. */
    private final Set<Long> untimed = new HashSet<>();

    record Writer(String client, FSDataOutputStream out, long inode) {}

    private record Reader(String client, FSDataInputStream in, long inode, byte[] atOpening) {}

    Subject(FileSystem admin) throws IOException {
        this.admin = admin;
        admin.mkdirs(top);
        admin.setPermission(top, new FsPermission("777"));
        admin.setOwner(top, "ada", "staff");
    }

    abstract long inode(FileStatus status);

    /** Returns the path with the other spelling of the file system: with its address, or without. */
    abstract Path respelled(Path path);

    /** Makes a directory appear at once, as a job's output of {@code ada} does. */
    abstract void publish(Path directory, Map<String, byte[]> files) throws IOException;

    /** Returns the client of a name such as {@code ada1}, which belongs to the user {@code ada}. */
    final FileSystem client(String name) throws IOException {
        if (!clients.containsKey(name)) {
            clients.put(name, connect(name.replaceAll("\\d", "")));
        }
        return clients.get(name);
    }

    /** With a umask of 0, one user's operations on another's files are not all refused. */
    private FileSystem connect(String user) throws IOException {
        Configuration conf = new Configuration(admin.getConf());
        FsPermission.setUMask(conf, new FsPermission("000"));
        try {
            return UserGroupInformation.createUserForTesting(user, new String[] {"staff"})
                    .doAs((PrivilegedExceptionAction<FileSystem>) () -> FileSystem.newInstance(admin.getUri(), conf));
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
    }

    final Path path(String relative) {
        return relative.isEmpty() ? top : new Path(top, relative);
    }

    FSDataOutputStream create(String client, Path path, boolean overwrite) throws IOException {
        return removing(client, () -> client(client).create(path, overwrite));
    }

    FSDataOutputStream append(String client, Path path) throws IOException {
        return client(client).append(path);
    }

    /** An append that fails must leave the file's time, whether it fails at its opening or later. */
    final void appended(Path path) throws IOException {
        untimed.add(inode(admin.getFileStatus(path)));
    }

    void write(FSDataOutputStream out, byte[] bytes) throws IOException {
        out.write(bytes);
    }

    /** Gives a stream the bytes that {@link #write} has held back. */
    void passOn(FSDataOutputStream out) throws IOException {}

    void sync(FSDataOutputStream out) throws IOException {
        out.hsync();
    }

    void close(FSDataOutputStream out) throws IOException {
        out.close();
    }

    void recoverLease(String client, Path path) throws IOException {
        ((LeaseRecoverable) client(client)).recoverLease(path);
    }

    void truncate(String client, Path path, long length) throws IOException {
        boolean noEffect = find(path).filter(file -> file.getLen() == length).isPresent();
        (noEffect ? admin : client(client)).truncate(path, length);
    }

    final boolean rename(String client, Path from, Path to, boolean respelled) throws IOException {
        boolean noEffect = to.equals(from) || to.equals(from.getParent());
        return (noEffect ? admin : client(client)).rename(from, respelled ? respelled(to) : to);
    }

    void concat(String client, Path target, Path source) throws IOException {
        client(client).concat(target, new Path[] {source});
    }

    boolean mkdirs(String client, Path path) throws IOException {
        return client(client).mkdirs(path);
    }

    void createSnapshot(Path directory, String name) throws IOException {
        admin.createSnapshot(directory, name);
        tookSnapshots = true;
        untimed.add(inode(admin.getFileStatus(directory)));
    }

    void deleteSnapshot(Path directory, String name) throws IOException {
        admin.deleteSnapshot(directory, name);
    }

    final boolean hasTakenSnapshots() {
        return tookSnapshots;
    }

    final void keep(int stream, String client, Path path, FSDataOutputStream out) throws IOException {
        writers.put(stream, new Writer(client, out, inode(admin.getFileStatus(path))));
        untimed.add(writers.get(stream).inode());
    }

    final List<FSDataOutputStream> streamsOf(Path file) throws IOException {
        long inode = inode(admin.getFileStatus(file));
        return writers.values().stream()
                .filter(writer -> writer.inode() == inode)
                .map(Writer::out)
                .toList();
    }

    /** Runs an operation that may remove files, and ends the client's own streams of those files in whatever way. */
    final <T> T removing(String client, HadoopExceptions.Call<T> operation) throws IOException {
        List<Integer> own = streamsWithFiles(client);
        T result = operation.run();
        own.removeAll(streamsWithFiles(client));
        for (int stream : own) {
            ignoringLoss(writers.remove(stream).out());
        }
        return result;
    }

    private List<Integer> streamsWithFiles(String client) throws IOException {
        List<Integer> streams = new ArrayList<>(writers.keySet());
        streams.removeIf(stream -> !writers.get(stream).client().equals(client));
        if (!streams.isEmpty()) {
            List<Long> present = below(top).stream().map(this::inode).toList();
            streams.removeIf(stream -> !present.contains(writers.get(stream).inode()));
        }
        return streams;
    }

    /** Returns null if the stream was refused or has ended. */
    final Writer writer(int stream) {
        return writers.get(stream);
    }

    /** A writer around a stream flushes it when that is closed already. */
    final void closeWriter(int stream) throws IOException {
        Writer writer = writers.remove(stream);
        if (writer != null) {
            close(writer.out());
            writer.out().flush();
        }
    }

    /** Closes a client with the streams that it has left open. Its next operation connects again. */
    final void disconnect(String client) {
        for (Writer writer : writers.values()) {
            if (writer.client().equals(client)) {
                ignoringLoss(() -> passOn(writer.out()));
            }
        }
        writers.values().removeIf(writer -> writer.client().equals(client));
        readers.values().removeIf(reader -> reader.client().equals(client));
        if (clients.containsKey(client)) {
            ignoringLoss(clients.remove(client));
        }
    }

    private static void ignoringLoss(Closeable ending) {
        try {
            ending.close();
        } catch (IOException lostStream) {
            FileSystem.LOG.debug("the files show what a client's streams have lost", lostStream);
        }
    }

    final void openReader(int stream, String client, Path path) throws IOException {
        FSDataInputStream in = client(client).open(path);
        readers.put(stream, new Reader(client, in, inode(admin.getFileStatus(path)), bytes(admin, path)));
    }

    /** A reader gets the bytes that its file had at the opening. Once the file has lost them, the reader may fail instead. */
    final String finishReader(int stream) throws IOException {
        Reader reader = readers.remove(stream);
        if (reader == null) {
            return "no stream";
        }
        try (FSDataInputStream in = reader.in()) {
            byte[] read = in.readNBytes(reader.atOpening().length);
            return Arrays.equals(read, reader.atOpening()) || !isIntact(reader) && mayMisread()
                    ? "the bytes at the opening"
                    : "other bytes";
        } catch (IOException e) {
            if (isIntact(reader)) {
                throw e;
            }
            return "the bytes at the opening";
        }
    }

    /** Whether a reader may get other bytes after its file was replaced or truncated. */
    boolean mayMisread() {
        return false;
    }

    private boolean isIntact(Reader reader) throws IOException {
        for (FileStatus status : below(top)) {
            if (inode(status) == reader.inode() && status.getLen() >= reader.atOpening().length) {
                byte[] now = Arrays.copyOf(bytes(admin, status.getPath()), reader.atOpening().length);
                return Arrays.equals(now, reader.atOpening());
            }
        }
        return false;
    }

    /** HDFS denies even the superuser a path below a file. */
    final Optional<FileStatus> find(Path path) throws IOException {
        try {
            return Optional.of(admin.getFileStatus(path));
        } catch (FileNotFoundException | AccessControlException missing) {
            return Optional.empty();
        }
    }

    private boolean isOpen(FileStatus status) throws IOException {
        return status.isFile() && !((LeaseRecoverable) admin).isFileClosed(status.getPath());
    }

    final List<FileStatus> below(Path directory) throws IOException {
        List<FileStatus> found = new ArrayList<>();
        for (FileStatus status : admin.listStatus(directory)) {
            found.add(status);
            if (status.isDirectory()) {
                found.addAll(below(status.getPath()));
            }
        }
        return found;
    }

    /** Describes each entry in a line, with its attributes, identity and bytes, and then each snapshot. */
    final List<String> tree() throws IOException {
        List<String> lines = new ArrayList<>();
        List<FileStatus> live = below(top);
        live.add(0, admin.getFileStatus(top));
        TreeSet<Path> captured = new TreeSet<>();
        for (FileStatus status : live) {
            if (!inodes.contains(inode(status))) {
                inodes.add(inode(status));
            }
            lines.add(withBytes(status) + " #" + inodes.indexOf(inode(status)) + (isOpen(status) ? " open" : ""));
            if (status.isDirectory() && hasTakenSnapshots()) {
                for (String name : Operations.SNAPSHOTS) {
                    captured.add(new Path(status.getPath(), ".snapshot/" + name));
                }
            }
        }
        for (Path snapshot : captured) {
            if (admin.exists(snapshot)) {
                lines.add(relative(snapshot));
                for (FileStatus status : below(snapshot)) {
                    lines.add(withBytes(status));
                }
            }
        }
        return lines;
    }

    private String withBytes(FileStatus status) throws IOException {
        return describe(status) + (status.isFile() ? " " + digest(bytes(admin, status.getPath())) : "");
    }

    final String describe(FileStatus status) {
        boolean timed = status.getModificationTime() < SET_TIMES
                && !untimed.contains(inode(status))
                && !status.getPath().toString().contains("/.snapshot/");
        return String.join(
                " ",
                relative(status.getPath()) + (status.isDirectory() ? "/" : " of " + status.getLen()),
                status.getPermission().toString(),
                status.getOwner() + ":" + status.getGroup(),
                timed ? "at " + status.getModificationTime() : "recent");
    }

    private String relative(Path path) {
        return "." + path.toUri().getPath().substring(top.toString().length());
    }

    static byte[] bytes(FileSystem fs, Path path) throws IOException {
        try (FSDataInputStream in = fs.open(path)) {
            return in.readAllBytes();
        }
    }

    static String digest(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return bytes.length + " bytes with the CRC " + Long.toHexString(crc.getValue());
    }

    @Override
    public void close() {
        List.copyOf(clients.keySet()).forEach(this::disconnect);
        try {
            List<FileStatus> all = below(top);
            all.add(admin.getFileStatus(top));
            for (FileStatus status : all) {
                for (String name : Operations.SNAPSHOTS) {
                    if (status.isDirectory()
                            && hasTakenSnapshots()
                            && admin.exists(new Path(status.getPath(), ".snapshot/" + name))) {
                        admin.deleteSnapshot(status.getPath(), name);
                    }
                }
            }
            admin.delete(top, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
