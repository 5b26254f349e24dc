package io.rondo.engine.planned.position;

import io.rondo.engine.planned.io.TrackedSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * How far the committed runs have read the inputs that share one path.
 *
 * @param id differs for each run that has written one
 * @param time when that run was planned
 * @param files what was read of each input of files, by the URIs of its paths
 * @param sources the text of each source, by its owner
 * @param columns those that each source had, if it is a table
 * @param targets the state of each table that the inputs are written to, from before that run; and for each
 *     output that is appended to, whether it should have rows
 */
public record Position(
        String id,
        Instant time,
        Map<String, ConsumedFiles> files,
        Map<String, String> sources,
        Map<String, List<TrackedSource.Column>> columns,
        Map<String, String> targets) {
    /** The name of its file. Inputs skip it for its underscore, so a position may lie within one. */
    public static final String FILE = "_position";

    /** How the names of the outputs that are positions begin. Those that a program gives have no space. */
    public static final String OUTPUT = "next position";

    private static final String AGAIN = "again ";

    /** That of a first run. */
    public static final Position NONE = new Position("", Instant.EPOCH, Map.of(), Map.of());

    /** One whose columns and targets are yet to be noted. */
    public Position(String id, Instant time, Map<String, ConsumedFiles> files, Map<String, String> sources) {
        this(id, time, files, sources, new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    /** An empty one with a new id, to be filled. */
    public static Position begin() {
        return new Position(
                UUID.randomUUID().toString(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                new LinkedHashMap<>(),
                new LinkedHashMap<>());
    }

    /** Whether it says that anything of an input has been read. */
    public boolean hasRead(String owner) {
        return sources.containsKey(owner)
                || (files.containsKey(owner) && !files.get(owner).directories.isEmpty());
    }

    /** Notes that the next run is to read a file or a whole input even if the targets have it. */
    public void wantAgain(String uriOrOwner) {
        targets.put(AGAIN + uriOrOwner, "");
    }

    public boolean isWantedAgain(String uriOrOwner) {
        return targets.containsKey(AGAIN + uriOrOwner);
    }

    public boolean exists() {
        return !id.isEmpty();
    }

    /** The inputs that it belongs to. */
    public SortedSet<String> owners() {
        SortedSet<String> owners = new TreeSet<>(files.keySet());
        owners.addAll(sources.keySet());
        return owners;
    }
}
