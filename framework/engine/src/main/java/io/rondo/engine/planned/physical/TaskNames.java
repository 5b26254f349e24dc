package io.rondo.engine.planned.physical;

import java.util.Locale;

/** The names of stages and attempts in messages and files, the same on every engine. */
public final class TaskNames {
    private TaskNames() {}

    /**
     * Returns {@code map}, {@code map2}, {@code reduce} and so on.
     *
     * @param index counts the job's stages of this kind from 0
     */
    public static String stage(Enum<?> kind, long index) {
        return kind.name().toLowerCase(Locale.ROOT) + (index == 0 ? "" : index + 1);
    }

    /** The name of one of a graph's stages. */
    public static String stage(StageGraph graph, Stage stage) {
        long index = graph.stages().stream()
                .limit(stage.index())
                .filter(earlier -> earlier.kind() == stage.kind())
                .count();
        return stage(stage.kind(), index);
    }

    /** Returns a name such as {@code map-00003-0}. */
    public static String attempt(String stage, int task, int attempt) {
        return String.format(Locale.ROOT, "%s-%05d-%d", stage, task, attempt);
    }
}
