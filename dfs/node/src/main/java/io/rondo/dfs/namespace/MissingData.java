package io.rondo.dfs.namespace;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Quantities;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.ExportedNamespace;
import io.rondo.dfs.protocol.Manifest;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the files of an export of which no storage node has a chunk any more. For one thread. */
final class MissingData implements ExportedNamespace.Contents {
    private static final int MAX_ASKED = 2_000;
    private static final int MAX_NAMED = 3;

    private final Function<List<ChunkId>, Set<ChunkId>> absent;
    private final Function<ChunkRef, byte[]> reader;

    /** The chunks for which the nodes have yet to be asked, with their paths. */
    private final Map<ChunkId, String> waiting = new LinkedHashMap<>();

    private final Set<String> named = new LinkedHashSet<>();
    private long missing;

    private MissingData(Function<List<ChunkId>, Set<ChunkId>> absent, Function<ChunkRef, byte[]> reader) {
        this.absent = absent;
        this.reader = reader;
    }

    /**
     * Says in a sentence what is missing; empty if nothing is.
     *
     * @param absent tells which of some chunks no node has
     */
    static Optional<String> of(
            ExportedNamespace exported,
            Function<List<ChunkId>, Set<ChunkId>> absent,
            Function<ChunkRef, byte[]> reader) {
        MissingData data = new MissingData(absent, reader);
        exported.visit(data);
        data.ask();
        return data.missing == 0
                ? Optional.empty()
                : Optional.of("The storage nodes lack " + Quantities.count(data.missing, "chunk")
                        + " of the export, such as data of " + String.join(", ", data.named) + ".");
    }

    @Override
    public void file(String path, List<ChunkRef> chunks) {
        for (ChunkRef chunk : chunks) {
            waiting.put(chunk.id(), path);
            if (waiting.size() == MAX_ASKED) {
                ask();
            }
        }
    }

    @Override
    public void sealedDirectory(String path, List<ChunkRef> manifest) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            manifest.forEach(chunk -> bytes.writeBytes(reader.apply(chunk)));
        } catch (RondoException e) {
            if (!e.is(ErrorCode.CHUNK_LOST)) {
                throw e;
            }
            file(path, manifest); // a node that was too busy to send it still has it
            return;
        }
        Manifest.WIRE.decode(bytes.toByteArray()).files().forEach(file -> file(path, file.chunks()));
    }

    private void ask() {
        Set<ChunkId> gone = waiting.isEmpty() ? Set.of() : absent.apply(List.copyOf(waiting.keySet()));
        missing += gone.size();
        waiting.forEach((chunk, path) -> {
            if (gone.contains(chunk) && named.size() < MAX_NAMED) {
                named.add(path);
            }
        });
        waiting.clear();
    }
}
