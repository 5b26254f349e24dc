package io.rondo.worker.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The archive of startup classes that {@code bin/lib/launch.sh} made, for JVMs that this one starts. */
final class ClassArchive {
    private ClassArchive() {}

    /**
     * Flags for a JVM with the same class path as this one; empty if there is no archive. A JVM ignores an archive that
     * does not fit.
     */
    static List<String> flags() {
        String archive = System.getenv("RONDO_CLASS_ARCHIVE");
        return archive != null && Files.isRegularFile(Path.of(archive))
                ? List.of("-XX:SharedArchiveFile=" + archive)
                : List.of();
    }
}
