package io.rondo.worker.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The AOT cache that {@code bin/lib/class-archive.sh} made, for JVMs that this one starts. The flags are those of {@code archive_flags} there. */
final class ClassArchive {
    private ClassArchive() {}

    /**
     * Flags for a JVM with the same class path as this one; empty if there is no archive. A JVM ignores an archive that
     * does not fit.
     */
    static List<String> flags() {
        String archive = System.getenv("RONDO_CLASS_ARCHIVE");
        return archive != null && Files.isRegularFile(Path.of(archive)) ? flags(archive) : List.of();
    }

    static List<String> flags(String archive) {
        return List.of(
                "-XX:AOTCache=" + archive, "-Xlog:aot*=off:stderr", "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED");
    }
}
