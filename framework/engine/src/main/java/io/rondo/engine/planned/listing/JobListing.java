package io.rondo.engine.planned.listing;

import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Lists the inputs of one job, and refuses it if two of them see different versions of an output. For one thread. */
public final class JobListing {
    private final Function<String, Storage> storages;
    private final Function<String, String> resolve;
    private final BucketOutputs.Versions versions = new BucketOutputs.Versions();

    /** @param expired the URIs of the files that earlier jobs have added to a prefix, and that are deleted */
    public record Listing(List<Found> files, Set<String> expired) {}

    /**
     * @param storages finds the storage of a URI
     * @param resolve turns a path of the program into a URI
     */
    public JobListing(Function<String, Storage> storages, Function<String, String> resolve) {
        this.storages = storages;
        this.resolve = resolve;
    }

    /**
     * Lists the paths of one input. Throws USER {@code input-missing} or {@code input-unreadable}.
     *
     * @param drained whether the input was read before, and its files may have been taken away since
     */
    public Listing of(List<String> paths, boolean drained) {
        return of(paths, drained, PartitionPruning.NONE);
    }

    /** The same, with each directory that is pruned in place of its files. */
    public Listing of(List<String> paths, boolean drained, PartitionPruning pruning) {
        InputFiles files = new InputFiles(storages, resolve, versions, drained, pruning);
        return new Listing(files.ofAll(paths), files.expired());
    }
}
