package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.StageProfile;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The kinds of work whose time tasks measure. */
public enum WorkKind {
    READING,
    USER_CODE,
    SORTING,
    SPILLING,
    FETCHING,
    MERGING,
    WRITING;

    /** Such as {@code user code}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The time of this work in all finished tasks of a stage. */
    public long millis(StageProfile stage) {
        if (this != FETCHING) {
            return counted(stage.counters());
        }
        // A reduce that starts early counts its wait for the maps as fetching, which the stage's time leaves out.
        return Math.min(
                counted(stage.counters()), Math.max(0, stage.millis().sum() - withoutFetching(stage.counters())));
    }

    /** The time of all other kinds in the counters of a task or a stage. */
    public static long withoutFetching(Map<String, Long> counters) {
        return Stream.of(values())
                .filter(kind -> kind != FETCHING)
                .mapToLong(kind -> kind.counted(counters))
                .sum();
    }

    private long counted(Map<String, Long> counters) {
        String suffix = label().replace(' ', '-') + "-ms";
        return Math.max(
                0,
                counters.getOrDefault("rondo.map-" + suffix, 0L) + counters.getOrDefault("rondo.reduce-" + suffix, 0L));
    }

    /** Its part of the tasks' time, from 0 to 1. The rest of all kinds goes to starting tasks and reporting them. */
    public double share(StageProfile stage) {
        return (double) millis(stage)
                / Math.max(1, Math.max(total(stage), stage.millis().sum()));
    }

    /** The time of all kinds together. */
    public static long total(StageProfile stage) {
        return Stream.of(values()).mapToLong(kind -> kind.millis(stage)).sum();
    }
}
