package io.rondo.dfs.hadoop;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code file:} with the same contract as {@code hdfs:}. */
class LocalStorageTest extends StorageContract {
    @TempDir
    static Path directory;

    @Override
    OutputStorage storage() {
        return new LocalStorage();
    }

    @Override
    String root() {
        return "file:" + directory.toAbsolutePath();
    }
}
