package io.rondo.engine.planned.io;

import io.rondo.api.Output;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.plan.compress.CompressedOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tells where the files that an output has before a job commits hold rows. No reader is known for an output's format, so a file
 * counts as empty if it has the length of one that the format writes for no records. For one thread.
 */
public final class EarlierFiles implements Partitions {
    /** No header or footer is longer. */
    public static final long MAX_EMPTY_BYTES = 1 << 20;

    /** Deeper than any job writes, so that a loop of links ends. */
    private static final int MAX_DEPTH = 33;

    private final Storage storage;
    private final String uri;
    private final OutputFormat<?, ?> format;

    /** Negative until it is needed. */
    private long emptyLength = -1;

    /** @param compression the value of {@code rondo.output-compression} */
    public EarlierFiles(Storage storage, String uri, Output<?, ?> output, String compression) {
        this.storage = storage;
        this.uri = uri;
        this.format = output.singleFile() ? output.format() : CompressedOutput.bySetting(output.format(), compression);
    }

    /** Whether the output exists, and has a row anywhere. */
    public boolean haveRows() throws IOException {
        Optional<Entry> top = storage.stat(uri);
        return top.isPresent() && hasRows(top.get(), 0);
    }

    private boolean hasRows(Entry entry, int depth) throws IOException {
        if (!entry.directory()) {
            return entry.length() > MAX_EMPTY_BYTES || (entry.length() > 0 && entry.length() != emptyLength());
        }
        for (Entry child : children(entry, depth)) {
            if (hasRows(child, depth + 1)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<String> withRows(Collection<String> paths) throws IOException {
        SortedSet<String> found = new TreeSet<>();
        for (String path : paths) {
            Optional<Entry> directory = storage.stat(resolve(path)).filter(Entry::directory);
            if (directory.isPresent()) {
                collect(directory.get(), path, 0, found);
            }
        }
        return new ArrayList<>(found);
    }

    private void collect(Entry directory, String path, int depth, SortedSet<String> found) throws IOException {
        for (Entry child : children(directory, depth)) {
            if (!child.directory() && hasRows(child, depth)) {
                found.add(path);
            } else if (child.directory() && !path.isEmpty()) {
                collect(child, path + "/" + storage.name(child), depth + 1, found);
            }
        }
    }

    private List<Entry> children(Entry directory, int depth) throws IOException {
        return depth == MAX_DEPTH
                ? List.of()
                : storage.list(directory.uri()).stream()
                        .filter(child -> !storage.name(child).startsWith("_")
                                && !storage.name(child).startsWith("."))
                        .toList();
    }

    private String resolve(String path) {
        if (path.isEmpty()) {
            return uri;
        } else if (storage instanceof BucketStorage bucket) {
            return bucket.resolve(uri, path);
        }
        return storage instanceof OutputStorage files ? files.resolve(uri, path) : uri + "/" + path;
    }

    private long emptyLength() throws IOException {
        if (emptyLength < 0) {
            emptyLength = 0;
            format.open(new OutputFile() {
                        @Override
                        public void write(byte[] source, int offset, int length) {
                            emptyLength += length;
                        }

                        @Override
                        public void close() {}
                    })
                    .close();
        }
        return emptyLength;
    }
}
