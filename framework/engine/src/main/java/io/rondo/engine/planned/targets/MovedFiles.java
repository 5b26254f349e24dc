package io.rondo.engine.planned.targets;

import io.rondo.base.error.RondoException;
import io.rondo.base.text.Quantities;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.listing.GlobPattern;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.ConsumedFiles.Version;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Finds the files that have been read of an input among those of its new paths. For one use. */
final class MovedFiles {
    /** The files of the new paths, by their readable names. */
    private final Map<String, Found> listed = new HashMap<>();

    private final Function<String, String> resolve;

    private int read;
    private int found;
    private int changed;

    MovedFiles(List<Found> files, Function<String, String> resolve) {
        files.forEach(file -> listed.put(LocalStorage.readable(file.file().uri()), file));
        this.resolve = resolve;
    }

    static boolean isWithin(String file, String path) {
        return file.equals(path) || file.startsWith(path.endsWith("/") ? path : path + "/");
    }

    /** A copy has another time or checksum, so at a new place only the name and the length must agree. */
    ConsumedFiles of(ConsumedFiles consumed, List<String> oldPaths, List<String> newPaths) {
        Map<String, String> places = places(consumed, oldPaths, newPaths);
        ConsumedFiles moved = new ConsumedFiles();
        moved.unreadColumns().addAll(consumed.unreadColumns());
        consumed.forEach((uri, version) -> {
            String before = LocalStorage.readable(uri);
            String name = places.keySet().stream()
                    .filter(place -> isWithin(before, place))
                    .findFirst()
                    .map(place -> places.get(place) + before.substring(place.length()))
                    .orElse(before);
            Found file = listed.get(name);
            read++;
            if (file == null) {
                moved.add(name.equals(before) ? uri : resolve.apply(name), version);
                return;
            }
            Version now = NewFiles.version(file);
            boolean same = name.equals(before) ? now.isSame(version) : now.length() == version.length();
            moved.add(file.file().uri(), same ? now : version);
            found++;
            changed += same ? 0 : 1;
        });
        return moved;
    }

    /** The new directory of each that has moved. One whose files are still read has only got a wider or narrower path. */
    private Map<String, String> places(ConsumedFiles consumed, List<String> oldPaths, List<String> newPaths) {
        List<String> staying = consumed.all().keySet().stream()
                .map(LocalStorage::readable)
                .filter(listed::containsKey)
                .toList();
        List<String> from = oldPaths.stream()
                .filter(path -> !newPaths.contains(path))
                .sorted(Comparator.comparing(MovedFiles::lastName))
                .toList();
        List<String> to = newPaths.stream()
                .filter(path -> !oldPaths.contains(path))
                .sorted(Comparator.comparing(MovedFiles::lastName))
                .toList();
        List<String> names = from.stream().map(MovedFiles::lastName).distinct().toList();
        boolean paired = from.size() == to.size()
                && (from.size() == 1
                        || names.equals(to.stream().map(MovedFiles::lastName).toList()));
        if (!paired && !from.isEmpty() && !to.isEmpty()) {
            throw RondoException.user(
                    "position-unchanged",
                    "It is not clear which of " + String.join(", ", from) + " has become which of "
                            + String.join(", ", to)
                            + ". Paths that move together must keep their last names. Rename, add or remove one at a time.");
        }
        Map<String, String> places = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(from.size(), to.size()); i++) {
            String place = beforeWildcard(from.get(i));
            if (staying.stream().noneMatch(file -> isWithin(file, place))) {
                places.put(place, beforeWildcard(to.get(i)));
            }
        }
        return places;
    }

    private static String lastName(String path) {
        return beforeWildcard(path).replaceFirst("/$", "").replaceFirst(".*/", "");
    }

    private static String beforeWildcard(String path) {
        int wildcard = GlobPattern.wildcard(path);
        return wildcard < 0 ? path : path.substring(0, Math.max(0, path.lastIndexOf('/', wildcard)));
    }

    /** A sentence. */
    String summary() {
        return "It has " + Quantities.count(found) + " of the " + Quantities.count(read, "file")
                + " that have been read"
                + (changed == 0 ? "" : " (" + Quantities.count(changed) + " of them changed)") + ", and "
                + Quantities.count(listed.size() - found, "new file") + ".";
    }
}
