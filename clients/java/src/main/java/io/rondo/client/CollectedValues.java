package io.rondo.client;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.RecordReader;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.storage.Storage;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads stored values into the client's memory. */
final class CollectedValues {
    private static final long MAX_MEBIBYTES = 64;

    private CollectedValues() {}

    static <K, V> List<V> of(StoredFiles<K, V> stored, Storage storage) throws IOException {
        List<Storage.Entry> parts = storage.list(stored.name()).stream()
                .filter(file -> storage.name(file).startsWith("part-"))
                .toList();
        long bytes = parts.stream().mapToLong(Storage.Entry::length).sum();
        if (bytes > MAX_MEBIBYTES << 20) {
            throw RondoException.user(
                    "result-too-large",
                    "The result of " + stored.job().job() + " has " + bytes + " bytes, and collect brings at most "
                            + MAX_MEBIBYTES + " MiB to the client. Keep it with store, or write it to an output.");
        }
        List<V> values = new ArrayList<>();
        for (Storage.Entry part : parts) {
            FileSlice whole = new FileSlice(part.uri(), part.identity(), 0, part.length(), part.length(), List.of());
            try (RecordReader<K, V> reader = stored.files().format().open(storage.open(whole), whole)) {
                Codec<V> codec = Codecs.value(stored.types().values());
                ByteOutput buffer = new ByteOutput(256);
                while (reader.next()) {
                    values.add(copy(reader.value(), codec, buffer));
                }
            } catch (IOException | RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IOException(part.uri() + " cannot be read: " + e, e);
            }
        }
        return values;
    }

    /** A value may hold views of the reader's buffer, which the next record overwrites. */
    private static <V> V copy(V value, Codec<V> codec, ByteOutput buffer) {
        buffer.position = 0;
        codec.write(value, buffer);
        return codec.read(new ByteInput().reset(Arrays.copyOf(buffer.bytes, buffer.position), 0, buffer.position));
    }
}
