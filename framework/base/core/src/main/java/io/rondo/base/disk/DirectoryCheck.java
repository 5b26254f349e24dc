package io.rondo.base.disk;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks whether a daemon may use a directory. Changes nothing. */
final class DirectoryCheck {
    /**
     * The marker file, which names the kind of daemon. It is not synced to disk: if a power failure empties it, the
     * daemon's own files identify the kind.
     */
    static final String MARKER = "rondo-folder";

    private static final int MAX_MARKER = 100;
    private static final int NAMES_SHOWN = 5;

    /** Files that file systems and desktops create by themselves. A directory with only these counts as empty. */
    private static final Predicate<Path> SYSTEM_FILES = DirectoryKind.named(
            "lost\\+found|\\.snapshots?|\\.zfs|a?quota\\.(user|group)"
                    + "|\\.nfs[0-9a-f]+|\\.DS_Store|\\.fseventsd|\\.Spotlight-V100|\\.Trash.*|@eaDir|System Volume Information|\\$RECYCLE\\.BIN");

    private static final Predicate<Path> OWN_FILES = DirectoryKind.named(MARKER + "(\\.lock)?");

    private DirectoryCheck() {}

    /** Returns the absolute path of a directory with symbolic links resolved. The directory may be missing. */
    static Path real(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        Path existing = absolute;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing.toRealPath().resolve(existing.relativize(absolute)).normalize();
    }

    /**
     * Throws USER {@code folder-refused} if a daemon of this kind may not use the directory.
     *
     * @param directory a real path
     * @return the files that such a daemon wrote before marker files existed
     */
    static List<Path> check(Path directory, DirectoryKind kind) throws IOException {
        refuseInside(directory, kind);
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        if (!Files.isDirectory(directory)) {
            throw refused(
                    directory + " is not a directory. Use a new or an empty directory for a " + kind.name() + ".");
        }
        String owner = marker(directory);
        if (owner.equals(kind.name())) {
            return List.of();
        }
        if (!owner.isEmpty()) {
            throw refused("The directory " + directory + " belongs to a " + owner + ", so a " + kind.name()
                    + " cannot use it. Give each daemon a directory of its own.");
        }
        List<Path> found = DiskOperations.REAL.list(directory).stream()
                .filter(SYSTEM_FILES.or(OWN_FILES).negate())
                .toList();
        List<Path> unexpected = kind.unexpected(found);
        if (!unexpected.isEmpty()) {
            throw refused("The directory " + directory + " contains files that no " + kind.name() + " has written: "
                    + names(unexpected)
                    + ". Nothing was changed. Use a new or an empty directory, or move these files elsewhere.");
        }
        return found;
    }

    /**
     * Refuses a directory inside that of another daemon. Only a minicluster's directory may contain those of other
     * daemons.
     */
    private static void refuseInside(Path directory, DirectoryKind kind) throws IOException {
        for (Path parent = directory.getParent(); parent != null; parent = parent.getParent()) {
            if (Files.exists(parent) && !Files.isDirectory(parent)) {
                throw refused("The directory " + directory + " cannot be created: " + parent + " is a file.");
            }
            String owner = othersMayWrite(parent) ? "" : marker(parent);
            if (owner.equals(DirectoryKind.MINICLUSTER) && !kind.name().equals(DirectoryKind.MINICLUSTER)) {
                return;
            }
            if (!owner.isEmpty()) {
                throw refused("The directory " + directory + " lies in " + parent + ", which belongs to a " + owner
                        + ". Give each daemon a directory of its own, and none inside another.");
            }
        }
    }

    /** Returns true for a directory such as /tmp. Its marker file is ignored, as any user may have written it. */
    private static boolean othersMayWrite(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return false;
        }
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        return view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    /** Returns the kind of daemon that the marker file names; empty if there is no marker file. */
    static String marker(Path directory) throws IOException {
        Path marker = directory.resolve(MARKER);
        if (!Files.isRegularFile(marker, LinkOption.NOFOLLOW_LINKS)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(marker)) {
            return new String(in.readNBytes(MAX_MARKER), StandardCharsets.UTF_8).strip();
        }
    }

    private static String names(List<Path> files) {
        String first = files.stream()
                .limit(NAMES_SHOWN)
                .map(file -> file.getFileName().toString())
                .collect(Collectors.joining(", "));
        return files.size() > NAMES_SHOWN ? first + " and " + (files.size() - NAMES_SHOWN) + " more" : first;
    }

    static RondoException refused(String message) {
        return RondoException.user("folder-refused", message);
    }
}
