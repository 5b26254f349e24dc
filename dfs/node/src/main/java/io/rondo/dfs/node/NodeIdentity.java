package io.rondo.dfs.node;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.node.chunks.ChunkStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The id of a storage node, stored with its data: so a node whose disks were wiped gets a new id, and the cluster knows
 * that its chunks are lost. Each data directory contains the id. A directory without one is a new disk; a directory
 * with another one belongs to another node.
 */
final class NodeIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(NodeIdentity.class);
    private static final int LENGTH = 8;

    private NodeIdentity() {}

    /** Returns the id in the directories, some of which may have failed. Creates one if all are new. */
    static String of(List<Path> directories, DiskOperations disk) {
        String id = "";
        List<Path> unnamed = new ArrayList<>();
        int named = 0;
        IOException failure = null;
        for (Path directory : directories) {
            try {
                disk.makeDirectoriesDurably(directory);
                Path file = directory.resolve(ChunkStore.NODE_ID);
                String found =
                        disk.exists(file) ? new String(disk.readAll(file), StandardCharsets.US_ASCII).strip() : "";
                if (found.isEmpty()) {
                    unnamed.add(directory);
                    continue;
                }
                disk.forceDirectory(directory); // a process that was killed may have left it unforced
                requireSame(directories, id, found, directory);
                id = found;
                named++;
            } catch (IOException e) {
                failure = e;
                LOG.warn("The storage directory {} cannot be used: {}", directory, e.toString());
            }
        }
        if (id.isEmpty()) {
            id = "n" + UUID.randomUUID().toString().substring(0, LENGTH);
        }
        for (Path directory : unnamed) {
            try {
                disk.replace(directory.resolve(ChunkStore.NODE_ID), id.getBytes(StandardCharsets.US_ASCII));
                named++;
            } catch (IOException e) {
                failure = e;
                LOG.warn("The storage directory {} cannot be used: {}", directory, e.toString());
            }
        }
        if (named == 0) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "volume-failed",
                    "The storage directory " + directories.get(0) + " cannot be used: " + failure,
                    failure);
        }
        return id;
    }

    private static void requireSame(List<Path> directories, String id, String found, Path directory) {
        if (!id.isEmpty() && !id.equals(found)) {
            throw RondoException.user(
                    "wrong-volume",
                    "The directory " + directory + " belongs to the storage node " + found + ", and others of "
                            + directories + " to " + id + ". Give each node its own directories.");
        }
    }
}
