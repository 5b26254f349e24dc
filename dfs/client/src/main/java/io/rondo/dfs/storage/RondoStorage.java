package io.rondo.dfs.storage;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.ListedEntry;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.data.storage.WritableStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The store as a job's input and for the files of sinks, scheme {@code rondo}. Files are identified by {@link FileIdentity}. */
public final class RondoStorage implements WritableStorage {
    private final FileStore store;

    public RondoStorage(FileStore store) {
        this.store = store;
    }

    public FileStore store() {
        return store;
    }

    @Override
    public String scheme() {
        return "rondo";
    }

    /**
     * Directories have no identity: those within a sealed one may share its inode, and would be taken for a loop of links.
     */
    private static Entry entry(PathStatus status, FileIdentity identity) {
        return new Entry(
                StoreUri.of(status.path()),
                status.directory(),
                status.length(),
                status.directory() ? "" : identity.toString(),
                status.modified());
    }

    @Override
    public Optional<Entry> stat(String uri) {
        try {
            return store.status(StoreUri.path(uri)).map(status -> entry(status, FileIdentity.of(status)));
        } catch (RondoException e) {
            if (e.is(ErrorCode.BAD_PATH)) { // too long for a name, as a list of paths may be
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public List<Entry> list(String uri) {
        return store.listWithChunks(StoreUri.path(uri)).stream()
                .map(file -> entry(file.status(), FileIdentity.of(file)))
                .toList();
    }

    /** Below feature level 8, a file in a sealed directory has that directory's inode. The level may rise after a listing. */
    @Override
    public boolean isUnchanged(String listed, String found) {
        if (listed.equals(found) || found.isEmpty()) {
            return listed.equals(found);
        }
        FileIdentity now = FileIdentity.parse(found);
        return listed.equals(
                new FileIdentity(SealedInodes.originOf(now.inode()), now.generation(), now.chunks()).toString());
    }

    /** A writer may have closed the file since the listing, so its length is compared afterwards. */
    @Override
    public boolean isBeingWritten(Entry file) {
        FileIdentity listed = FileIdentity.parse(file.identity());
        if (SealedInodes.isOfEntry(listed.inode()) && listed.generation() == 1) {
            return false; // as its job has published it
        }
        String path = StoreUri.path(file.uri());
        try {
            return store.isBeingWritten(path)
                    || store.status(path)
                            .filter(now -> now.length() == file.length())
                            .isEmpty();
        } catch (RondoException e) {
            if (e.is(ErrorCode.NO_SUCH_PATH)) { // its writer has given it its final name
                return true;
            }
            throw e;
        }
    }

    /** The checksums of its chunks. Its inode would not do: below feature level 8, that changes when a job adds to its directory. */
    @Override
    public String stamp(Entry file) {
        List<ChunkRef> chunks = FileIdentity.parse(file.identity())
                .chunks()
                .orElseGet(() -> store.listWithChunks(StoreUri.path(file.uri())).stream()
                        .flatMap(listed -> listed.chunks().stream())
                        .toList());
        CRC32C all = new CRC32C();
        chunks.forEach(chunk -> all.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, chunk.crc())));
        return Long.toHexString(all.getValue());
    }

    @Override
    public List<FileSlice> blocks(Entry file) {
        Optional<List<ChunkRef>> known = FileIdentity.parse(file.identity()).chunks();
        List<FileStore.ChunkLocation> chunks =
                known.isPresent() ? store.locate(known.get()) : store.locate(StoreUri.path(file.uri()));
        return chunks.stream()
                .map(chunk -> new FileSlice(
                        file.uri(), file.identity(), chunk.start(), chunk.length(), file.length(), chunk.hosts()))
                .toList();
    }

    @Override
    public InputFile open(FileSlice slice) {
        FileIdentity identity = FileIdentity.parse(slice.identity());
        String path = StoreUri.path(slice.uri());
        FileStore.StoreInput input = identity.chunks().isPresent()
                ? store.open(path, identity.chunks().get())
                : openUnchanged(path, identity, slice.fileLength());
        return new Content(input, path, identity);
    }

    /** A file of a sealed directory may have been listed with that directory's inode: see {@link SealedInodes#LEVEL}. */
    private FileStore.StoreInput openUnchanged(String path, FileIdentity listed, long length) {
        try {
            return store.open(path, listed.inode(), listed.generation());
        } catch (RondoException e) {
            if (!e.code().equals("file-changed") || !liesBelow(StorePath.of(path), listed.inode())) {
                throw e;
            }
            PathStatus now = store.listWithChunks(path).stream()
                    .filter(file -> file.status().length() == length && isAsJobWroteIt(file, listed))
                    .findAny()
                    .orElseThrow(() -> e)
                    .status();
            return store.open(path, now.inode(), now.generation());
        }
    }

    private boolean liesBelow(StorePath path, long directory) {
        return !path.isRoot()
                && (store.status(path.parent().toString())
                                .filter(above -> above.inode() == directory)
                                .isPresent()
                        || liesBelow(path.parent(), directory));
    }

    private static boolean isAsJobWroteIt(ListedEntry file, FileIdentity listed) {
        return file.status().generation() == listed.generation()
                && file.chunks().stream()
                        .allMatch(chunk -> chunk.id().writerId().startsWith("t"));
    }

    @Override
    public OutputFile create(String uri) {
        FileStore.StoreOutput output = store.create(StoreUri.path(uri), false);
        return new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                output.write(source, offset, length);
            }

            @Override
            public void close() throws IOException {
                output.close();
            }
        };
    }

    @Override
    public void deleteTree(String uri) {
        store.delete(StoreUri.path(uri), true);
    }

    /** A file's content. If chunks are lost because the file was replaced, the error says so. */
    private final class Content implements InputFile {
        private final FileStore.StoreInput input;
        private final String path;
        private final FileIdentity identity;

        Content(FileStore.StoreInput input, String path, FileIdentity identity) {
            this.input = input;
            this.path = path;
            this.identity = identity;
        }

        @Override
        public long length() {
            return input.length();
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            try {
                return input.read(position, target, offset, length);
            } catch (RondoException e) {
                if ((e.is(ErrorCode.CHUNK_LOST) || e.is(ErrorCode.BAD_CHUNK_TOKEN))
                        && store.status(path).filter(identity::sameFile).isEmpty()) {
                    throw RondoException.user(
                            "file-changed", "The file " + path + " was replaced or removed since it was listed.");
                }
                throw e;
            }
        }

        @Override
        public void close() {
            input.close();
        }
    }
}
