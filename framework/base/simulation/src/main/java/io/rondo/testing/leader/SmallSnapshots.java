package io.rondo.testing.leader;

import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.leader.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** Snapshots with a byte array as content. */
public final class SmallSnapshots {
    private SmallSnapshots() {}

    /** A snapshot with this content. */
    public static SnapshotContent of(byte[] bytes) {
        return new SnapshotContent() {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                out.write(bytes);
            }

            @Override
            public void check(InputStream stored) throws IOException {
                if (!Arrays.equals(bytes, stored.readAllBytes())) {
                    throw new IOException("This is another snapshot.");
                }
            }
        };
    }

    /** Stores a snapshot and returns its reference. */
    public static byte[] put(SnapshotStore store, String role, long epoch, byte[] bytes) {
        try (SnapshotStore.Output out = store.create(role, epoch)) {
            out.write(bytes);
            return out.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] get(SnapshotStore store, byte[] reference) {
        try (InputStream in = store.open(reference)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The content of a recovered snapshot, or null if there was none. */
    public static byte[] of(Journal.Recovered recovered) {
        try (InputStream in = recovered.snapshot()) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
