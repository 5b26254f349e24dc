package io.rondo.engine.planned.targets;

import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.Map;
import java.util.Optional;

/**
 * What a mirror of {@code rondo copy} notes among the targets of its position. Each of its runs moves that position, also
 * if it has no incremental input. So a survey of the target still holds if the position has the id that the survey saw.
 *
 * @param path that of the position
 * @param surveyed that id
 * @param schemas those that the two URLs choose, which no table's name shows
 */
public record MirrorNotes(String path, String surveyed, String source, String schemas, boolean deletes) {
    private static final String PATH = "rondo.mirror.position";
    private static final String SURVEYED = "rondo.mirror.surveyed";

    /** These are the keys of settings and of notes. */
    private static final String SOURCE = "rondo.mirror.source";

    private static final String SCHEMAS = "rondo.mirror.schemas";
    private static final String DELETES = "rondo.mirror.deletes";

    /** Those that bring it to the job's planner. */
    public Map<String, String> settings() {
        return Map.of(
                PATH, path, SURVEYED, surveyed, SOURCE, source, SCHEMAS, schemas, DELETES, Boolean.toString(deletes));
    }

    static Optional<MirrorNotes> in(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(PATH))
                .map(path -> new MirrorNotes(
                        path,
                        settings.get(SURVEYED),
                        settings.get(SOURCE),
                        settings.get(SCHEMAS),
                        Boolean.parseBoolean(settings.get(DELETES))));
    }

    public static boolean hasSource(Position position, String source) {
        return source.equals(position.targets().get(SOURCE));
    }

    public static boolean hasOtherSchemas(Position position, String schemas) {
        return !position.targets().getOrDefault(SCHEMAS, schemas).equals(schemas);
    }

    /** False also for a position of 0.7.0 or earlier, which does not tell. */
    public static boolean followsDeletes(Position position) {
        return Boolean.parseBoolean(position.targets().get(DELETES));
    }

    /** Throws USER {@code position-moved} if another run has committed since the survey. */
    void requireSurveyed(Position last, PositionDirectory directory) {
        if (!last.id().equals(surveyed)) {
            throw directory.moved();
        }
    }

    /** A table that this run leaves out remains the mirror's. */
    void addTo(Position next, Position last, JobPlan plan) {
        Map<String, String> notes = next.targets();
        notes.put(SOURCE, source);
        notes.put(SCHEMAS, schemas);
        notes.put(DELETES, Boolean.toString(deletes));
        last.targets().keySet().forEach(target -> notes.putIfAbsent(target, ""));
        plan.outputs().stream()
                .flatMap(output -> TrackedSink.of(output.destination()).stream())
                .forEach(table -> notes.putIfAbsent(table.target(), ""));
    }
}
