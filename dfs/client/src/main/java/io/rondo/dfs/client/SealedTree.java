package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.SealedInodes;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of a sealed directory. Its manifest lists only files, by relative paths; the directories within it are
 * those that these paths go through. The empty path is the sealed directory itself. Immutable.
 */
final class SealedTree {
    /**
     * The character after the slash, so that a directory's path with it is greater than all paths below the directory.
     */
    private static final char AFTER_SLASH = '/' + 1;

    private final NavigableMap<String, SealedFile> files = new TreeMap<>();

    /** The places of all files and directories, in the order of {@link SealedInodes}. */
    private final Map<String, Integer> places = new HashMap<>();

    SealedTree(List<SealedFile> manifest) {
        for (SealedFile file : manifest) {
            String path = file.name();
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                places.putIfAbsent(path.substring(0, slash), places.size());
            }
            if (!path.isEmpty()) {
                places.putIfAbsent(path, places.size());
            }
            files.putIfAbsent(path, file);
        }
    }

    int placeOf(String path) {
        return places.getOrDefault(path, 0);
    }

    Optional<SealedFile> fileAt(long place) {
        return places.entrySet().stream()
                .filter(entry -> entry.getValue() == place)
                .findAny()
                .flatMap(entry -> file(entry.getKey()));
    }

    Optional<SealedFile> file(String path) {
        return Optional.ofNullable(files.get(path));
    }

    boolean isDirectory(String path) {
        return path.isEmpty() || !below(path).isEmpty();
    }

    private SortedMap<String, SealedFile> below(String directory) {
        return directory.isEmpty() ? files : files.subMap(directory + '/', directory + AFTER_SLASH);
    }

    /** The paths of a directory's files and directories, sorted. */
    List<String> children(String directory) {
        return below(directory).keySet().stream()
                .map(path -> {
                    int end = path.indexOf('/', directory.length() + 1);
                    return end < 0 ? path : path.substring(0, end);
                })
                .distinct()
                .sorted()
                .toList();
    }

    /** The file of this path, or all files below it. */
    Collection<SealedFile> filesAt(String path) {
        return files.containsKey(path) ? List.of(files.get(path)) : below(path).values();
    }

    /** The number of directories at and below a path. */
    long directoriesAt(String path) {
        long count = isDirectory(path) ? 1 : 0;
        String before = path + '/';
        for (String file : below(path).keySet()) { // the paths below a directory follow each other
            int shared = Arrays.mismatch(before.toCharArray(), file.toCharArray());
            count += file.chars().skip(shared).filter(c -> c == '/').count();
            before = file;
        }
        return count;
    }

    void requireNoFileAsDirectory() {
        for (String path : files.keySet()) {
            if (isDirectory(path)) {
                throw RondoException.user(
                        ErrorCode.BAD_PATH, "A job cannot write both a file and a directory " + path + ".");
            }
        }
    }
}
