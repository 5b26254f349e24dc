package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceSearch;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** The limits of the store. They are the leader's, so its core is asked directly, without nodes and disks. */
final class StoreTrials {
    private static final int CHUNKS_AT_ONCE = 10_000;

    private final NamespaceCore core = new NamespaceCore(1, new NamespaceSettings(3, 60_000));
    private long now;

    private StoreTrials() {}

    static void addTo(Map<String, Executable> trials) {
        trials.put("slow store chunks", () -> new StoreTrials().chunks());
        trials.put("store snapshots", () -> new StoreTrials().snapshots());
        trials.put("slow store files", () -> new StoreTrials().files());
    }

    private void chunks() {
        long file = create("/long");
        int steps =
                stepsUntil("too-many-chunks", step -> addChunks(file, step * CHUNKS_AT_ONCE, CHUNKS_AT_ONCE, false));
        assertEquals(1_000_000, steps * CHUNKS_AT_ONCE);
    }

    private void snapshots() {
        assertEquals(
                10_000,
                stepsUntil(
                        "too-many-snapshots", step -> ask(new NamespaceRequest.TakeSnapshot(id(), "/", "s" + step))));
    }

    /** The heap is half of the default one. */
    private void files() {
        int files = stepsUntil(
                "namespace-full", step -> addChunks(create("/data/" + step / 1_000 + "/part-r-" + step), 0, 1, true));
        assertEquals(1_500_000, 2.0 * files, 150_000);
    }

    private static int stepsUntil(String code, IntConsumer step) {
        for (int steps = 0; ; steps++) {
            try {
                step.accept(steps);
            } catch (RondoException refusal) {
                System.err.println("after " + steps + " steps, " + refusal.code() + ": " + refusal.getMessage());
                assertEquals(code, refusal.code());
                return steps;
            }
        }
    }

    private long create(String path) {
        var file = (NamespaceReply.File) ask(new NamespaceRequest.Create(id(), path, false, "me", 3, 64L << 20));
        return file.status().inode();
    }

    private void addChunks(long file, int from, int count, boolean last) {
        List<ChunkRef> chunks = IntStream.range(from, from + count)
                .mapToObj(index -> new ChunkRef(new ChunkId("i" + file, 0, index, 0), 1 << 25, -1))
                .toList();
        ask(new NamespaceRequest.AddChunks(id(), file, 1, from, chunks, last));
    }

    private String id() {
        return "request-" + now;
    }

    private Object ask(NamespaceRequest request) {
        return decide(new NamespaceCommand.ClientRequest(request));
    }

    private Object decide(NamespaceCommand command) {
        now += 1_000;
        var decision = core.decide(command, now);
        decision.records().forEach(core::apply);
        core.commit();
        Object reply = decision.reply();
        while (reply instanceof NamespaceSearch search) {
            reply = search.run();
        }
        if (reply instanceof RondoException refusal) {
            throw refusal;
        }
        return reply instanceof NamespaceCommand next ? decide(next) : reply;
    }
}
