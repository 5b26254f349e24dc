package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.security.AccessControl;
import io.rondo.dfs.chunk.SnapshotWriterId;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks permissions by HDFS's rules. Every directory on the path must be executable. The request determines which
 * permissions are needed for the path itself, its parent or its nearest existing ancestor. In a sticky directory, an
 * entry can be removed only by its owner or the directory's. The superuser and all members of the group
 * {@value #SUPERGROUP} may do everything.
 *
 * <p>Source: Hadoop's "HDFS Permissions Guide". Nothing is changed here.
 */
final class Permissions {
    static final String SUPERGROUP = AccessControl.ADMINISTRATORS;

    private static final int READ = 4;
    private static final int WRITE = 2;
    private static final int EXECUTE = 1;
    private static final int STICKY = 01000;

    /** The mode of files in sealed directories, which have no inodes. */
    private static final int SEALED_FILE = 0644;

    private final NamespaceTree tree;
    private final String superuser;

    Permissions(NamespaceTree tree, String superuser) {
        this.tree = tree;
        this.superuser = superuser;
    }

    boolean isSuperuser(UserIdentity user) {
        return user.user().equals(superuser) || user.groups().contains(SUPERGROUP);
    }

    /**
     * Throws {@code access-denied} unless the user may make this request. Requests that are not known here are only for
     * the superuser.
     */
    void check(UserIdentity user, NamespaceRequest request) {
        if (request instanceof NamespaceRequest.DiscardSnapshot discard) {
            requireExport(user, discard);
        }
        if (isSuperuser(user)) {
            return;
        }
        if (request instanceof NamespaceRequest.Stat stat) {
            resolve(user, stat.path());
        } else if (request instanceof NamespaceRequest.IsBeingWritten ask) {
            resolve(user, ask.path());
        } else if (request instanceof NamespaceRequest.ListDirectory list) {
            ResolvedPath resolved = resolve(user, list.path());
            if (resolved.isThere()
                    && resolved.last().inode().directory()
                    && resolved.inside().isEmpty()) {
                require(user, resolved.last(), READ | EXECUTE);
            }
        } else if (request instanceof NamespaceRequest.Summarize summarize) {
            ResolvedPath resolved = resolve(user, summarize.path());
            if (resolved.isThere() && resolved.last().inode().directory()) {
                require(user, resolved.last(), READ | EXECUTE);
            }
        } else if (request instanceof NamespaceRequest.Open open) {
            read(user, resolve(user, open.path()));
        } else if (request instanceof NamespaceRequest.OpenInode open) {
            String path = tree.path(open.inode());
            boolean directory = tree.byNumber(open.inode()).directory();
            access(user, resolve(user, path), directory ? EXECUTE : READ);
            if (directory) {
                read(user, resolve(user, path + "/" + open.inside()));
            }
        } else if (request instanceof NamespaceRequest.CheckAccess check) {
            ResolvedPath resolved =
                    check.permissions() == READ ? resolve(user, check.path()) : resolveToChange(user, check.path());
            if (check.permissions() == NamespaceRequest.CheckAccess.REMOVE) {
                check(user, new NamespaceRequest.Delete("", check.path(), true));
            } else if (resolved.isThere()) {
                access(user, resolved, check.permissions());
            } else {
                requireCanAdd(user, resolved, check.path());
            }
        } else {
            checkChange(user, request);
        }
    }

    /** Throws {@code access-denied} unless the user could make these outputs by hand, and remove what they replace. */
    void checkOutputs(UserIdentity user, List<NamespaceRequest.Target> outputs) {
        for (NamespaceRequest.Target output : outputs) {
            if (output.overwrite()) {
                check(user, new NamespaceRequest.Delete("", output.path(), true));
            }
            check(user, new NamespaceRequest.MakeDirectories("", output.path(), user.user()));
            if (output.kept().any()) {
                check(user, new NamespaceRequest.CheckAccess(output.path(), WRITE | EXECUTE));
            }
        }
    }

    /** Throws {@code access-denied} unless the user could make these changes by hand. */
    void checkAddition(UserIdentity user, Addition addition) {
        for (Addition.Entries entries : addition.entries()) {
            for (Inode file : entries.removed()) {
                check(user, new NamespaceRequest.Delete("", entries.pathOf(file).toString(), false));
            }
            if (!entries.added().isEmpty()) {
                check(user, new NamespaceRequest.CheckAccess(entries.path().toString(), WRITE | EXECUTE));
            }
        }
    }

    /** Not even the superuser may delete what a leader needs. Leaders ask in their own name, not in that of a user. */
    private static void requireExport(UserIdentity user, NamespaceRequest.DiscardSnapshot discard) {
        boolean all = discard.chunks().stream()
                .map(chunk -> SnapshotWriterId.parse(chunk.writerId()))
                .allMatch(writer -> writer.isPresent() && writer.get().role().equals(SnapshotWriterId.EXPORT));
        if (!all) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + user.user()
                            + " may not delete snapshots of the leaders, which delete them themselves.");
        }
    }

    private void checkChange(UserIdentity user, NamespaceRequest request) {
        EngineDirectoryRules.check(user, request);
        if (request instanceof NamespaceRequest.MakeDirectories make) {
            requireOwnName(user, make.owner(), make.path());
            ResolvedPath resolved = resolveToChange(user, make.path());
            if (!resolved.isThere()) {
                requireCanAdd(user, resolved, make.path());
            }
        } else if (request instanceof NamespaceRequest.Create create) {
            requireOwnName(user, create.owner(), create.path());
            ResolvedPath resolved = resolveToChange(user, create.path());
            if (resolved.isThere()) {
                require(user, resolved.last(), WRITE);
            }
            requireCanAdd(user, resolved, create.path());
        } else if (request instanceof NamespaceRequest.Append append) {
            write(user, append.path());
        } else if (request instanceof NamespaceRequest.FenceWriter end) {
            write(user, end.path());
        } else if (request instanceof NamespaceRequest.Rename rename) {
            requireCanRemove(user, resolveToChange(user, rename.from()));
            requireCanAdd(user, resolveToChange(user, rename.to()), rename.to());
        } else if (request instanceof NamespaceRequest.Replace replace) {
            requireCanRemove(user, resolveToChange(user, replace.from()));
            ResolvedPath to = resolveToChange(user, replace.to());
            requireCanAdd(user, to, replace.to());
            requireCanRemove(user, to);
        } else if (request instanceof NamespaceRequest.Delete delete) {
            ResolvedPath resolved = resolveToChange(user, delete.path());
            requireCanRemove(user, resolved);
            if (delete.recursive() && resolved.isThere()) {
                requireCanEmpty(user, resolved.last());
            }
        } else if (request instanceof NamespaceRequest.TakeSnapshot take) {
            requireOwner(user, resolveToChange(user, take.path()));
        } else if (request instanceof NamespaceRequest.RenameSnapshot rename) {
            requireOwner(user, resolveToChange(user, rename.path()));
        } else if (request instanceof NamespaceRequest.DropSnapshot drop) {
            requireOwner(user, resolveToChange(user, drop.path()));
        } else if (request instanceof NamespaceRequest.SetAttributes set) {
            setAttributes(user, set);
        } else if (request instanceof NamespaceRequest.Concat concat) {
            write(user, concat.target());
            for (String source : concat.sources()) {
                if (StorePath.of(source).names().contains(NamespaceTree.SNAPSHOTS)) {
                    continue; // refused when it is decided; resolving it may take long
                }
                ResolvedPath resolved = resolveToChange(user, source);
                read(user, resolved);
                requireCanRemove(user, resolved);
            }
        } else if (request instanceof NamespaceRequest.GetWriteToken token) {
            long inode = token.writerId().matches("i[1-9]\\d{0,17}")
                    ? Long.parseLong(token.writerId().substring(1))
                    : -1;
            if (inode < 0 || !tree.has(inode) || !(tree.byNumber(inode) instanceof FileInode file) || !file.writing()) {
                throw RondoException.user(
                        ErrorCode.ACCESS_DENIED,
                        "Permission denied: user=" + user.user() + " writes a file that was closed or removed.");
            }
            goOnWriting(user, inode);
        } else if (request instanceof NamespaceRequest.OfWriter writing) {
            goOnWriting(user, writing.inode());
        } else if (!(request instanceof NamespaceRequest.GetTable
                || request instanceof NamespaceRequest.DescribeRing
                || request instanceof NamespaceRequest.GetTrashInterval
                || request instanceof NamespaceRequest.SafeMode safe && safe.to() == NamespaceRequest.Switch.ASK)) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + user.user() + ". Superuser privilege is required.");
        }
    }

    /**
     * An open file may be written by the user who has opened it, and by those who could open it now. Nobody
     * can write a file that is closed or gone, so these requests are refused when they are decided, or get the reply
     * that they got before. But the refusal names the file, so it is only for those who may know of it.
     */
    private void goOnWriting(UserIdentity user, long inode) {
        if (!tree.has(inode)) {
            return;
        }
        if (!(tree.byNumber(inode) instanceof FileInode file) || !file.writing()) {
            resolve(user, tree.path(inode));
            return;
        }
        if (!file.writer().rights().owner().equals(user.user())) {
            write(user, tree.path(inode));
        }
    }

    private void setAttributes(UserIdentity user, NamespaceRequest.SetAttributes set) {
        ResolvedPath resolved = resolveToChange(user, set.path());
        if (!resolved.isThere()) {
            return; // reported when the request is decided
        }
        Step inode = resolved.last();
        boolean givesAway =
                !set.owner().isEmpty() && !set.owner().equals(inode.attributes().owner());
        boolean foreignGroup = !set.group().isEmpty()
                && !set.group().equals(inode.attributes().group())
                && !user.groups().contains(set.group());
        if (givesAway || foreignGroup) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + user.user() + " may not give " + inode.path() + " to the "
                            + (givesAway ? "user " + set.owner() : "group " + set.group())
                            + ". Superuser privilege is required.");
        }
        if (set.mode() >= 0 || !set.group().isEmpty() || !set.owner().isEmpty()) {
            requireOwner(user, resolved);
        }
        if (set.modified() >= 0 || set.accessed() >= 0) {
            require(user, inode, WRITE);
        }
        if (!set.sparesContents()
                && !(set.owner().isEmpty() && set.group().isEmpty())
                && inode.inode() instanceof SealedDirectory sealed
                && !sealed.ofEntries().attributes().owner().equals(user.user())
                && !inode.place().names().contains(NamespaceTree.SNAPSHOTS)) {
            throw new NeedsUnsealing(sealed); // so that the change does not reach another user's entries
        }
    }

    private static void requireOwner(UserIdentity user, ResolvedPath resolved) {
        if (resolved.isThere() && !resolved.last().attributes().owner().equals(user.user())) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + user.user() + " is not the owner of " + described(resolved.last()));
        }
    }

    /** Users can make files and directories only in their own name. */
    private static void requireOwnName(UserIdentity user, String owner, String path) {
        if (!owner.equals(user.user())) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + user.user() + " may not make " + path + " for " + owner + ".");
        }
    }

    /**
     * An inode and the way to it.
     *
     * @param above null for the root
     * @param name as in the request; in a snapshot it differs from the inode's
     */
    private record Step(Step above, Inode inode, String name) {
        InodeAttributes attributes() {
            if (isEngineDirectory() || above != null && above.isEngineDirectory()) {
                return EngineDirectoryRules.ofShared(inode.attributes());
            }
            return above != null && above.isTrash()
                    ? EngineDirectoryRules.ofReplacedOutput(inode.attributes())
                    : inode.attributes();
        }

        /** Also true in a snapshot of the root. */
        private boolean isEngineDirectory() {
            return name.equals(NamespaceTree.ENGINE.name()) && above.inode.number() == NamespaceTree.ROOT;
        }

        private boolean isTrash() {
            return name.equals(EngineDirectoryRules.TRASH) && above.isEngineDirectory();
        }

        /** Computed only when needed, since directories can be nested to any depth. */
        StorePath place() {
            LinkedList<String> names = new LinkedList<>();
            for (Step at = this; at.above != null; at = at.above) {
                names.addFirst(at.name);
            }
            return new StorePath(names);
        }

        String path() {
            return place().toString();
        }
    }

    /**
     * The inodes on a path.
     *
     * @param steps the root and the existing part of the path, from the top down
     * @param missing the number of names that have no inode
     * @param inside the rest of the path if the last step is a sealed directory; else empty
     */
    private record ResolvedPath(List<Step> steps, int missing, String inside) {
        boolean isThere() {
            return missing == 0;
        }

        Step last() {
            return steps.get(steps.size() - 1);
        }

        /** The parent of the last step. */
        Step directory() {
            return steps.get(Math.max(0, steps.size() - 2));
        }

        boolean isRoot() {
            return steps.size() == 1;
        }
    }

    /** Resolves a path. Every directory on it must be executable. */
    private ResolvedPath resolve(UserIdentity user, String path) {
        List<Step> steps = new ArrayList<>(List.of(new Step(null, tree.root(), "")));
        List<String> names = StorePath.of(path).names();
        for (int i = 0; i < names.size(); i++) {
            Step here = steps.get(i);
            if (!here.inode().directory()) {
                return new ResolvedPath(steps, names.size() - i, "");
            }
            require(user, here, EXECUTE);
            Inode next;
            if (names.get(i).equals(NamespaceTree.SNAPSHOTS)) {
                next = tree.snapshots().asDirectory(here.inode(), names.subList(i + 1, names.size()));
            } else if (here.inode() instanceof DirectoryInode directory) {
                next = directory.child(names.get(i));
            } else {
                return new ResolvedPath(steps, 0, String.join("/", names.subList(i, names.size())));
            }
            if (next == null) {
                return new ResolvedPath(steps, names.size() - i, "");
            }
            steps.add(new Step(here, next, names.get(i)));
        }
        return new ResolvedPath(steps, 0, "");
    }

    /**
     * A path in a sealed directory is checked against that directory's attributes. If its entries have others, and the user has rights
     * on either, only inodes can tell. The change would unseal the directory anyway.
     */
    private ResolvedPath resolveToChange(UserIdentity user, String path) {
        ResolvedPath resolved = resolve(user, path);
        if (!resolved.inside().isEmpty()
                && resolved.last().inode() instanceof SealedDirectory sealed
                && !sealed.ofEntries().attributes().equals(sealed.attributes())
                && !resolved.last().place().names().contains(NamespaceTree.SNAPSHOTS)
                && Stream.of(sealed.attributes(), sealed.ofEntries().attributes())
                        .anyMatch(of -> of.owner().equals(user.user()) || grants(of, user, WRITE))) {
            throw new NeedsUnsealing(sealed);
        }
        return resolved;
    }

    private void read(UserIdentity user, ResolvedPath resolved) {
        access(user, resolved, READ);
    }

    private void access(UserIdentity user, ResolvedPath resolved, int needed) {
        if (!resolved.isThere()) {
            return;
        }
        Step step = resolved.last();
        int mode = resolved.inside().isEmpty() ? step.attributes().mode() : SEALED_FILE;
        if ((user.granted(step.attributes().owner(), step.attributes().group(), mode) & needed) != needed) {
            throw denied(user, step, needed);
        }
    }

    private void write(UserIdentity user, String path) {
        access(user, resolveToChange(user, path), WRITE);
    }

    /**
     * Checks that an entry may be made: the nearest existing ancestor must be writable. Every user may cause the
     * engine's directory to be made.
     */
    private void requireCanAdd(UserIdentity user, ResolvedPath resolved, String path) {
        EngineDirectoryRules.requireMayAdd(user, StorePath.of(path));
        boolean besideIt = resolved.isThere() && resolved.inside().isEmpty();
        Step directory = besideIt ? resolved.directory() : resolved.last();
        boolean engine = directory.inode() == tree.root()
                && NamespaceTree.ENGINE.contains(StorePath.of(path).parent());
        if (directory.inode().directory() && !engine) {
            require(user, directory, WRITE);
        }
    }

    /**
     * Checks that an entry may be removed: its directory must be writable and, if sticky, the user must own the entry
     * or the directory.
     */
    private void requireCanRemove(UserIdentity user, ResolvedPath resolved) {
        if (!resolved.isThere()) {
            return;
        }
        Step step = resolved.last();
        EngineDirectoryRules.requireMayChange(user, step.place());
        if (!resolved.inside().isEmpty() || resolved.isRoot()) {
            require(user, step, WRITE);
            return;
        }
        Step directory = resolved.directory();
        require(user, directory, WRITE);
        requireOwnIfSticky(user, step);
    }

    private static void requireOwnIfSticky(UserIdentity user, Step step) {
        Step directory = step.above();
        boolean own = step.attributes().owner().equals(user.user())
                || directory.attributes().owner().equals(user.user());
        if ((directory.attributes().mode() & STICKY) != 0 && !own) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied by sticky bit: user=" + user.user() + ", path=" + described(step) + ", parent="
                            + described(directory));
        }
    }

    /**
     * Checks that a subtree may be removed: the user must be able to read and write every directory in it that is not
     * empty.
     */
    private void requireCanEmpty(UserIdentity user, Step top) {
        Deque<Step> open = new ArrayDeque<>(List.of(top));
        while (!open.isEmpty()) {
            Step step = open.pop();
            if (step.inode() instanceof SealedDirectory sealed) {
                require(user, step, READ | WRITE | EXECUTE);
                if (sealed.contents() != null && sealed.directories() > 0) {
                    Inode subdirectory = sealed.withAttributes(sealed.contents().attributes(), 0, 0);
                    require(user, new Step(step, subdirectory, "*"), READ | WRITE | EXECUTE);
                }
            }
            if (step.inode() instanceof DirectoryInode directory && !directory.isEmpty()) {
                require(user, step, READ | WRITE | EXECUTE);
                directory.children().forEach(child -> {
                    Step below = new Step(step, child, child.name());
                    requireOwnIfSticky(user, below);
                    if (child.directory()) {
                        open.push(below);
                    }
                });
            }
        }
    }

    /** Leaves out the chunks of files that the user cannot read. Without certificates their names give access. */
    NamespaceReply.Listing readable(UserIdentity user, NamespaceReply.Listing listing) {
        List<NamespaceReply.File> entries = listing.entries().stream()
                .map(file -> mayRead(user, file.status()) ? file : new NamespaceReply.File(file.status(), List.of()))
                .toList();
        return new NamespaceReply.Listing(entries, listing.more(), listing.version());
    }

    /**
     * A manifest names all files of a sealed directory, so it is only for those who may list them. For others the
     * directory is unsealed, which is impossible in a snapshot.
     */
    void checkManifest(UserIdentity user, NamespaceReply.Sealed sealed) {
        if (isSuperuser(user)) {
            return;
        }
        Step directory = resolve(user, sealed.directory().path()).last();
        SealedDirectory inode = (SealedDirectory) directory.inode();
        if (!user.mayRead(sealed.directory())
                || (inode.directories() > 0 && !grants(inode.ofEntries().attributes(), user, READ | EXECUTE))) {
            if (directory.place().names().contains(NamespaceTree.SNAPSHOTS)) {
                throw denied(user, directory, READ);
            }
            throw new NeedsUnsealing(inode);
        }
    }

    private boolean mayRead(UserIdentity user, PathStatus file) {
        return isSuperuser(user) || user.mayRead(file);
    }

    private static boolean grants(InodeAttributes of, UserIdentity user, int needed) {
        return (user.granted(of.owner(), of.group(), of.mode()) & needed) == needed;
    }

    private static void require(UserIdentity user, Step step, int needed) {
        if (!grants(step.attributes(), user, needed)) {
            throw denied(user, step, needed);
        }
    }

    private static RondoException denied(UserIdentity user, Step inode, int needed) {
        StringBuilder access = new StringBuilder();
        for (Map.Entry<Integer, String> bit :
                List.of(Map.entry(READ, "READ"), Map.entry(WRITE, "WRITE"), Map.entry(EXECUTE, "EXECUTE"))) {
            if ((needed & bit.getKey()) != 0) {
                access.append(access.isEmpty() ? "" : "_").append(bit.getValue());
            }
        }
        return RondoException.user(
                ErrorCode.ACCESS_DENIED,
                "Permission denied: user=" + user.user() + ", access=" + access + ", inode=" + described(inode));
    }

    /** In the format of HDFS: "/path":owner:group:drwxr-xr-x. */
    private static String described(Step step) {
        InodeAttributes of = step.attributes();
        StringBuilder mode = new StringBuilder(step.inode().directory() ? "d" : "-");
        for (int bit = 8; bit >= 0; bit--) {
            mode.append((of.mode() >> bit & 1) == 0 ? '-' : "xwr".charAt(bit % 3));
        }
        if ((of.mode() & STICKY) != 0) {
            mode.setCharAt(9, (of.mode() & EXECUTE) == 0 ? 'T' : 't');
        }
        return "\"" + step.path() + "\":" + of.owner() + ":" + of.group() + ":" + mode;
    }
}
