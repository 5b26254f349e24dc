package io.rondo.dfs.namespace.core;

import io.rondo.dfs.protocol.NamespaceRequest.ListDirectory;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The directories that clients are listing in pages, as they were at the first page. A listing so has the names of one moment,
 * however fast others write. Inodes are immutable and share what has not changed, so keeping one costs only the changes
 * since. Neither journaled nor recovered: a client whose directory is no longer here begins again. For the leader's thread.
 */
final class OpenListings {
    static final int MAX_OPEN = 1_000;
    static final long MAX_IDLE_MILLIS = 60_000;

    /** A kept file has the permissions that it had then, so it is kept only for the same user, and not for long. */
    static final long MAX_AGE_MILLIS = 300_000;

    private final long epoch;

    /** In the order of their last use. */
    private final Map<Key, Open> open = new LinkedHashMap<>();

    /** A snapshot has the version of its directory, so the path counts too. */
    private record Key(String user, String path, String version) {}

    private record Open(DirectoryInode directory, long begun, long used) {}

    OpenListings(long epoch) {
        this.epoch = epoch;
    }

    String version(DirectoryInode directory) {
        return epoch + "." + directory.number() + "." + directory.changes();
    }

    /**
     * The directory from which to take a page. One that has been replaced is not listed further, since its files are gone, and
     * the permissions were checked for the present one.
     */
    DirectoryInode directoryFor(String user, ListDirectory list, DirectoryInode present, long now) {
        Open kept = open.get(new Key(user, list.path(), list.version()));
        return kept != null
                        && kept.directory().number() == present.number()
                        && Math.abs(now - kept.begun()) <= MAX_AGE_MILLIS
                ? kept.directory()
                : present;
    }

    /** Keeps a directory of which more pages follow. */
    void keep(String user, String path, DirectoryInode directory, boolean isPresent, long now) {
        Key key = new Key(user, path, version(directory));
        Open earlier = open.remove(key);
        open.put(key, new Open(directory, isPresent || earlier == null ? now : earlier.begun(), now));
    }

    void expire(long now) {
        Iterator<Open> oldest = open.values().iterator();
        while (oldest.hasNext() && (Math.abs(now - oldest.next().used()) > MAX_IDLE_MILLIS || open.size() > MAX_OPEN)) {
            oldest.remove();
        }
    }

    void clear() {
        open.clear();
    }
}
