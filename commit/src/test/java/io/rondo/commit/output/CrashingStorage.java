package io.rondo.commit.output;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Protection;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A storage that simulates a crash just before or just after its n-th change. */
final class CrashingStorage implements OutputStorage {
    private final OutputStorage storage;
    private final DiskWaits.Step meanwhile;
    private int left;

    /** @param changes how many changes happen before the crash; a write that is cut off counts as one */
    CrashingStorage(OutputStorage storage, int changes) {
        this(storage, changes, () -> {
            throw new Crash();
        });
    }

    /** One that pauses instead: {@code meanwhile} runs before the next change. */
    CrashingStorage(OutputStorage storage, int changes, DiskWaits.Step meanwhile) {
        this.storage = storage;
        this.meanwhile = meanwhile;
        this.left = changes;
    }

    /** Simulates the end of the process. */
    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private void change() throws IOException {
        if (--left < 0) {
            meanwhile.run();
        }
    }

    @Override
    public String scheme() {
        return storage.scheme();
    }

    @Override
    public Optional<Entry> stat(String uri) throws IOException {
        return storage.stat(uri);
    }

    @Override
    public List<Entry> list(String uri) throws IOException {
        return storage.list(uri);
    }

    @Override
    public List<FileSlice> blocks(Entry file) throws IOException {
        return storage.blocks(file);
    }

    @Override
    public InputFile open(FileSlice slice) throws IOException {
        return storage.open(slice);
    }

    @Override
    public boolean makeDirectories(String uri) throws IOException {
        change();
        return storage.makeDirectories(uri);
    }

    @Override
    public OutputFile create(String uri) throws IOException {
        change();
        OutputFile file = storage.create(uri);
        return new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                file.write(source, offset, length / 2);
                change();
                file.write(source, offset + length / 2, length - length / 2);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public void move(String from, String to) throws IOException {
        change();
        storage.move(from, to);
    }

    @Override
    public Protection protection() {
        return storage.protection();
    }

    @Override
    public void replace(String from, String to) throws IOException {
        change();
        storage.replace(from, to);
    }

    /** May stop in the middle of the tree, after the first child was deleted. */
    @Override
    public void deleteTree(String uri) throws IOException {
        Optional<Entry> entry = storage.stat(uri);
        if (entry.isPresent() && entry.get().directory()) {
            for (Entry child : storage.list(uri)) {
                deleteTree(child.uri());
            }
        }
        change();
        storage.deleteTree(uri);
    }

    @Override
    public String name(Entry entry) {
        return storage.name(entry);
    }

    @Override
    public String resolve(String directory, String path) {
        return new LocalStorage().resolve(directory, path);
    }

    @Override
    public boolean isOwn(String uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void makePrivate(String uri) throws IOException {
        storage.makePrivate(uri);
    }
}
