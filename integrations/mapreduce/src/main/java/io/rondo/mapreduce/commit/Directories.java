package io.rondo.mapreduce.commit;

import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.hadoop.HadoopProtection;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.disk.Renames;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.Protection;
import io.rondo.engine.data.storage.Usage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;

/**
 * A file system with the guarantees that a commit needs. Hadoop's own {@code rename} may move into its target, or copy,
 * and reports failures by a boolean. Its local file system syncs nothing, and hides checksum files, which are plain files
 * here.
 */
final class Directories {
    private static final int STICKY_BIT = 01000;

    private final FileSystem files;
    private final boolean local;
    private final Protection protection;

    record Child(Path path, boolean directory) {
        boolean isHidden() {
            return path.getName().startsWith("_") || path.getName().startsWith(".");
        }

        /** Whether it is {@code _SUCCESS}, or anything that an input format would read. */
        boolean isOutput() {
            return !isHidden() || path.getName().equals(BucketLayout.SUCCESS);
        }
    }

    Directories(Path any, Configuration conf) throws IOException {
        FileSystem named = any.getFileSystem(conf);
        files = named instanceof LocalFileSystem checksummed ? checksummed.getRaw() : named;
        local = "file".equals(files.getUri().getScheme());
        protection = local ? new LocalStorage().protection() : new HadoopProtection(files);
    }

    /** A name is not parsed, so it may have a colon. */
    static Path child(Path directory, String name) {
        return new Path(directory, new Path(null, null, "./" + name));
    }

    private static java.nio.file.Path onDisk(Path path) {
        return java.nio.file.Path.of(path.toUri().getPath());
    }

    /** Throws if that cannot be told, where Java's own method says no. */
    boolean exists(Path path) throws IOException {
        if (!local) {
            return files.exists(path);
        }
        try {
            Files.readAttributes(onDisk(path), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (FileSystemException e) { // no subclass says that an ancestor is a file
            for (Path above = path.getParent(); above != null; above = above.getParent()) {
                if (Files.isRegularFile(onDisk(above))) {
                    return false;
                }
            }
            throw e;
        }
    }

    boolean isFile(Path path) throws IOException {
        return exists(path) && !files.getFileStatus(path).isDirectory();
    }

    boolean isLink(Path path) {
        return local && Files.isSymbolicLink(onDisk(path));
    }

    /** Sorted by name; empty if the directory is missing. */
    List<Child> list(Path directory) throws IOException {
        try (Stream<Child> children = local
                ? Files.list(onDisk(directory))
                        .map(file ->
                                new Child(child(directory, file.getFileName().toString()), Files.isDirectory(file)))
                : Stream.of(files.listStatus(directory)).map(file -> new Child(file.getPath(), file.isDirectory()))) {
            return children.sorted(Comparator.comparing(Child::path)).toList();
        } catch (NoSuchFileException | NotDirectoryException | FileNotFoundException e) {
            return List.of();
        }
    }

    /** A file at any depth below a directory, and if possible one that an input format would read. */
    Optional<Path> anyFile(Path directory) throws IOException {
        List<Child> children = new ArrayList<>(list(directory));
        children.sort(Comparator.comparing(Child::isHidden));
        for (Child child : children) {
            Optional<Path> file =
                    child.directory() && !isLink(child.path()) ? anyFile(child.path()) : Optional.of(child.path());
            if (file.isPresent()) {
                return file;
            }
        }
        return Optional.empty();
    }

    /** Empty if there is no such file. That of a link is its own. */
    OptionalLong length(Path file) throws IOException {
        if (!exists(file)) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(
                local
                        ? Files.readAttributes(onDisk(file), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                                .size()
                        : files.getFileStatus(file).getLen());
    }

    /** The lengths of the files at any depth below a directory, by their paths within it. */
    Map<String, Long> lengths(Path directory) throws IOException {
        Map<String, Long> lengths = new TreeMap<>();
        for (Child child : list(directory)) {
            String name = child.path().getName();
            if (child.directory() && !isLink(child.path())) {
                lengths(child.path()).forEach((within, length) -> lengths.put(name + "/" + within, length));
            } else {
                length(child.path()).ifPresent(length -> lengths.put(name, length));
            }
        }
        return lengths;
    }

    void make(Path directory) throws IOException {
        if (local && !Files.isDirectory(onDisk(directory))) {
            make(directory.getParent());
            Files.createDirectories(onDisk(directory));
            sync(directory.getParent());
        } else if (!local && !files.mkdirs(directory)) {
            throw new IOException("The directory " + directory + " cannot be made.");
        }
    }

    /** Makes a directory that is no more open than its model, if that is a directory. */
    void makeLike(Path model, Path directory) throws IOException {
        if (exists(model) && !isFile(model)) {
            protection.makeLike(uri(model), uri(directory));
        } else {
            make(directory);
        }
    }

    private String uri(Path path) {
        return local ? onDisk(path).toUri().toString() : path.toString();
    }

    /** Refuses the job if the directory exists and its quota is used up. */
    void requireAnyRoom(Path directory) throws IOException {
        requireRoom(directory, Usage.LEAST);
    }

    /** Refuses the job if a {@link #merge} would exceed a quota. */
    void requireRoomToMerge(Path from, Path into) throws IOException {
        if (!usage(into).equals(Usage.NOTHING)) {
            checkedGrowth(from, into);
        }
    }

    private Usage checkedGrowth(Path from, Path into) throws IOException {
        Usage growth = Usage.NOTHING;
        for (Child child : list(from)) {
            Path target = child(into, child.path().getName());
            growth = child.directory() && exists(target) && !isFile(target)
                    ? growth.plus(checkedGrowth(child.path(), target))
                    : growth.plus(usage(child.path())).minus(usage(target));
        }
        requireRoom(into, growth);
        return growth;
    }

    private void requireRoom(Path directory, Usage growth) throws IOException {
        Usage needed = usage(directory).plus(growth);
        try {
            needed.requireWithinQuota(directory.toString());
        } catch (RondoException e) {
            throw new ConnectorRefusal(e.getMessage());
        }
    }

    private Usage usage(Path path) throws IOException {
        try {
            return protection.usage(uri(path)).orElse(Usage.NOTHING);
        } catch (FileNotFoundException e) {
            return Usage.NOTHING;
        }
    }

    /** Renames a directory atomically and durably. Throws if the target has any content, or if its parent is missing. */
    void move(Path from, Path to) throws IOException {
        rename(from, to, Options.Rename.NONE);
        sync(to.getParent());
        sync(from.getParent());
    }

    private void rename(Path from, Path to, Options.Rename option) throws IOException {
        if (local) {
            Files.move(onDisk(from), onDisk(to), StandardCopyOption.ATOMIC_MOVE);
        } else {
            FileUtil.rename(files, from, to, option);
            if (!exists(to) && exists(from)) {
                throw new IOException("The file system has accepted the rename of " + from + ", but not done it.");
            }
        }
    }

    /**
     * Moves what is in one directory into another, where it replaces files of the same names. Each file is in one of the
     * two at any time, so this may be interrupted and repeated, or run twice at once. It returns only if no file is left,
     * so the caller may delete the first.
     */
    void merge(Path from, Path into) throws IOException {
        moveChildren(from, into);
        Optional<Path> left = anyFile(from);
        if (left.isPresent()) {
            throw new IOException(left.get() + " is still there after it was moved to " + into + ".");
        }
    }

    private void moveChildren(Path from, Path into) throws IOException {
        List<Child> children = new ArrayList<>(list(from));
        children.sort(Comparator.comparing(child -> child.path().getName().equals(BucketLayout.SUCCESS)));
        for (Child child : children) {
            Path target = child(into, child.path().getName());
            if (exists(target) && isFile(target) == child.directory()) {
                delete(target);
            }
            if (child.directory() && exists(target)) {
                moveChildren(child.path(), target);
            } else {
                rename(child.path(), target, child.directory() ? Options.Rename.NONE : Options.Rename.OVERWRITE);
            }
        }
        if (!children.isEmpty()) {
            sync(into);
        }
    }

    /** Deletes a file or tree, if it exists. */
    void delete(Path path) throws IOException {
        if (exists(path)) {
            files.delete(path, true);
            if (exists(path)) {
                throw new IOException(path + " cannot be deleted.");
            }
        }
    }

    /** Returns false if the directory has any content. */
    boolean deleteIfEmpty(Path directory) throws IOException {
        try {
            return local ? Files.deleteIfExists(onDisk(directory)) : files.delete(directory, false);
        } catch (DirectoryNotEmptyException | PathIsNotEmptyDirectoryException e) {
            return false;
        }
    }

    /** Creates an empty file, and returns false if it was there. */
    boolean createFirst(Path file) throws IOException {
        try {
            if (local) {
                Files.createFile(onDisk(file));
            } else {
                files.create(file, false).close();
            }
        } catch (java.nio.file.FileAlreadyExistsException | org.apache.hadoop.fs.FileAlreadyExistsException e) {
            return false;
        }
        sync(file.getParent());
        return true;
    }

    /** Readers find the file whole or not at all. */
    void write(Path file, byte[] content) throws IOException {
        Path partial = file.suffix("." + UUID.randomUUID());
        try (OutputStream out = local ? Files.newOutputStream(onDisk(partial)) : files.create(partial)) {
            out.write(content);
        }
        sync(partial);
        rename(partial, file, Options.Rename.OVERWRITE);
        sync(file.getParent());
    }

    Optional<byte[]> read(Path file) throws IOException {
        try (InputStream in = local ? Files.newInputStream(onDisk(file)) : files.open(file)) {
            return Optional.of(in.readAllBytes());
        } catch (NoSuchFileException | FileNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Makes a tree durable, if it exists. Other file systems than the local one do that when a file is closed. */
    void syncTree(Path directory) throws IOException {
        if (local && exists(directory)) {
            try (Stream<java.nio.file.Path> tree = Files.walk(onDisk(directory))) {
                for (java.nio.file.Path entry : tree.toList()) {
                    if (!Files.isSymbolicLink(entry)) {
                        force(entry);
                    }
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
    }

    private void sync(Path path) throws IOException {
        if (local) {
            force(onDisk(path));
        }
    }

    private static void force(java.nio.file.Path entry) throws IOException {
        if (!Files.isReadable(entry)) {
            return; // one may write to a directory that one cannot open
        } else if (Files.isDirectory(entry)) {
            Disk.syncDirectory(entry);
            return;
        }
        try (FileChannel channel = FileChannel.open(entry, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Why an existing directory cannot be renamed to a sibling, as a clause, as far as that is known beforehand. */
    Optional<String> obstacleToMove(Path directory) throws IOException {
        if (directory.isRoot()) {
            return Optional.of("is the root of its file system");
        }
        Optional<Renames.Hindrance> hindrance =
                local ? Renames.tryOut(onDisk(directory), onDisk(directory.getParent())) : Optional.empty();
        if (hindrance.isPresent()) {
            return Optional.of(hindrance.get().cause());
        } else if (!local && files.getFileStatus(directory).isSnapshotEnabled()) {
            return Optional.of("may have snapshots");
        } else if (!local && files.getFileStatus(directory).isEncrypted()) {
            return Optional.of("may be the root of an encryption zone");
        }
        return mayChange(directory) && mayChange(directory.getParent()) && !isGuardedByStickyBit(directory)
                ? Optional.empty()
                : Optional.of("is a directory that you may not rename");
    }

    private boolean mayChange(Path directory) throws IOException {
        if (local) {
            return Files.isWritable(onDisk(directory));
        }
        try {
            files.access(directory, FsAction.WRITE);
            return true;
        } catch (AccessControlException e) {
            return false;
        }
    }

    private boolean isGuardedByStickyBit(Path directory) throws IOException {
        if (local) {
            return ((int) Files.getAttribute(onDisk(directory.getParent()), "unix:mode") & STICKY_BIT) != 0
                    && !Files.getOwner(onDisk(directory)).getName().equals(System.getProperty("user.name"));
        }
        return files.getFileStatus(directory.getParent()).getPermission().getStickyBit()
                && !files.getFileStatus(directory)
                        .getOwner()
                        .equals(UserGroupInformation.getCurrentUser().getShortUserName());
    }

    boolean holdsOutput(Path directory) throws IOException {
        return list(directory).stream().anyMatch(Child::isOutput);
    }

    /** A file of output directly in a directory. Its subdirectories may well be the outputs of other jobs. */
    Optional<Path> outputFileIn(Path directory) throws IOException {
        return list(directory).stream()
                .filter(child -> child.isOutput() && !child.directory())
                .map(Child::path)
                .findFirst();
    }

    /** Output that a {@link #merge} would replace, or mix with that of the same name. */
    Optional<Path> clash(Path from, Path into) throws IOException {
        for (Child child : list(from)) {
            Path target = child(into, child.path().getName());
            if (child.isOutput() && exists(target)) {
                return Optional.of(target);
            }
        }
        return Optional.empty();
    }
}
