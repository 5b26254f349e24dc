package io.rondo.engine.data.storage;

import java.util.Optional;

/** Finds storages whose code a job brings in its jars. A service of the integration for Hadoop. */
public interface StorageFinder {
    /** Empty if the class loader has none for the scheme. It can only read. */
    Optional<Storage> find(String scheme, ClassLoader jars);

    /** A sentence that says how to get one. */
    String advice(String scheme);
}
