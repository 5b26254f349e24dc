package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.client.NamespaceExport;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.DirectorySnapshots.DirectorySnapshot;
import io.rondo.dfs.namespace.core.NamespaceRecord.ExportTaken;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotDropped;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotRenamed;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotTaken;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes, renames and drops snapshots of directories. A directory with snapshots cannot be removed. */
final class SnapshotRules {
    private static final int MAX = 10_000;
    /** Users' snapshots must not stop the backup. */
    private static final int RESERVED_FOR_EXPORTS = 100;
    /** Characters of paths and names in a reply. */
    private static final int MAX_LISTED = 200_000;

    private final NamespaceState state;

    SnapshotRules(NamespaceState state) {
        this.state = state;
    }

    NamespaceReply list(NamespaceRequest.ListSnapshots list) {
        List<NamespaceReply.TakenSnapshot> taken = new ArrayList<>();
        int[] listed = {0};
        int[] last = {0};
        boolean all = state.tree.snapshots().all().visitAfter(list.after(), snapshot -> {
            if (listed[0] >= MAX_LISTED) {
                return false;
            }
            String directory = state.tree.path(snapshot.directory());
            taken.add(new NamespaceReply.TakenSnapshot(directory, snapshot.name(), snapshot.time()));
            listed[0] += directory.length() + snapshot.name().length();
            last[0] = snapshot.id();
            return true;
        });
        return new NamespaceReply.Snapshots(taken, all ? 0 : last[0]);
    }

    private interface Rule {
        NamespaceRecord record();
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> once(String request, Rule rule) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(request);
        return before.isPresent()
                ? CommandResult.reply(before.get())
                : CommandResult.of(List.of(rule.record()), List.of(), new NamespaceReply.Done(true));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> take(NamespaceRequest.TakeSnapshot take, long now) {
        return once(take.request(), () -> {
            requireSnapshotLimit(MAX);
            if (isInTrash(StorePath.of(take.path()))) {
                throw RondoException.user(
                        ErrorCode.BAD_PATH,
                        take.path()
                                + " is in the trash, which a snapshot would keep from being emptied. Move it out first.");
            }
            return new SnapshotTaken(take.request(), directoryWithout(take.path(), take.name()), take.name(), now);
        });
    }

    private void requireSnapshotLimit(int limit) {
        if (state.tree.snapshots().size() >= limit) {
            throw RondoException.user(
                    "too-many-snapshots",
                    "There are " + MAX + " snapshots, and there cannot be more. Delete some: bin/ring snapshots lists"
                            + " them.");
        }
    }

    /** The answer to a repeated export: the state of that moment is gone. */
    static RondoException exportInterrupted() {
        return RondoException.user(
                "export-interrupted",
                "Another namespace leader was elected during the export. Start the export again.");
    }

    /** Takes a snapshot, which keeps all chunks of the export, and replies with the present state. */
    CommandResult<NamespaceRecord, NamespaceEffect> export(NamespaceRequest.Export export, long now) {
        if (state.retryCache.replyToChange(export.request()).isPresent()) {
            throw exportInterrupted();
        }
        requireSnapshotLimit(MAX + RESERVED_FOR_EXPORTS);
        long root = directoryWithout("/", export.snapshot());
        List<Integer> exports = exports(state.tree.snapshots()).stream()
                .map(DirectorySnapshot::id)
                .toList();
        boolean others = exports.size() < state.tree.snapshots().size();
        NamespaceRecord taken = others
                ? new ExportTaken(export.request(), export.snapshot(), now, exports)
                : new SnapshotTaken(export.request(), root, export.snapshot(), now);
        return CommandResult.of(List.of(taken), List.of(), new NamespaceSnapshot(state));
    }

    /**
     * The snapshots of earlier exports. A new export does not contain them, and files that only they have are deleted
     * when the new export has succeeded, since they are dropped then.
     */
    static List<DirectorySnapshot> exports(DirectorySnapshots snapshots) {
        List<DirectorySnapshot> exports = new ArrayList<>();
        snapshots.all().forEach(snapshot -> {
            if (snapshot.directory() == NamespaceTree.ROOT && NamespaceExport.isSnapshot(snapshot.name())) {
                exports.add(snapshot);
            }
        });
        return exports;
    }

    CommandResult<NamespaceRecord, NamespaceEffect> rename(NamespaceRequest.RenameSnapshot rename) {
        return once(rename.request(), () -> {
            long directory = directoryWith(rename.path(), rename.name());
            directoryWithout(rename.path(), rename.to());
            return new SnapshotRenamed(rename.request(), directory, rename.name(), rename.to());
        });
    }

    CommandResult<NamespaceRecord, NamespaceEffect> drop(NamespaceRequest.DropSnapshot drop) {
        return once(
                drop.request(),
                () -> new SnapshotDropped(drop.request(), directoryWith(drop.path(), drop.name()), drop.name()));
    }

    /** Returns the directory's number. Throws if it has a snapshot of this name. */
    private long directoryWithout(String path, String name) {
        if (!StorePath.isName(name) || name.equals(NamespaceTree.SNAPSHOTS)) {
            throw RondoException.user(
                    ErrorCode.BAD_PATH, "A snapshot needs a valid name without slashes, not " + name + ".");
        }
        long directory = directory(path);
        if (state.tree.snapshots().get(directory, name) != null) {
            throw RondoException.user(ErrorCode.PATH_EXISTS, path + " has a snapshot " + name + " already.");
        }
        return directory;
    }

    /** Returns the directory's number. Throws if it has no snapshot of this name. */
    private long directoryWith(String path, String name) {
        long directory = directory(path);
        if (state.tree.snapshots().get(directory, name) == null) {
            throw RondoException.user(ErrorCode.NO_SUCH_PATH, path + " has no snapshot " + name + ".");
        }
        return directory;
    }

    private long directory(String path) {
        Inode inode = state.tree.inode(StorePath.of(path)).orElseThrow(() -> StorePath.missing(path));
        if (!inode.directory()) {
            throw RondoException.user(
                    ErrorCode.NOT_A_DIRECTORY, path + " is a file, and snapshots are taken of directories.");
        }
        return inode.number();
    }

    /** Whether the path is below {@code /user/NAME/.Trash}. */
    static boolean isInTrash(StorePath path) {
        List<String> names = path.names();
        return names.size() > 3 && names.get(0).equals("user") && names.get(2).equals(".Trash");
    }

    static void requireNoneBelow(NamespaceTree tree, Inode inode, String path) {
        for (long directory : tree.snapshots().directories()) {
            if (tree.isSameOrBelow(directory, inode.number())) {
                throw RondoException.user(
                        "has-snapshots",
                        path + " cannot be removed: there are snapshots of " + tree.path(directory)
                                + ". Delete them first: bin/ring snapshots lists them.");
            }
        }
    }
}
