package io.rondo.jobmaster.server;

import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What filters need to know of the jobs in each directory of the history, in one file for each:
 * {@code /.rondo/history/index/DIRECTORY}. It only saves reading. An index may lack jobs, name removed ones, or be
 * lost. Blocks.
 */
final class HistoryIndex {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryIndex.class);

    /** Below the history, since users may add files elsewhere, and could hide jobs or exhaust the master with one. */
    private static final String DIRECTORY = StorePath.ENGINE_DIRECTORY + "/history/index";

    private final FileStore store;

    /** Stored, so components are appended, never reordered. */
    record Entry(long number, String user, JobState state, String name) {
        static Entry of(long number, JobStatus job) {
            return new Entry(number, job.user(), job.state(), JobFilter.searched(job.name()));
        }

        boolean matches(JobFilter filter) {
            return filter.matches(user, state, name);
        }
    }

    private record Content(List<Entry> entries) {}

    HistoryIndex(FileStore store) {
        this.store = store;
    }

    private static String path(long directory) {
        return DIRECTORY + "/" + directory;
    }

    /** The entries by the numbers of their jobs, in a map that the caller may change. */
    Map<Long, Entry> read(long directory) {
        Map<Long, Entry> entries = new HashMap<>();
        try {
            Wire.of(Content.class)
                    .decode(store.readAll(path(directory)))
                    .entries()
                    .forEach(entry -> entries.put(entry.number(), entry));
        } catch (RondoException | WireException e) {
            LOG.debug("{} is made again: {}", path(directory), e.toString());
        }
        return entries;
    }

    void write(long directory, Collection<Entry> entries) {
        byte[] bytes = Wire.of(Content.class).encode(new Content(List.copyOf(entries)));
        try (FileStore.StoreOutput out = store.create(path(directory), true, 0600)) {
            out.write(bytes, 0, bytes.length);
        } catch (IOException | RondoException e) {
            LOG.info("{} cannot be written, so searches take longer: {}", path(directory), e.toString());
        }
    }

    /** Removes the indexes of all other directories. */
    void retain(List<Long> directories) {
        Set<String> kept = directories.stream().map(HistoryIndex::path).collect(Collectors.toSet());
        if (store.status(DIRECTORY).isPresent()) {
            store.list(DIRECTORY).stream()
                    .map(PathStatus::path)
                    .filter(path -> !kept.contains(path))
                    .forEach(path -> store.delete(path, false));
        }
    }
}
