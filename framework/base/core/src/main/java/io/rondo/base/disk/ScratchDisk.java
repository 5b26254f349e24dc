package io.rondo.base.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file systems of this host, for files that nobody reads after a power failure. */
final class ScratchDisk extends RealDisk {
    @Override
    public void forceDirectory(Path directory) {}

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        rename(Files.write(file.resolveSibling("." + file.getFileName() + ".new"), content), file);
    }
}
