package io.rondo.engine.data.bytecode;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Map;

/** Compares the times of files with the start of the JVM, before which no class was loaded. */
final class JvmStart {
    /** No later than the JVM's own start, which takes tens of milliseconds to look up. */
    private static final Instant OF_PROCESS =
            ProcessHandle.current().info().startInstant().orElse(Instant.EPOCH);

    /** A file system without fractions of a second may round a time down by so much. */
    private static final int COARSEST_SECONDS = 2;

    private JvmStart() {}

    /**
     * Whether a path has led to the same bytes ever since. That goes by the time of a file's last change of status,
     * which a move sets and no tool can preserve.
     */
    static boolean foundAsItIs(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return !isLater(attributes.lastModifiedTime()) && !isLater(attributes.creationTime());
        }
        for (Path part = file; part.getParent() != null; part = part.getParent()) {
            Map<String, Object> status = Files.readAttributes(
                    part, "unix:ctime,lastModifiedTime,isDirectory,isSymbolicLink", LinkOption.NOFOLLOW_LINKS);
            FileTime changed = (FileTime) status.get("ctime");
            // A new entry sets both times of a directory. A move sets this one, and both of the parent.
            boolean replaced = (Boolean) status.get("isDirectory")
                    ? !changed.equals(status.get("lastModifiedTime"))
                            && isLater(changed)
                            && isLater(Files.getLastModifiedTime(part.getParent()))
                    : isLater(changed);
            if (replaced
                    || ((Boolean) status.get("isSymbolicLink")
                            && !foundAsItIs(part.resolveSibling(Files.readSymbolicLink(part))))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLater(FileTime time) {
        Instant stored = time.toInstant();
        Instant latest = stored.get(ChronoField.NANO_OF_SECOND) == 0 ? stored.plusSeconds(COARSEST_SECONDS) : stored;
        return !latest.isBefore(OF_PROCESS)
                && latest.toEpochMilli() >= ManagementFactory.getRuntimeMXBean().getStartTime();
    }
}
