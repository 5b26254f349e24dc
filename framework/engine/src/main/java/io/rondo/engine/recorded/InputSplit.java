package io.rondo.engine.recorded;

import io.rondo.api.io.FileSlice;
import java.util.List;
import java.util.Optional;

/**
 * The input of one map task, from one of the plan's inputs: slices of its files, or a split of its source. An input
 * without records has one with neither.
 */
public record InputSplit(int input, List<FileSlice> slices, Optional<EncodedSplit> ofSource) {
    public InputSplit {
        slices = List.copyOf(slices);
    }

    /** Slices of files. */
    public InputSplit(int input, List<FileSlice> slices) {
        this(input, slices, Optional.empty());
    }

    /** Another range of a slice's file. */
    public static FileSlice part(FileSlice of, long start, long length, Optional<String> compression) {
        return new FileSlice(of.uri(), of.identity(), start, length, of.fileLength(), of.hosts(), compression);
    }

    /** In bytes; a source estimates them. */
    public long length() {
        return ofSource.isPresent()
                ? ofSource.get().length()
                : slices.stream().mapToLong(FileSlice::length).sum();
    }

    /** The URI of the file that all its records come from. Empty if it has several files or none. */
    public Optional<String> onlyFile() {
        List<String> files =
                slices.stream().map(FileSlice::uri).distinct().limit(2).toList();
        return files.size() == 1 ? Optional.of(files.get(0)) : Optional.empty();
    }

    /** The hosts on which it is best read. Of several slices, only the first is considered. */
    public List<String> hosts() {
        return slices.isEmpty()
                ? ofSource.map(EncodedSplit::hosts).orElse(List.of())
                : slices.get(0).hosts();
    }
}
