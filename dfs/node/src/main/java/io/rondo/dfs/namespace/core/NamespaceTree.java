package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoValue;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.DirectorySnapshots.DirectorySnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The namespace: a tree of immutable inodes, an index of them by number, and the snapshots of directories. A change
 * makes a new root; the tree below an old root stays as it was.
 */
final class NamespaceTree {
    /** The name below which a directory's snapshots are found; no other entry can have it. */
    static final String SNAPSHOTS = ".snapshot";

    /** The engine's directory. */
    static final StorePath ENGINE = StorePath.of(StorePath.ENGINE_DIRECTORY);

    static final long ROOT = 1;
    private static final int STICKY = 01000;
    private static final int SHARED = 01777;
    private static final int OWNER_WRITES = 0300;

    private final UndoLog log;
    private final DirectorySnapshots snapshots;
    private final UndoValue<DirectoryInode> root;
    private final UndoValue<Long> nextNumber;
    /** Derived from the root. Each change logs how to undo it, in one step for a whole subtree. */
    private final InodeIndex index = new InodeIndex();

    NamespaceTree(UndoLog log) {
        this.log = log;
        this.snapshots = new DirectorySnapshots(log);
        InodeAttributes attributes =
                new InodeAttributes("rondo", Permissions.SUPERGROUP, InodeAttributes.DIRECTORY_MODE, 0, 0);
        this.root = new UndoValue<>(log, DirectoryInode.empty(ROOT, "", attributes, 0, LocationHistory.ALWAYS));
        this.nextNumber = new UndoValue<>(log, ROOT + 1);
        index.put(ROOT, 0, "");
    }

    /**
     * The inode that a path leads to.
     *
     * @param inside the rest of the path if the inode is a sealed directory; else empty
     * @param path the path of the inode
     * @param captured whether it is in a snapshot, and so read-only
     */
    record Location(Inode inode, String inside, String path, boolean captured) {}

    Optional<Location> find(StorePath path) {
        Inode at = root.get();
        boolean captured = false;
        List<String> names = path.names();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (!at.directory()) {
                throw RondoException.user(
                        ErrorCode.NOT_A_DIRECTORY, first(path, i) + " is a file, so nothing can be below it.");
            }
            if (name.equals(SNAPSHOTS) && !captured) {
                at = snapshots.asDirectory(at, names.subList(i + 1, names.size()));
                captured = true;
            } else if (at instanceof DirectoryInode directory) {
                at = directory.child(name);
                if (at == null) {
                    return Optional.empty();
                }
            } else {
                String inside = String.join("/", names.subList(i, names.size()));
                return Optional.of(new Location(at, inside, first(path, i), captured));
            }
        }
        return Optional.of(new Location(at, "", path.toString(), captured));
    }

    /**
     * Whether the existing part of a path consists of directories that are not sealed, so that the rest can be made.
     */
    boolean canMake(StorePath path) {
        Inode at = root.get();
        for (String name : path.names()) {
            if (!(at instanceof DirectoryInode directory)) {
                return at == null;
            }
            at = directory.child(name);
        }
        return at == null || at instanceof DirectoryInode;
    }

    private static String first(StorePath path, int names) {
        return new StorePath(path.names().subList(0, names)).toString();
    }

    /** Finds an inode that is to be changed. Throws {@link NeedsUnsealing} if it is inside a sealed directory. */
    Optional<Inode> inode(StorePath path) {
        if (path.names().contains(SNAPSHOTS)) {
            throw RondoException.user("read-only-snapshot", path + " is in a snapshot, and snapshots are read-only.");
        }
        Optional<Location> place = find(path);
        if (place.isPresent() && !place.get().inside().isEmpty()) {
            throw new NeedsUnsealing((SealedDirectory) place.get().inode());
        }
        return place.map(Location::inode);
    }

    Inode byNumber(long number) {
        DirectoryInode above = number == ROOT ? null : last(ancestors(number));
        return number == ROOT ? root.get() : above.child(index.name(number));
    }

    FileInode file(long number) {
        return (FileInode) byNumber(number);
    }

    String path(long number) {
        return new StorePath(namesOf(number)).toString();
    }

    private List<String> namesOf(long number) {
        if (!index.has(number)) {
            throw RondoException.user(ErrorCode.NO_SUCH_PATH, "The file was removed.");
        }
        Deque<String> names = new ArrayDeque<>();
        for (long at = number; at != ROOT; at = index.directory(at)) {
            names.addFirst(index.name(at));
        }
        return List.copyOf(names);
    }

    /** Whether the inode {@code number} is {@code other} or below it. */
    boolean isSameOrBelow(long number, long other) {
        long at = number;
        while (at != ROOT && at != other) {
            at = index.directory(at);
        }
        return at == other;
    }

    /** The directories above an inode, from the root down. */
    List<DirectoryInode> ancestors(long number) {
        List<String> names = namesOf(number);
        List<DirectoryInode> above = new ArrayList<>();
        Inode at = root.get();
        for (String name : names) {
            above.add((DirectoryInode) at);
            at = above.get(above.size() - 1).child(name);
        }
        return above;
    }

    private static DirectoryInode last(List<DirectoryInode> directories) {
        return directories.get(directories.size() - 1);
    }

    boolean has(long number) {
        return index.has(number);
    }

    /**
     * Whether there is an inode of this number. True for a text that is not a number, since nothing is known about it.
     */
    boolean has(String number) {
        try {
            return index.has(Long.parseLong(number));
        } catch (NumberFormatException e) {
            return true;
        }
    }

    /**
     * Whether an inode has ever had this number. If not, the number is from a history that this journal does not
     * contain.
     */
    boolean hasAssigned(String number) {
        try {
            return SealedInodes.originOf(Long.parseLong(number)) < nextNumber.get();
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Whether the inode of this number is a file. */
    boolean isFile(String number) {
        return has(number) && number.matches("[0-9]+") && byNumber(Long.parseLong(number)) instanceof FileInode;
    }

    DirectoryInode root() {
        return root.get();
    }

    DirectorySnapshots snapshots() {
        return snapshots;
    }

    long nextNumber() {
        return nextNumber.get();
    }

    int size() {
        return index.size();
    }

    private void updateDirectory(long directory, UnaryOperator<DirectoryInode> change) {
        if (directory == ROOT) {
            root.set(change.apply(root.get()));
            return;
        }
        List<DirectoryInode> above = ancestors(directory);
        replace(above, change.apply((DirectoryInode) last(above).child(index.name(directory))));
    }

    private void replace(List<DirectoryInode> above, Inode changed) {
        Inode at = changed;
        for (int i = above.size() - 1; i >= 0; i--) {
            at = above.get(i).with(at);
        }
        root.set((DirectoryInode) at);
    }

    /** Replaces an inode by one with the same number, name and place. */
    void replace(Inode changed) {
        if (changed.number() == ROOT) {
            root.set((DirectoryInode) changed);
        } else {
            replace(ancestors(changed.number()), changed);
        }
    }

    FileInode makeFile(DirectoryInode directory, String name, InodeAttributes attributes, long time) {
        FileInode made = FileInode.empty(takeNumber(), name, attributes, time, snapshots.historyOfNew());
        attach(made, directory.number(), time);
        return made;
    }

    /** Returns the next free number and marks it as taken. */
    long takeNumber() {
        long number = nextNumber.get();
        if (index.has(number)) {
            throw new IllegalStateException("the number " + number + " is taken");
        }
        nextNumber.set(number + 1);
        return number;
    }

    /**
     * Runs {@code making}, in which inodes get the numbers from {@code first} on, whatever records were skipped before.
     *
     * @param first 0 in records of earlier versions, whose inodes take the next free numbers
     */
    void withNumbersFrom(long first, Runnable making) {
        long before = nextNumber.get();
        if (first < 0) {
            throw new IllegalStateException("no inode has the number " + first);
        }
        if (first != 0) {
            nextNumber.set(first);
        }
        making.run();
        nextNumber.set(Math.max(before, nextNumber.get()));
    }

    void attach(Inode inode, long directory, long time) {
        addToIndex(inode, directory);
        updateDirectory(directory, above -> above.withNew(inode).withModified(time));
    }

    /** Removes an inode with its whole subtree. */
    void detach(Inode inode, long time) {
        long directory = index.directory(inode.number());
        updateDirectory(directory, above -> above.without(inode.name()).withModified(time));
        index.removeAll(inode);
        log.add(() -> index.putAll(inode, directory));
    }

    private void addToIndex(Inode inode, long directory) {
        if (index.has(inode.number())) {
            throw new IllegalStateException("the number " + inode.number() + " is taken");
        }
        index.putAll(inode, directory);
        log.add(() -> index.removeAll(inode));
    }

    /** Replaces a sealed directory by an ordinary one of the same number. */
    void replaceSealed(DirectoryInode directory) {
        replace(directory);
        directory.children().forEach(child -> addToIndex(child, directory.number()));
    }

    void move(Inode inode, long directory, String name, long time) {
        Inode moved = inode.movedTo(name, snapshots.historyOfMoved(ancestors(inode.number()), inode));
        long from = index.directory(inode.number());
        updateDirectory(from, above -> above.without(inode.name()).withModified(time));
        // throws if the directory is inside the moved one
        updateDirectory(directory, above -> above.withNew(moved).withModified(time));
        index.put(inode.number(), directory, name);
        log.add(() -> index.put(inode.number(), from, inode.name()));
    }

    /** Makes the missing directories of a path, with their parent's mode, and returns the last. */
    DirectoryInode makeDirectories(StorePath path, String owner, long time) {
        return makeDirectories(path, owner, time, -1);
    }

    /** The same with a mode for the last one. In those above it, the owner may always write. */
    DirectoryInode makeDirectories(StorePath path, String owner, long time, int mode) {
        DirectoryInode at = root.get();
        List<String> names = path.names();
        for (int i = 0; i < names.size(); i++) {
            Inode next = at.child(names.get(i));
            if (next == null) {
                int inherited = at.attributes().mode();
                if ((inherited & STICKY) != 0) { // without the sticky bit, others could remove what is made below
                    inherited &= 0755;
                }
                int requested = mode < 0 ? inherited : mode;
                boolean implied = mode < 0 || i < names.size() - 1;
                int given = isEngineDirectory(names.subList(0, i + 1))
                        ? SHARED
                        : implied ? requested | OWNER_WRITES : requested;
                InodeAttributes attributes =
                        new InodeAttributes(owner, at.attributes().group(), given, 0, 0);
                next = DirectoryInode.empty(takeNumber(), names.get(i), attributes, time, snapshots.historyOfNew());
                attach(next, at.number(), time);
            }
            at = (DirectoryInode) next;
        }
        return at;
    }

    /**
     * Whether this is the engine's directory or a directory directly in it. Every client writes its jobs there and
     * removes only its own.
     */
    private static boolean isEngineDirectory(List<String> names) {
        return names.size() <= 2 && ENGINE.contains(new StorePath(names));
    }

    /** Takes a snapshot of a directory. */
    void takeSnapshot(long directory, String name, long time) {
        snapshots.add(new DirectorySnapshot(snapshots.next(), name, directory, time, byNumber(directory)));
    }

    void restore(DirectoryInode newRoot, long next) {
        DirectoryInode before = root.get();
        index.removeAll(before);
        index.putAll(newRoot, 0);
        log.add(() -> {
            index.removeAll(newRoot);
            index.putAll(before, 0);
        });
        root.set(newRoot);
        nextNumber.set(next);
    }
}
