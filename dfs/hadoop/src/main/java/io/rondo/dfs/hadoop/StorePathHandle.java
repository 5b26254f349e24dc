package io.rondo.dfs.hadoop;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.OpenedFile;
import io.rondo.dfs.model.SealedInodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.hadoop.fs.InvalidPathHandleException;
import org.apache.hadoop.fs.Options.HandleOpt;
import org.apache.hadoop.fs.PathHandle;

/**
 * Identifies a file by its inode, so that it is found after a rename.
 *
 * @param inode the file's inode; for a file in a sealed directory, the directory's below {@link SealedInodes#LEVEL}
 * @param name the file's path below such a directory; else its name
 * @param path the path that the file must still have; empty if it may have been moved
 * @param etag the etag that the file must still have; empty if its content may have changed
 */
record StorePathHandle(long inode, String name, String path, String etag) implements PathHandle {
    private static final String FORMAT = "rondo-handle-1";

    /** The directories within a sealed one may have its inode too. */
    private static String pathBelowInode(FileStore store, long inode, String path) {
        int start = path.lastIndexOf('/');
        for (int slash = start; slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            if (store.status(path.substring(0, slash))
                    .filter(above -> above.inode() == inode)
                    .isEmpty()) {
                break;
            }
            start = slash;
        }
        return path.substring(start + 1);
    }

    static StorePathHandle of(FileStore store, RondoFileStatus file, String path, HandleOpt... options) {
        HandleOpt.Location location =
                HandleOpt.getOpt(HandleOpt.Location.class, options).orElse(HandleOpt.moved(false));
        HandleOpt.Data data = HandleOpt.getOpt(HandleOpt.Data.class, options).orElse(HandleOpt.changed(false));
        return new StorePathHandle(
                file.inode(),
                pathBelowInode(store, file.inode(), path),
                location.allowChange() ? "" : path,
                data.allowChange() ? "" : file.getEtag());
    }

    /** Accepts a handle of this class, or any handle with the bytes of one. */
    static StorePathHandle of(PathHandle handle) throws IOException {
        if (handle instanceof StorePathHandle ours) {
            return ours;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(handle.toByteArray()))) {
            if (!in.readUTF().equals(FORMAT)) {
                throw new InvalidPathHandleException("The handle is not for a file in a rondo store.");
            }
            return new StorePathHandle(in.readLong(), in.readUTF(), in.readUTF(), in.readUTF());
        } catch (InvalidPathHandleException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidPathHandleException("The handle is cut short or damaged.", e);
        }
    }

    @Override
    public ByteBuffer bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(FORMAT);
            out.writeLong(inode);
            out.writeUTF(name);
            out.writeUTF(path);
            out.writeUTF(etag);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("names are too long for a handle", e);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /** Opens the file if it still fits the handle. Path and content are checked at one instant. */
    OpenedFile open(FileStore store) throws InvalidPathHandleException {
        OpenedFile opened;
        try {
            opened = store.open(inode, name);
        } catch (RondoException e) {
            if (e.is(ErrorCode.NO_SUCH_PATH) || e.is(ErrorCode.IS_A_DIRECTORY)) {
                throw new InvalidPathHandleException(
                        "The file of the handle does not exist any more: " + e.getMessage(), e);
            }
            throw e;
        }
        String currentPath = opened.status().path();
        long found = opened.status().inode();
        String currentEtag =
                RondoFileStatus.etag(SealedInodes.originOf(found) == inode ? inode : found, opened.status());
        boolean moved = !path.isEmpty() && !path.equals(currentPath);
        if (moved || !etag.isEmpty() && !etag.equals(currentEtag)) {
            opened.input().close();
            throw new InvalidPathHandleException(
                    moved
                            ? "The file " + path + " is now " + currentPath + "."
                            : "The file " + currentPath + " has changed.");
        }
        return opened;
    }
}
