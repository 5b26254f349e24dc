package io.rondo.testing.disk;

import java.nio.file.Path;

/** One call of a disk operation. */
public record DiskCall(Kind kind, Path file) {
    public enum Kind {
        CREATE,
        OPEN,
        READ,
        WRITE,
        FORCE,
        MAKE_DIRECTORY,
        RENAME,
        DELETE,
        LIST,
        FORCE_DIRECTORY;

        /** Whether the operation changes the disk. */
        public boolean changes() {
            return this != OPEN && this != READ && this != LIST;
        }
    }
}
