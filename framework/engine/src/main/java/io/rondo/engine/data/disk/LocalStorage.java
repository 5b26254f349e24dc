package io.rondo.engine.data.disk;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.base.disk.Disk;
import io.rondo.base.disk.ScratchDirectories;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Protection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Files of the local file system, scheme {@code file}. A file's identity is a {@link LocalIdentity}. */
public class LocalStorage implements OutputStorage {
    private static final long BLOCK = 64L << 20;
    /** The longest file name in bytes, on all common file systems. */
    private static final int MAX_NAME = 255;
    /** A directory of this many files is worth several threads. */
    private static final int MANY_FILES = 10_000;

    @Override
    public String scheme() {
        return "file";
    }

    /** Parses {@code file:} URIs, escaped or not, and plain paths. */
    public static Path path(String uri) {
        if (!uri.startsWith("file:")) {
            return Path.of(uri);
        }
        try {
            return Path.of(URI.create(uri));
        } catch (IllegalArgumentException e) {
            return Path.of(uri.substring("file:".length()).replaceFirst("^//+", "/")); // not escaped
        }
    }

    /** For messages: a local path without its scheme, and any other as it is. */
    public static String readable(String uri) {
        return uri.startsWith("file:") ? path(uri).toString() : uri;
    }

    private static String uri(Path path) {
        String uri = path.toAbsolutePath().normalize().toUri().toString();
        return uri.endsWith("/") && uri.length() > "file:///".length() ? uri.substring(0, uri.length() - 1) : uri;
    }

    private static Entry entry(Path path) throws IOException {
        BasicFileAttributes attributes = attributes(path);
        return entry(uri(path), attributes, attributes.isDirectory() ? attributes : ofParent(path));
    }

    private static Entry entry(String uri, BasicFileAttributes attributes, BasicFileAttributes parent) {
        String identity = attributes.isDirectory()
                ? String.valueOf(attributes.fileKey())
                : LocalIdentity.of(attributes, parent).text();
        return new Entry(
                uri,
                attributes.isDirectory(),
                attributes.size(),
                identity,
                attributes.lastModifiedTime().toMillis());
    }

    /** Whether two identities, perhaps from different hosts, are those of one file with one length and time. */
    @Override
    public boolean isUnchanged(String listed, String found) {
        Optional<LocalIdentity> before = LocalIdentity.parse(listed);
        Optional<LocalIdentity> now = LocalIdentity.parse(found);
        return before.isPresent()
                && now.isPresent()
                && now.get().length() == before.get().length()
                && now.get().hasContentOf(before.get(), () -> false);
    }

    private static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class);
    }

    private static BasicFileAttributes ofParent(Path file) throws IOException {
        return attributes(file.toAbsolutePath().getParent());
    }

    @Override
    public String name(Entry entry) {
        String last = entry.uri().substring(entry.uri().lastIndexOf('/') + 1);
        if (needsNoEscape(last)) {
            return last;
        }
        Path name = path(entry.uri()).getFileName();
        return name == null ? "" : name.toString();
    }

    @Override
    public Optional<Entry> stat(String uri) throws IOException {
        Path path = path(uri);
        try {
            return Optional.of(entry(path));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (FileSystemException e) {
            if (isImpossible(path.toAbsolutePath())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Whether no such file can exist, as a name is too long or the path goes through a file. The exception says this
     * only in its message.
     */
    private static boolean isImpossible(Path path) {
        for (Path above = path; above != null; above = above.getParent()) {
            Path name = above.getFileName();
            if (name != null && name.toString().getBytes(StandardCharsets.UTF_8).length > MAX_NAME
                    || !above.equals(path) && Files.isRegularFile(above)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Entry> list(String uri) throws IOException {
        Path directory = path(uri);
        List<Path> names = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            children.forEach(child -> names.add(child.getFileName()));
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        Collections.sort(names);
        BasicFileAttributes attributes = attributes(directory);
        String parent = uri(directory);
        String prefix = parent.endsWith("/") ? parent : parent + "/";
        try {
            return (names.size() < MANY_FILES ? names.stream() : names.parallelStream())
                    .map(name -> child(directory, attributes, prefix, name))
                    .filter(Objects::nonNull)
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Null for a broken link, or a file that was just removed. */
    private static Entry child(Path directory, BasicFileAttributes parent, String prefix, Path name) {
        Path path = directory.resolve(name);
        String text = name.toString();
        for (int tries = 1; ; tries++) {
            try {
                String uri = needsNoEscape(text) ? prefix + text : uri(path); // Path.toUri asks the disk again
                return entry(uri, attributes(path), parent);
            } catch (NoSuchFileException e) {
                // A job that adds to the directory renames it away and back, which must not hide its files.
                if (!Files.isDirectory(directory)) {
                    throw new UncheckedIOException(new NoSuchFileException(directory.toString()));
                } else if (tries > 1) {
                    return null;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static boolean needsNoEscape(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!(c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c >= 'A' && c <= 'Z' || "-_.=".indexOf(c) >= 0)) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    @Override
    public List<FileSlice> blocks(Entry file) throws IOException {
        requireLength(path(file.uri()), file.length());
        List<FileSlice> slices = new ArrayList<>();
        for (long start = 0; start < file.length(); start += BLOCK) {
            long length = Math.min(BLOCK, file.length() - start);
            slices.add(new FileSlice(file.uri(), file.identity(), start, length, file.length(), List.of()));
        }
        return slices;
    }

    /**
     * Refuses pipes, devices and files that the kernel makes, such as those below {@code /proc}: their length says
     * nothing about their content.
     */
    private static void requireLength(Path path, long length) throws IOException {
        if (!Files.isReadable(path)) {
            throw new AccessDeniedException(path.toString());
        }
        boolean regular = Files.isRegularFile(path);
        if (regular && length == 0) {
            try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                regular = channel.size() > 0 || channel.read(ByteBuffer.allocate(1)) < 0;
            }
        }
        if (!regular) {
            throw RondoException.user(
                    "input-unusable",
                    "The input " + path
                            + " is a pipe, a device or another special file, which several tasks cannot"
                            + " read. Copy its content to a file first.");
        }
    }

    @Override
    public InputFile open(FileSlice slice) throws IOException {
        Path path = path(slice.uri());
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        if (slice.identity().isEmpty()) {
            return new LocalInputFile(channel, channel.size());
        }
        try {
            requireContent(path, slice);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
        return new LocalInputFile(channel, slice.fileLength());
    }

    private static void requireContent(Path path, FileSlice slice) throws IOException {
        LocalIdentity listed = LocalIdentity.parse(slice.identity())
                .orElseThrow(() -> new IOException(path + " was no file when it was listed"));
        LocalIdentity found = LocalIdentity.of(attributes(path), ofParent(path));
        if (!found.hasContentOf(listed, () -> Mount.hasOwnInodes(path))) {
            throw new IOException("the input " + path + " was changed after the job was submitted"
                    + (found.isOnAnotherHostThan(listed)
                            ? ", or this host has another file there. Copies must have the same length and time, as"
                                    + " after rsync -a"
                            : ""));
        }
    }

    private record LocalInputFile(FileChannel channel, long length) implements InputFile {
        /** The JDK reads through a native buffer of the requested size. One of this size stays in a core's own cache. */
        private static final int PIECE = 128 << 10;

        @Override
        public int read(long position, byte[] target, int offset, int count) throws IOException {
            if (position >= length) {
                return -1;
            }
            int wanted = (int) Math.min(count, length - position);
            for (int done = 0, read; done < wanted; done += read) {
                read = channel.read(
                        ByteBuffer.wrap(target, offset + done, Math.min(PIECE, wanted - done)), position + done);
                if (read < 0) {
                    return done > 0 ? done : -1;
                }
            }
            return wanted;
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    @Override
    public String resolve(String directory, String path) {
        return uri(path(directory)) + "/"
                + URLEncoder.encode(path, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("%2F", "/");
    }

    @Override
    public boolean makeDirectories(String uri) throws IOException {
        Path path = path(uri).toAbsolutePath();
        if (Files.isDirectory(path)) {
            return false;
        }
        List<Path> missing = new ArrayList<>();
        for (Path p = path; p != null && !Files.exists(p); p = p.getParent()) {
            missing.add(p);
        }
        Files.createDirectories(path);
        for (Path made : missing) {
            Disk.syncDirectory(made.getParent());
        }
        return true;
    }

    @Override
    public OutputFile create(String uri) throws IOException {
        Path path = path(uri).toAbsolutePath();
        return new LocalOutputFile(
                path, FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    @Override
    public void move(String from, String to) throws IOException {
        Path source = path(from).toAbsolutePath();
        Path target = path(to).toAbsolutePath();
        rename(source, target);
        syncMove(source, target);
    }

    @Override
    public Protection protection() {
        return new LocalProtection();
    }

    @Override
    public void replace(String from, String to) throws IOException {
        Path source = path(from).toAbsolutePath();
        Path target = path(to).toAbsolutePath();
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        syncMove(source, target);
    }

    private static void syncMove(Path source, Path target) throws IOException {
        Disk.syncDirectory(target.getParent());
        if (!target.getParent().equals(source.getParent())) {
            Disk.syncDirectory(source.getParent());
        }
    }

    /**
     * POSIX lets a directory replace an empty one, so existence is checked first. No other job creates the target
     * between the check and the rename, as this one holds the reservation.
     */
    private static void rename(Path source, Path target) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void moveUnsynced(String from, String to) throws IOException {
        Path target = path(to).toAbsolutePath();
        Files.createDirectories(target.getParent());
        rename(path(from), target);
    }

    @Override
    public void moveIntoExisting(String from, String to) throws IOException {
        rename(path(from), path(to));
    }

    @Override
    public Optional<String> obstacleToMoves(String directory, String own) throws IOException {
        Path path = path(directory);
        if (Files.isSymbolicLink(path)) {
            return Optional.of("is a symbolic link");
        } else if (!Files.isWritable(path)) {
            return Optional.of("may not be written");
        }
        return !Renames.isMountPoint(path) && Files.getFileStore(path).equals(Files.getFileStore(path(own)))
                ? Optional.empty()
                : Optional.of("is a mount point");
    }

    @Override
    public void requireRenamable(String uri, String own) throws IOException {
        Optional<Renames.Hindrance> hindrance = Renames.tryOut(path(uri), path(own));
        if (hindrance.isPresent()) {
            throw hindrance.get().refusal();
        }
    }

    @Override
    public void syncDirectory(String uri) throws IOException {
        Disk.syncDirectory(path(uri));
    }

    @Override
    public void deleteTree(String uri) throws IOException {
        Disk.deleteTree(path(uri));
    }

    @Override
    public void deleteIfEmpty(String directory) throws IOException {
        try {
            if (Files.isDirectory(path(directory), LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(path(directory));
            }
        } catch (DirectoryNotEmptyException e) {
            // It stays.
        }
    }

    /** The owner of a new file is this user, also in a container that has no name for it. */
    @Override
    public boolean isOwn(String uri) throws IOException {
        Path path = path(uri);
        Path probe = Files.createTempFile(ScratchDirectories.root(), "rondo-owner-", "");
        try {
            return Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(probe))
                    && !Files.isSymbolicLink(path);
        } catch (NoSuchFileException e) {
            return false;
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    @Override
    public boolean mayBeOwn(String uri) throws IOException {
        Path path = path(uri).toAbsolutePath();
        try {
            return isOwn(uri)
                    || (!Files.isSymbolicLink(path)
                            && !Mount.isLocal(path.getParent())
                            && Optional.of(Files.getOwner(path, LinkOption.NOFOLLOW_LINKS))
                                    .equals(OwnerProbe.in(path.getParent())));
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    @Override
    public void makePrivate(String uri) throws IOException {
        try {
            Files.setPosixFilePermissions(path(uri), PosixFilePermissions.fromString("rwx------"));
        } catch (UnsupportedOperationException | FileSystemException e) {
            // On FAT and on some network file systems, the mount sets all permissions.
        }
    }
}
