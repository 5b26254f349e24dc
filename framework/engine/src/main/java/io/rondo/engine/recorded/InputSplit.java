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

    /** In bytes; a source estimates them. */
    public long length() {
        return ofSource.isPresent()
                ? ofSource.get().length()
                : slices.stream().mapToLong(FileSlice::length).sum();
    }

    /** The hosts on which it is best read. Of several slices, only the first is considered. */
    public List<String> hosts() {
        return slices.isEmpty()
                ? ofSource.map(EncodedSplit::hosts).orElse(List.of())
                : slices.get(0).hosts();
    }
}
