package io.rondo.commit.run;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.storage.OutputStorage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/**
 * One process's view of a file system without locks, whose scheme is {@code mem}. Its reads are short.
 *
 * @param entries shared by all processes; a directory has no bytes
 * @param foreign the entries of other users
 * @param squashed the entries that have the owner whom the file system gives to all users
 * @param changing called before each change, and throws once the process is dead
 */
record MemoryFiles(
        NavigableMap<String, Optional<byte[]>> entries, Set<String> foreign, Set<String> squashed, Runnable changing)
        implements OutputStorage {
    @Override
    public String scheme() {
        return "mem";
    }

    @Override
    public Optional<Entry> stat(String uri) {
        String path = uri.endsWith("/") ? uri.substring(0, uri.length() - 1) : uri;
        return Optional.ofNullable(entries.get(path))
                .map(bytes -> new Entry(
                        path, bytes.isEmpty(), bytes.map(all -> all.length).orElse(0), path));
    }

    private List<String> below(String path) {
        return List.copyOf(entries.subMap(path + "/", path + "0").keySet());
    }

    @Override
    public List<Entry> list(String uri) throws IOException {
        String path = stat(uri).orElseThrow(() -> new NoSuchFileException(uri)).uri();
        return below(path).stream()
                .filter(child -> child.lastIndexOf('/') == path.length())
                .map(child -> stat(child).orElseThrow())
                .toList();
    }

    @Override
    public List<FileSlice> blocks(Entry file) {
        return List.of(new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of()));
    }

    @Override
    public InputFile open(FileSlice slice) {
        byte[] bytes = entries.get(slice.uri()).orElseThrow();
        return new InputFile() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public int read(long position, byte[] target, int offset, int count) {
                int length = Math.min(Math.min(count, 7), bytes.length - (int) position);
                System.arraycopy(bytes, (int) position, target, offset, length);
                return length;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public boolean makeDirectories(String uri) {
        if (entries.containsKey(uri)) {
            return false;
        }
        changing.run();
        for (String path = uri; path.contains("/"); path = path.substring(0, path.lastIndexOf('/'))) {
            entries.putIfAbsent(path, Optional.empty());
        }
        return true;
    }

    @Override
    public OutputFile create(String uri) throws IOException {
        changing.run();
        requireFree(uri);
        entries.put(uri, Optional.of(new byte[0]));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        return new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                bytes.write(source, offset, length);
            }

            @Override
            public void close() {
                changing.run();
                entries.replace(uri, Optional.of(bytes.toByteArray()));
            }
        };
    }

    private void requireFree(String uri) throws IOException {
        if (entries.containsKey(uri)) {
            throw new FileAlreadyExistsException(uri);
        }
        if (!entries.containsKey(uri.substring(0, uri.lastIndexOf('/')))) {
            throw new NoSuchFileException(uri);
        }
    }

    @Override
    public void move(String from, String to) throws IOException {
        changing.run();
        requireFree(to);
        if (!entries.containsKey(from)) {
            throw new NoSuchFileException(from);
        }
        entries.put(to, entries.remove(from));
        below(from).forEach(path -> entries.put(to + path.substring(from.length()), entries.remove(path)));
    }

    @Override
    public void replace(String from, String to) throws IOException {
        changing.run();
        if (!entries.containsKey(from)) {
            throw new NoSuchFileException(from);
        }
        entries.put(to, entries.remove(from));
    }

    /** Entry by entry, as on a local disk. */
    @Override
    public void deleteTree(String uri) {
        List<String> paths = below(uri);
        for (int i = paths.size() - 1; i >= 0; i--) {
            changing.run();
            entries.remove(paths.get(i));
        }
        if (entries.containsKey(uri)) {
            changing.run();
            entries.remove(uri);
        }
    }

    @Override
    public boolean isOwn(String uri) {
        return entries.containsKey(uri) && !foreign.contains(uri) && !squashed.contains(uri);
    }

    @Override
    public boolean mayBeOwn(String uri) {
        return isOwn(uri) || squashed.contains(uri);
    }

    @Override
    public void makePrivate(String uri) {}
}
