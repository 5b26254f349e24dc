package io.rondo.dfs.hadoop;

import io.rondo.dfs.client.Batches;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.ListedEntry;
import io.rondo.dfs.model.StorePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * A file or directory of a listing.
 *
 * @param inStore has the chunks; null in other file systems
 */
record Listed(FileStatus status, ListedEntry inStore) {
    /**
     * The listings of up to {@link Batches#MAX} paths. The store gives the small ones in one call. Others are made when they
     * are asked for, so they need not fit into memory together.
     */
    static List<HadoopExceptions.Call<List<Listed>>> of(FileSystem system, List<Path> paths) throws IOException {
        List<HadoopExceptions.Call<List<Listed>>> listings = new ArrayList<>();
        if (system instanceof RondoFileSystem rondo) {
            FileStore store = rondo.store();
            List<Optional<List<ListedEntry>>> small =
                    store.batches().list(paths.stream().map(rondo::inStore).toList());
            for (Path path : paths) {
                Optional<List<ListedEntry>> known = small.get(listings.size());
                listings.add(() -> inStore(
                        rondo,
                        HadoopExceptions.translate(
                                path, () -> known.orElseGet(() -> store.listWithChunks(rondo.inStore(path))))));
            }
        } else {
            paths.forEach(path -> listings.add(() -> elsewhere(system, path)));
        }
        return listings;
    }

    private static List<Listed> inStore(RondoFileSystem rondo, List<ListedEntry> entries) {
        List<Listed> found = new ArrayList<>();
        for (ListedEntry entry : entries) {
            if (!entry.status().path().equals(StorePath.ENGINE_DIRECTORY)) {
                found.add(new Listed(rondo.asHadoop(entry.status()), entry));
            }
        }
        return found;
    }

    private static List<Listed> elsewhere(FileSystem system, Path path) throws IOException {
        List<Listed> found = new ArrayList<>();
        for (FileStatus status : system.listStatus(path)) {
            found.add(new Listed(status, null));
        }
        return found;
    }

    String name() {
        return status.getPath().getName();
    }
}
