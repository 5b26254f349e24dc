package io.rondo.commit.output;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/** Tells by its content whether a file is the one that a job has written, after a publication that was cut short. */
final class FileEvidence {
    private FileEvidence() {}

    /** Reads the whole file. */
    static boolean matches(Storage storage, String uri, long length, OptionalInt crc) throws IOException {
        Optional<Entry> present = storage.stat(uri);
        if (present.isEmpty() || present.get().directory() || present.get().length() != length) {
            return false;
        }
        CRC32C found = new CRC32C();
        byte[] buffer = new byte[1 << 16];
        try (InputFile in = storage.open(new FileSlice(uri, "", 0, length, length, List.of()))) {
            long position = 0;
            for (int count; (count = in.read(position, buffer, 0, buffer.length)) >= 0; position += count) {
                found.update(buffer, 0, count);
            }
        }
        return crc.equals(OptionalInt.of((int) found.getValue()));
    }
}
