package io.rondo.engine.planned.io;

import java.util.Collection;
import java.util.List;

/** The partitions that a directory or a table has before a job commits. Their paths are Hive's, such as {@code day=2025-03-01/shop=7}. */
public interface Partitions {
    /** Those that have rows, and lie {@linkplain #isWithin within} one of the paths. */
    List<String> withRows(Collection<String> paths) throws Exception;

    /** Whether a partition has one of the paths, or lies below one. The empty path is only that of an output without partitions. */
    static boolean isWithin(String partition, Collection<String> paths) {
        for (int slash = partition.indexOf('/'); slash >= 0; slash = partition.indexOf('/', slash + 1)) {
            if (paths.contains(partition.substring(0, slash))) {
                return true;
            }
        }
        return paths.contains(partition);
    }
}
