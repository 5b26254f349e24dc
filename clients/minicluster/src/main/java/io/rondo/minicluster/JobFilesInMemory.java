package io.rondo.minicluster;

import io.rondo.dfs.client.FileStore.StoreInput;
import io.rondo.dfs.client.FileStore.StoreOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The job files of an {@link EmbeddedStore}. Each is written once, and read after it is closed. Thread-safe. */
final class JobFilesInMemory {
    private final Map<String, byte[]> files = new HashMap<>();
    private long room;

    /** @param room the bytes that the files may take together */
    JobFilesInMemory(long room) {
        this.room = room;
    }

    /** @param inStore creates the file in the store, if it does not fit */
    StoreOutput create(String path, Supplier<StoreOutput> inStore) {
        return new StoreOutput() {
            private final ByteArrayOutputStream held = new ByteArrayOutputStream();
            private StoreOutput moved;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (moved == null && fits((long) held.size() + length)) {
                    held.write(bytes, offset, length);
                } else {
                    moved().write(bytes, offset, length);
                }
            }

            private StoreOutput moved() throws IOException {
                if (moved == null) {
                    moved = inStore.get();
                    moved.write(held.toByteArray(), 0, held.size());
                }
                return moved;
            }

            @Override
            public void sync() throws IOException {
                moved().sync();
            }

            @Override
            public void close() throws IOException {
                if (moved != null || !keep(path, held.toByteArray())) {
                    moved().close();
                }
            }
        };
    }

    private synchronized boolean fits(long bytes) {
        return bytes <= room;
    }

    private synchronized boolean keep(String path, byte[] bytes) {
        remove(path);
        if (!fits(bytes.length)) {
            return false;
        }
        files.put(path, bytes);
        room -= bytes.length;
        return true;
    }

    synchronized Optional<StoreInput> open(String path) {
        byte[] bytes = files.get(path);
        return bytes == null ? Optional.empty() : Optional.of(new Content(bytes));
    }

    /** Returns whether the file was here. */
    synchronized boolean remove(String path) {
        byte[] bytes = files.remove(path);
        room += bytes == null ? 0 : bytes.length;
        return bytes != null;
    }

    private static final class Content implements StoreInput {
        private final byte[] bytes;

        Content(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            if (position >= bytes.length) {
                return -1;
            }
            int count = Math.min(length, bytes.length - (int) position);
            System.arraycopy(bytes, (int) position, target, offset, count);
            return count;
        }

        @Override
        public void close() {}
    }
}
