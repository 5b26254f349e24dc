package io.rondo.jobmaster.server.core;

import io.rondo.base.text.TextMemory;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates the memory of a stage's tasks. The first lists of counters' names are shared and count once. Any other list
 * counts for each task that has it, since snapshots repeat it. The estimate is not stored.
 *
 * @param shared each list by itself; never changed
 * @param characters in the shared lists
 * @param writerId of the first manifest, which the others share; null before
 */
record StageMemory(long bytes, Map<List<String>, List<String>> shared, int characters, String writerId) {
    static final StageMemory NONE = new StageMemory(0, Map.of(), 0, null);

    static final int MAX_SHARED_CHARACTERS = 64_000;
    private static final int MAX_SHARED_LISTS = 256;

    // The sizes of objects with compressed references.
    private static final int TASK_BYTES = 128;
    private static final int ATTEMPT_BYTES = 96;
    private static final int DIGEST_BYTES = 16;
    private static final int MANIFEST_BYTES = 64;

    /** Accounts for a task that replaces another. */
    StageMemory with(Task before, Task after) {
        if (writerId == null && writerOf(after) != null) {
            return new StageMemory(bytes, shared, characters, writerOf(after)).with(before, after);
        }
        StageMemory next = sharing(CompactCounters.of(after.counters()).names());
        return new StageMemory(
                next.bytes + next.bytesOf(after) - bytesOf(before), next.shared, next.characters, writerId);
    }

    /** An equal task that uses the shared objects. */
    Task share(Task task) {
        CompactCounters counters = CompactCounters.of(task.counters());
        List<String> names = shared.get(counters.names());
        ChunkRef manifest = task.manifest();
        if (sharesWriter(task)) {
            ChunkId id = manifest.id();
            manifest = new ChunkRef(
                    new ChunkId(writerId, id.index(), id.nonce(), id.slot()), manifest.length(), manifest.crc());
        }
        return task.withResult(task.digest(), manifest, names == null ? counters : counters.named(names));
    }

    private static String writerOf(Task task) {
        return task.manifest() == null || task.manifest().id() == null
                ? null
                : task.manifest().id().writerId();
    }

    private boolean sharesWriter(Task task) {
        return writerId != null && writerId.equals(writerOf(task));
    }

    private StageMemory sharing(List<String> names) {
        if (names.isEmpty() || shared.size() == MAX_SHARED_LISTS || shared.containsKey(names)) {
            return this;
        }
        int all = characters + names.stream().mapToInt(String::length).sum();
        if (all > MAX_SHARED_CHARACTERS) {
            return this;
        }
        Map<List<String>, List<String>> more = new HashMap<>(shared);
        more.put(names, names);
        return new StageMemory(bytes + TextMemory.of(names), more, all, writerId);
    }

    private long bytesOf(Task task) {
        if (task.tried() == 0) {
            return 0;
        }
        CompactCounters counters = CompactCounters.of(task.counters());
        long sum = shared.containsKey(counters.names()) ? 0 : TextMemory.of(counters.names());
        sum += TASK_BYTES + counters.valueBytes() + (task.digest() == null ? 0 : DIGEST_BYTES);
        if (task.manifest() != null) {
            sum += MANIFEST_BYTES + (sharesWriter(task) ? 0 : TextMemory.of(writerOf(task)));
        }
        for (Attempt attempt : task.attempts()) {
            sum += ATTEMPT_BYTES + (attempt.message().isEmpty() ? 0 : TextMemory.of(attempt.message()));
        }
        return sum;
    }
}
