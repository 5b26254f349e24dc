package io.rondo.engine.planned.position;

import java.time.Instant;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * How far the committed runs have read the inputs that share one path.
 *
 * @param id differs for each run that has written one
 * @param time when that run was planned
 * @param files what was read of each input of files, by the URIs of its paths
 * @param sources the text of each source, by its owner
 */
public record Position(String id, Instant time, Map<String, ConsumedFiles> files, Map<String, String> sources) {
    /** The name of its file. Inputs skip it for its underscore, so a position may lie within one. */
    public static final String FILE = "_position";

    /** How the names of the outputs that are positions begin. Those that a program gives have no space. */
    public static final String OUTPUT = "next position";

    /** That of a first run. */
    public static final Position NONE = new Position("", Instant.EPOCH, Map.of(), Map.of());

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
