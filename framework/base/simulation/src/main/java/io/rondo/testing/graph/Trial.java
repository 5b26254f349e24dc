package io.rondo.testing.graph;

import io.rondo.api.IllegalPlan;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.Finding;
import io.rondo.testing.graph.Expected.Found;
import io.rondo.testing.graph.RandomGraph.Scale;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Runs a random program twice at each size, with opposite settings. All runs must give what the oracle gives, or all
 * must be refused.
 */
public final class Trial {
    /** No broadcast, a broadcast of small sides and key filters for others, and a broadcast of all. */
    private static final List<String> BROADCAST_LIMITS = List.of("0", "40k", "128m");

    private Trial() {}

    /** A way to run {@link RandomGraph.Job}. */
    public interface Runner {
        /** @param out the directory for the outputs that the arguments name */
        Found run(List<String> arguments, Map<String, String> settings, Path out) throws Exception;
    }

    public enum Grade {
        RIGHT,
        /** Right at the sizes at which its joins are small enough to run. */
        RIGHT_AT_SOME_SIZES,
        REFUSED
    }

    /**
     * @param directory is made, and deleted unless the program fails
     * @throws AssertionError with the seed, the program and the settings
     */
    public static Grade of(RandomGraph graph, Path directory, Runner runner) throws Exception {
        List<String> right = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (Scale scale : Scale.values()) {
            Path in = directory.resolve(scale + "-in");
            Optional<Expected> expected = prepare(graph, in, scale);
            for (int run = 0; run < 2 && expected.isPresent(); run++) {
                Map<String, String> settings = settings(graph, scale, run);
                String where = scale + " with " + settings;
                Path out = directory.resolve(scale + "-out-" + run);
                Optional<String> difference;
                try {
                    difference = expected.get().difference(runner.run(graph.arguments(in, out), settings, out), out);
                } catch (Exception e) {
                    if (!graph.mayBeRefused() || !isRefusal(e)) {
                        throw new AssertionError(graph + "\n  fails at " + where + ":\n  " + e, e);
                    }
                    refused.add(where + ": "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                    continue;
                }
                if (difference.isPresent()) {
                    throw new AssertionError(graph + "\n  is wrong at " + where + ":\n  " + difference.get());
                }
                right.add(where);
            }
        }
        if (!right.isEmpty() && !refused.isEmpty()) {
            throw new AssertionError(graph + "\n  is right at " + right.get(right.size() - 1) + ",\n  but refused at "
                    + refused.get(refused.size() - 1));
        }
        Disk.deleteTree(directory);
        if (!refused.isEmpty()) {
            return Grade.REFUSED;
        }
        return right.size() == 2 * Scale.values().length ? Grade.RIGHT : Grade.RIGHT_AT_SOME_SIZES;
    }

    private static Optional<Expected> prepare(RandomGraph graph, Path in, Scale scale) {
        try {
            return graph.prepare(in, scale);
        } catch (Exception e) {
            throw new AssertionError(graph + "\n  cannot be prepared at " + scale + ": " + e, e);
        }
    }

    /**
     * The two runs of a size differ in each setting, and the seed decides how these are combined.
     *
     * @param run 0 or 1
     */
    public static Map<String, String> settings(RandomGraph graph, Scale scale, int run) {
        int bits = new SplittableRandom(3 * graph.seed() + scale.ordinal()).nextInt() ^ -run;
        boolean severalTasks = (bits & 1) == 0;
        return new TreeMap<>(Map.of(
                "rondo.split-size",
                !severalTasks ? "64m" : scale == Scale.FEW_ROWS ? "1" : "32k",
                "rondo.reducers",
                severalTasks ? "3" : "1",
                "rondo.batch-threshold",
                (bits & 2) == 0 ? "0" : "2m",
                "rondo.fold-buffer",
                (bits & 4) == 0 ? "1k" : "0",
                "rondo.broadcast-limit",
                BROADCAST_LIMITS.get(Math.floorMod(graph.seed() + scale.ordinal() + run, 3)),
                "rondo.worker-memory",
                (bits & 8) == 0 ? "1k" : "0", // with so little, the senders sort
                "rondo.max-attempts",
                "1"));
    }

    /** From another process, only the text of an exception arrives. */
    private static boolean isRefusal(Throwable failure) {
        return failure != null
                && (failure instanceof IllegalPlan
                        || String.valueOf(failure.getMessage()).contains(IllegalPlan.class.getSimpleName())
                        || String.valueOf(failure.getMessage())
                                .contains("--accept " + Finding.IGNORED_COMPARISON.code())
                        || isRefusal(failure.getCause()));
    }
}
