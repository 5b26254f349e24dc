package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32C;

/** Implements {@link OutputTransactions} with calls to the namespace leader. */
final class RemoteTransactions implements OutputTransactions {
    /**
     * The leader does not see the paths within an output, so it cannot limit their depth. Programs use half of this at
     * most.
     */
    private static final int MAX_DEPTH = 66;

    private final NamespaceClient namespace;
    private final ChunkClient chunks;
    private final long chunkSize;

    RemoteTransactions(NamespaceClient namespace, ChunkClient chunks, long chunkSize) {
        this.namespace = namespace;
        this.chunks = chunks;
        this.chunkSize = chunkSize;
    }

    private static String writerId(String transaction) {
        return "t" + transaction;
    }

    @Override
    public void reserve(String transaction, String owner, List<Reservation> outputs) {
        List<NamespaceRequest.Target> targets = outputs.stream()
                .map(output ->
                        new NamespaceRequest.Target(output.path(), output.overwrite(), output.kept(), output.kind()))
                .toList();
        namespace.call(new NamespaceRequest.Reserve(transaction, targets, owner));
    }

    @Override
    public UnpublishedFile write(String transaction, String name) {
        List<ChunkRef> written = new ArrayList<>();
        // Starts at a random slot, so that many small files of a transaction are spread over the nodes.
        int first = ThreadLocalRandom.current().nextInt(1 << 20);
        ChunkWriter buffer = new ChunkWriter(chunks, writerId(transaction), first, chunkSize, written::add);
        CRC32C crc = new CRC32C();
        long[] length = new long[1];
        return new UnpublishedFile() {
            @Override
            public void write(byte[] bytes, int offset, int count) {
                crc.update(bytes, offset, count);
                length[0] += count;
                buffer.write(bytes, offset, count);
            }

            @Override
            public SealedFile finish() {
                buffer.flush();
                return new SealedFile(name, length[0], (int) crc.getValue(), written);
            }

            @Override
            public void close() {
                // The chunks of an unfinished file belong to the transaction and are deleted when it ends.
                buffer.close();
            }
        };
    }

    @Override
    public void prepare(String transaction, String path, List<SealedFile> files) {
        List<SealedFile> sorted = new ArrayList<>(files);
        sorted.sort(Comparator.comparing(SealedFile::name));
        long bytes = 0;
        for (SealedFile file : sorted) {
            bytes += file.length();
            check(transaction, file);
        }
        SealedTree tree = new SealedTree(sorted);
        tree.requireNoFileAsDirectory();
        byte[] manifest = Manifest.WIRE.encode(new Manifest(sorted));
        List<ChunkRef> written = new ArrayList<>();
        for (long at = 0; at < manifest.length || at == 0; at += chunkSize) {
            byte[] part = Arrays.copyOfRange(manifest, (int) at, (int) Math.min(manifest.length, at + chunkSize));
            written.add(
                    chunks.write(writerId(transaction), ChunkId.MANIFEST_INDEX + written.size(), part, part.length));
        }
        namespace.call(new NamespaceRequest.Prepare(
                transaction, path, written, sorted.size(), bytes, Math.toIntExact(tree.directoriesAt("") - 1)));
    }

    /** The job's code has written the description, and storage nodes will act on it. */
    private static void check(String transaction, SealedFile file) {
        List<String> names = StorePath.of("/" + file.name()).names();
        if (names.size() > MAX_DEPTH || !names.equals(List.of(file.name().split("/", -1)))) {
            throw RondoException.user(ErrorCode.BAD_PATH, "A job's file cannot have the name " + file.name() + ".");
        }
        long length = 0;
        for (ChunkRef chunk : file.chunks()) {
            length += chunk.length();
            if (!chunk.id().writerId().equals(writerId(transaction))
                    || !chunk.id().isValid()
                    || chunk.id().index() >= ChunkId.MANIFEST_INDEX
                    || chunk.length() < 0
                    || chunk.length() > ChunkRef.MAX_LENGTH) {
                throw RondoException.user(
                        "foreign-chunk", "The file " + file.name() + " has a chunk that is not of this transaction.");
            }
        }
        if (length != file.length()) {
            throw RondoException.user(
                    "damaged-file",
                    "The file " + file.name() + " has " + length + " bytes in place of " + file.length() + ".");
        }
    }

    @Override
    public boolean publish(String transaction, String owner, Guard guard) {
        return ((NamespaceReply.Done) namespace.call(new NamespaceRequest.Publish(transaction, guard, owner)))
                .changed();
    }

    @Override
    public void finish(String transaction) {
        namespace.call(new NamespaceRequest.Finish(transaction));
    }

    @Override
    public ChunkRef writeObject(String transaction, byte[] bytes) {
        int index = ThreadLocalRandom.current().nextInt(1 << 20);
        return chunks.write(writerId(transaction), index, bytes, bytes.length);
    }
}
