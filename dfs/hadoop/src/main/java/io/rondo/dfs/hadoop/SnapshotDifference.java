package io.rondo.dfs.hadoop;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.hadoop.hdfs.protocol.SnapshotDiffReport;
import org.apache.hadoop.hdfs.protocol.SnapshotDiffReport.DiffReportEntry;
import org.apache.hadoop.hdfs.protocol.SnapshotDiffReport.DiffType;

/**
 * Compares two states of a directory as HDFS reports it for {@code distcp -diff}. Both are listed as a whole, so the
 * time and memory depend on the number of files.
 */
final class SnapshotDifference {
    private static final Node ROOT = new Node(0, "");

    private final Map<Node, Location> before;
    private final Map<Node, Location> after;
    /** What exists in both states, with all directories above it in the first one. */
    private final Set<Node> kept = new HashSet<>();

    /**
     * A file or directory, whatever its path is.
     *
     * @param name its path within a sealed directory, whose files have no inodes; otherwise empty
     */
    private record Node(long inode, String name) {}

    /** @param path relative to the compared directory */
    private record Location(Node parent, String path, PathStatus status) {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    private SnapshotDifference(Map<Node, Location> before, Map<Node, Location> after) {
        this.before = before;
        this.after = after;
        before.forEach((node, place) -> {
            if (after.containsKey(node) && (node.equals(ROOT) || kept.contains(place.parent()))) {
                kept.add(node);
            }
        });
    }

    /** @param from the name of a snapshot of the directory; empty for its present state, as is {@code to} */
    static SnapshotDiffReport report(FileStore store, String directory, String from, String to) {
        boolean backwards = time(store, directory, from) > time(store, directory, to);
        SnapshotDifference difference = new SnapshotDifference(
                places(store, rootOf(directory, backwards ? to : from)),
                places(store, rootOf(directory, backwards ? from : to)));
        List<DiffReportEntry> entries = difference.entries();
        return new SnapshotDiffReport(
                directory,
                from,
                to,
                backwards ? entries.stream().map(SnapshotDifference::undone).toList() : entries);
    }

    private static long time(FileStore store, String directory, String snapshot) {
        return snapshot.isEmpty()
                ? Long.MAX_VALUE
                : store.directoryAdmin().snapshots().stream()
                        .filter(taken -> taken.directory().equals(directory)
                                && taken.name().equals(snapshot))
                        .mapToLong(DirectoryAdmin.TakenSnapshot::time)
                        .findFirst()
                        .orElseThrow(() -> missing(rootOf(directory, snapshot)));
    }

    /** HDFS also reports a difference backwards in time by the paths of the earlier state. */
    private static DiffReportEntry undone(DiffReportEntry entry) {
        return switch (entry.getType()) {
            case CREATE -> new DiffReportEntry(DiffType.DELETE, entry.getSourcePath(), null);
            case DELETE -> new DiffReportEntry(DiffType.CREATE, entry.getSourcePath(), null);
            case RENAME -> new DiffReportEntry(DiffType.RENAME, entry.getTargetPath(), entry.getSourcePath());
            case MODIFY -> entry;
        };
    }

    private static String rootOf(String directory, String snapshot) {
        return snapshot.isEmpty() ? directory : (directory.equals("/") ? "" : directory) + "/.snapshot/" + snapshot;
    }

    /** Everything below a directory, parents before their children. */
    private static Map<Node, Location> places(FileStore store, String root) {
        Map<Node, Location> places = new LinkedHashMap<>();
        places.put(ROOT, new Location(ROOT, "", store.status(root).orElseThrow(() -> missing(root))));
        List<Node> directories = new ArrayList<>(List.of(ROOT));
        for (int i = 0; i < directories.size(); i++) {
            Node parent = directories.get(i);
            Location directory = places.get(parent);
            String prefix = directory.path().isEmpty() ? "" : directory.path() + "/";
            for (PathStatus child : store.list(root + (prefix.isEmpty() ? "" : "/" + directory.path()))) {
                String name = child.path().substring(child.path().lastIndexOf('/') + 1);
                boolean sealed = child.inode() == directory.status().inode();
                Node node = new Node(child.inode(), sealed ? parent.name() + "/" + name : "");
                places.put(node, new Location(parent, prefix + name, child));
                if (child.directory()) {
                    directories.add(node);
                }
            }
        }
        return places;
    }

    private static RuntimeException missing(String root) {
        return RondoException.user(ErrorCode.NO_SUCH_PATH, "No such directory or snapshot: " + root);
    }

    private List<DiffReportEntry> entries() {
        List<DiffReportEntry> entries = new ArrayList<>();
        Map<Node, Set<Node>> childrenBefore = children(before);
        Map<Node, Set<Node>> childrenAfter = children(after);
        before.forEach((node, place) -> {
            if (kept.contains(node)) {
                boolean sameChildren = Objects.equals(childrenBefore.get(node), childrenAfter.get(node))
                        && childrenBefore.getOrDefault(node, Set.of()).stream().noneMatch(this::isRenamed);
                if (!sameChildren || !isSame(place.status(), after.get(node).status())) {
                    entries.add(entry(DiffType.MODIFY, place.path(), null));
                }
                if (isRenamed(node)) {
                    entries.add(
                            entry(DiffType.RENAME, place.path(), after.get(node).path()));
                }
            } else if (kept.contains(place.parent())) {
                entries.add(entry(DiffType.DELETE, place.path(), null));
            }
        });
        after.forEach((node, place) -> {
            if (!kept.contains(node) && kept.contains(place.parent())) {
                String parent = before.get(place.parent()).path(); // HDFS names it by the first state, too
                entries.add(
                        entry(DiffType.CREATE, parent.isEmpty() ? place.name() : parent + "/" + place.name(), null));
            }
        });
        return entries;
    }

    private static Map<Node, Set<Node>> children(Map<Node, Location> places) {
        Map<Node, Set<Node>> children = new HashMap<>();
        places.forEach((node, place) -> {
            if (!node.equals(ROOT)) {
                children.computeIfAbsent(place.parent(), parent -> new HashSet<>())
                        .add(node);
            }
        });
        return children;
    }

    /** Whether a kept path has another name or directory. Its path also changes if a directory above it is renamed. */
    private boolean isRenamed(Node node) {
        Location old = before.get(node);
        Location now = after.get(node);
        return kept.contains(node)
                && !(old.parent().equals(now.parent()) && old.name().equals(now.name()));
    }

    private static boolean isSame(PathStatus one, PathStatus other) {
        return one.generation() == other.generation()
                && one.length() == other.length()
                && one.mode() == other.mode()
                && one.owner().equals(other.owner())
                && one.group().equals(other.group());
    }

    private static DiffReportEntry entry(DiffType type, String source, String target) {
        return new DiffReportEntry(
                type,
                source.getBytes(StandardCharsets.UTF_8),
                target == null ? null : target.getBytes(StandardCharsets.UTF_8));
    }
}
