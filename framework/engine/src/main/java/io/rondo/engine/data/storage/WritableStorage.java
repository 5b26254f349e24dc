package io.rondo.engine.data.storage;

import io.rondo.api.io.OutputFile;
import java.io.IOException;

/** A {@link Storage} that commits outputs in a way of its own, and takes single files of sinks besides. */
public interface WritableStorage extends Storage {
    /** Creates a file that must not exist, and its directories. Closing it makes it durable. */
    OutputFile create(String uri) throws IOException;

    /** Deletes a file or directory tree, if it exists. */
    void deleteTree(String uri) throws IOException;
}
