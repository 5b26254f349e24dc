package io.rondo.minicluster;

import io.rondo.api.Internal;
import java.nio.file.Path;

/** The directory for logs among a minicluster's data, for a command that logs before the cluster has started. */
@Internal
public final class LogDirectory {
    private LogDirectory() {}

    /** Marks the data directory as a minicluster's, or throws as the cluster would if it may not be used. */
    public static Path claim(MiniClusterSettings shape) {
        shape.takeDirectory().close();
        return shape.data().resolve("logs");
    }
}
