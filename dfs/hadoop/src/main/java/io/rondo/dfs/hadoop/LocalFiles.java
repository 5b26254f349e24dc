package io.rondo.dfs.hadoop;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathIOException;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;

/**
 * The local files below {@link LocalNames}. Refuses directories that Hadoop would copy wrongly, allows long names, and
 * starts no process for a file.
 */
final class LocalFiles extends RawLocalFileSystem {
    private static final String SCHEME = "file";
    private static final int MAX_NAME = 255;
    static final String COPYING = "._COPYING_";
    private static final String CHECKSUM = ".crc";
    private static final String MODE = "unix:mode";
    private static final int SET_IDS = 06000;
    private static final int HADOOPS_BITS = 01777;

    /**
     * Hadoop adds to a file's name for its unfinished copy and for its checksums. These get a short name if need be.
     */
    @Override
    public File pathToFile(Path path) {
        File file = super.pathToFile(path);
        String name = file.getName();
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        boolean checksum = name.startsWith(".") && name.endsWith(CHECKSUM);
        return bytes.length > MAX_NAME && (checksum || name.endsWith(COPYING))
                ? new File(file.getParentFile(), "." + UUID.nameUUIDFromBytes(bytes) + (checksum ? CHECKSUM : COPYING))
                : file;
    }

    /** Without its native library, Hadoop starts {@code chmod} for each file and directory that it makes. */
    @Override
    public void setPermission(Path path, FsPermission permission) throws IOException {
        java.nio.file.Path file = pathToFile(path).toPath();
        try {
            int kept = Files.isDirectory(file) ? (int) Files.getAttribute(file, MODE) & SET_IDS : 0; // as chmod does
            Files.setAttribute(file, MODE, kept | permission.toShort());
        } catch (IOException | UnsupportedOperationException e) {
            super.setPermission(path, permission); // has the words for the failure
        }
    }

    /** Hadoop asks the system five times for a status, and starts {@code ls} for its owner and mode. */
    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        try {
            java.nio.file.Path file = pathToFile(path).toPath();
            URI given = path.toUri();
            boolean qualified = SCHEME.equals(given.getScheme())
                    && given.getAuthority() == null
                    && given.getPath().equals(file.toString());
            return status(file, qualified ? path : qualified(file));
        } catch (IOException | InvalidPathException e) {
            return super.getFileStatus(path); // has the words for the failure
        }
    }

    private static Path qualified(java.nio.file.Path file) {
        return new Path(SCHEME, null, file.toString());
    }

    private FileStatus status(java.nio.file.Path file, Path path) throws IOException {
        return new LocalStatus(Files.readAttributes(file, PosixFileAttributes.class), getDefaultBlockSize(path), path);
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        File directory = pathToFile(path);
        if (!directory.isDirectory() || !directory.canRead()) {
            return super.listStatus(path);
        }
        requireNoLoop(directory);
        List<FileStatus> found = new ArrayList<>();
        try (DirectoryStream<java.nio.file.Path> children = Files.newDirectoryStream(directory.toPath())) {
            for (java.nio.file.Path child : children) {
                requireTextName(directory, child);
                try {
                    found.add(status(child, qualified(child)));
                } catch (FileSystemException e) {
                    continue; // as in Hadoop: it was removed meanwhile, or is a link that leads nowhere
                }
            }
        }
        return found.toArray(FileStatus[]::new);
    }

    private static void requireNoLoop(File directory) throws IOException {
        for (File above = directory.getParentFile(); above != null; above = above.getParentFile()) {
            if (Files.isSameFile(above.toPath(), directory.toPath())) {
                throw new PathIOException(
                        directory.toString(), "A link leads back to " + above + "; it is not followed");
            }
        }
    }

    /**
     * Hadoop's paths are text. It does not find a file by the text made of other bytes, and leaves it out in silence.
     */
    private static void requireTextName(File directory, java.nio.file.Path child) throws IOException {
        if (!isText(child)) {
            throw new PathIOException(
                    directory.toString(),
                    "The directory is not read, since the name of "
                            + child.toUri().getRawPath() + " is not UTF-8. Rename it, with convmv for example");
        }
    }

    private static boolean isText(java.nio.file.Path file) {
        try {
            return file.equals(file.resolveSibling(file.getFileName().toString()));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Looks up the owner, the group and the mode only when they are asked for. */
    private static final class LocalStatus extends FileStatus {
        private final transient PosixFileAttributes attributes;

        LocalStatus(PosixFileAttributes attributes, long blockSize, Path path) {
            super(
                    attributes.size(),
                    attributes.isDirectory(),
                    1,
                    blockSize,
                    attributes.lastModifiedTime().toMillis(),
                    attributes.lastAccessTime().toMillis(),
                    null,
                    null,
                    null,
                    path);
            this.attributes = attributes;
        }

        @Override
        public String getOwner() {
            return attributes.owner().getName();
        }

        @Override
        public String getGroup() {
            return attributes.group().getName();
        }

        /** The attributes lack the sticky bit. */
        @Override
        public FsPermission getPermission() {
            try {
                int mode = (int) Files.getAttribute(
                        java.nio.file.Path.of(getPath().toUri().getPath()), MODE);
                return new FsPermission((short) (mode & HADOOPS_BITS));
            } catch (IOException e) {
                return FsPermission.valueOf("-" + PosixFilePermissions.toString(attributes.permissions()));
            }
        }
    }
}
