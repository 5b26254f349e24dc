package io.rondo.engine.data.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;

/**
 * A file system as this machine has it mounted.
 *
 * @param id the same only for one mount between two boots of one machine; empty if the system does not tell
 * @param local whether it is of a type that one machine has to itself. False in case of doubt
 */
public record Mount(String id, boolean local) {
    private static final Set<String> LOCAL_TYPES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "bcachefs", "tmpfs", "apfs", "hfs");

    private static final String BOOT = readBootId();

    public static Mount of(Path path) throws IOException {
        return new Mount(BOOT.isEmpty() ? "" : BOOT + ":" + Files.getAttribute(path, "unix:dev"), isLocal(path));
    }

    static boolean isLocal(Path path) {
        String type = type(path);
        return LOCAL_TYPES.contains(type) || type.equals("overlay");
    }

    /** Whether no other machine sees these inodes. An overlay shows those of its layers, which may be shared. */
    static boolean hasOwnInodes(Path path) {
        return LOCAL_TYPES.contains(type(path));
    }

    private static String type(Path path) {
        try {
            return Files.getFileStore(path).type();
        } catch (IOException e) {
            return ""; // as in a chroot, which hides the table of mounts
        }
    }

    /** Whether a lock that is taken here excludes one there. With {@code nolock}, NFS excludes only its own client. */
    public boolean sharesLocksWith(Mount other) {
        return (local && other.local) || (!id.isEmpty() && id.equals(other.id));
    }

    /** The same for processes that have the same files at the same paths: those of one machine, or of one container. */
    static String view() {
        String namespace;
        try {
            namespace = Files.readSymbolicLink(Path.of("/proc/self/ns/mnt")).toString();
        } catch (IOException e) {
            namespace = "";
        }
        return Integer.toHexString(Objects.hash(BOOT, namespace));
    }

    private static String readBootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            return ""; // only Linux has one
        }
    }
}
