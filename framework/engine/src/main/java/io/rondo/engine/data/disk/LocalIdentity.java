package io.rondo.engine.data.disk;

import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a listing notes of a local file, so that a task on any host can tell whether it finds the same content at that
 * path. As text it is {@code DEVICE:INODE:DIRECTORY:VIEW/LENGTH/TIME}. Digests and positions keep only what follows a
 * slash, which is the same on all hosts.
 *
 * @param device each host numbers a shared mount for itself
 * @param directory the inode of the file's directory
 * @param view the {@link Mount#view} of the process that has looked; empty in the jobs of earlier releases
 */
record LocalIdentity(String device, String inode, String directory, String view, long length, long modifiedNanos) {
    private static final String VIEW = Mount.view();
    private static final Pattern TEXT = Pattern.compile("([^/]*)/(\\d+)/(-?\\d+)");
    private static final Pattern FILE_KEY = Pattern.compile("\\(dev=(\\w+),ino=(-?\\d+)\\)");

    static LocalIdentity of(BasicFileAttributes file, BasicFileAttributes directory) {
        Key key = Key.parse(String.valueOf(file.fileKey()));
        return new LocalIdentity(
                key.device,
                key.inode,
                Key.parse(String.valueOf(directory.fileKey())).inode,
                VIEW,
                file.size(),
                file.lastModifiedTime().to(TimeUnit.NANOSECONDS));
    }

    /** Also reads the form of earlier releases, {@code FILEKEY/LENGTH/TIME}. Empty if the text is that of no file. */
    static Optional<LocalIdentity> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String[] file = parts.group(1).split(":", -1);
        long length = Long.parseLong(parts.group(2));
        long time = Long.parseLong(parts.group(3));
        if (file.length == 4) {
            return Optional.of(new LocalIdentity(file[0], file[1], file[2], file[3], length, time));
        }
        Key key = Key.parse(parts.group(1));
        return Optional.of(new LocalIdentity(key.device, key.inode, "", "", length, time));
    }

    String text() {
        return device + ":" + inode + ":" + directory + ":" + view + "/" + length + "/" + modifiedNanos;
    }

    /**
     * Whether this has the listed content. It is the same file, unchanged or only grown like a log; or it is another
     * host's own copy, with the same length and time. Another file in the very same directory has replaced the listed one.
     *
     * @param onLocalDisk whether this lies on a disk that no other host has, where equal inodes are a coincidence
     */
    boolean hasContentOf(LocalIdentity listed, BooleanSupplier onLocalDisk) {
        BooleanSupplier sameFileSystem = () -> device.equals(listed.device) || !onLocalDisk.getAsBoolean();
        boolean unchanged = length == listed.length && modifiedNanos == listed.modifiedNanos;
        if (inode.equals(listed.inode)) {
            return unchanged || (length > listed.length && sameFileSystem.getAsBoolean());
        }
        return unchanged
                && isOnAnotherHostThan(listed)
                && !(directory.equals(listed.directory) && sameFileSystem.getAsBoolean());
    }

    boolean isOnAnotherHostThan(LocalIdentity listed) {
        return !listed.view.isEmpty() && !view.equals(listed.view);
    }

    private record Key(String device, String inode) {
        /** Java shows the two numbers only as text, unless the disk is asked again. */
        static Key parse(String fileKey) {
            Matcher numbers = FILE_KEY.matcher(fileKey);
            return numbers.matches() ? new Key(numbers.group(1), numbers.group(2)) : new Key("", "");
        }
    }
}
