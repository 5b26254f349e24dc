/**
 * The store as input and output of jobs, and the storage of each scheme. Start with {@link io.rondo.dfs.storage.Storages}. Storages
 * of other systems implement the interfaces of {@code io.rondo.engine.data.storage} and are loaded from the class path.
 */
package io.rondo.dfs.storage;
