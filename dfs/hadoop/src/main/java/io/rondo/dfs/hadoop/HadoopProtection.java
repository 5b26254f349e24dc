package io.rondo.dfs.hadoop;

import io.rondo.engine.data.storage.Protection;
import io.rondo.engine.data.storage.Usage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.QuotaUsage;
import org.apache.hadoop.fs.permission.AclEntry;
import org.apache.hadoop.fs.permission.AclEntryScope;
import org.apache.hadoop.fs.permission.AclEntryType;
import org.apache.hadoop.fs.permission.AclUtil;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.AclException;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;

/** The owners, groups, modes, ACLs and quotas of HDFS, and of Hadoop's other file systems as far as they have them. */
public final class HadoopProtection implements Protection {
    private static final String IN_PLACE =
            ". Give --overwrite-partitions, which keeps the directory itself, or write to a subdirectory";

    private final Systems systems;

    /** Gives the file system of a path. */
    interface Systems {
        FileSystem of(Path path) throws IOException;
    }

    public HadoopProtection(FileSystem system) {
        this(path -> system);
    }

    HadoopProtection(Systems systems) {
        this.systems = systems;
    }

    private interface Change {
        void run() throws IOException;
    }

    private static boolean isAllowed(Change change) throws IOException {
        try {
            change.run();
            return true;
        } catch (AccessControlException e) {
            return false;
        }
    }

    @Override
    public void makeLike(String model, String directory) throws IOException {
        make(model, directory, mode -> mode);
    }

    @Override
    public void makeForWriters(String model, String directory) throws IOException {
        make(model, directory, Protection::forWriters);
    }

    private void make(String model, String directory, IntUnaryOperator rights) throws IOException {
        Path path = new Path(directory);
        if (!HdfsRefusal.translate(() -> systems.of(path).mkdirs(path))) {
            throw new IOException("The directory " + directory + " cannot be made.");
        }
        HdfsRefusal.translate(() -> copy(new Path(model), path, rights));
    }

    @Override
    public Set<Loss> copy(String model, String entry) throws IOException {
        return HdfsRefusal.translate(() -> copy(new Path(model), new Path(entry), mode -> mode));
    }

    @Override
    public int openness(String file) throws IOException {
        Path path = new Path(file);
        FileStatus status = HdfsRefusal.translate(() -> systems.of(path).getFileStatus(path));
        return Protection.openness(status.getPermission().toShort(), status.hasAcl());
    }

    private Set<Loss> copy(Path model, Path entry, IntUnaryOperator rights) throws IOException {
        FileSystem system = systems.of(entry);
        FileStatus wanted = system.getFileStatus(model);
        FileStatus found = system.getFileStatus(entry);
        boolean sameGroup = found.getGroup().equals(wanted.getGroup())
                || isAllowed(() -> system.setOwner(entry, null, wanted.getGroup()));
        int mode = rights.applyAsInt(wanted.getPermission().toShort());
        int allowed = sameGroup ? mode : Protection.forAnotherGroup(mode);
        FsPermission permission = new FsPermission((short) allowed);
        Set<Loss> lost = EnumSet.noneOf(Loss.class);
        // The entry may belong to another user, who has taken an earlier step of the job.
        if (!isAllowed(() -> setRights(system, found, wanted, permission)) || allowed != mode) {
            lost.add(Loss.GROUP_OR_MODE);
        }
        if (!found.getOwner().equals(wanted.getOwner())
                && !isAllowed(() -> system.setOwner(entry, wanted.getOwner(), null))
                && Protection.favoursOwner(allowed)
                && !grantOwnersRights(system, entry, wanted.getOwner(), permission)) {
            lost.add(Loss.OWNER);
        }
        if (found.isDirectory()
                && permission.getUserAction() != FsAction.ALL
                && !isAllowed(() -> system.access(entry, FsAction.ALL))) {
            system.setPermission(entry, new FsPermission((short) (allowed | 0700)));
        }
        return lost;
    }

    private static void setRights(FileSystem system, FileStatus entry, FileStatus model, FsPermission permission)
            throws IOException {
        if (entry.hasAcl()) {
            system.removeAcl(entry.getPath()); // inherited from its parent
        }
        if (model.hasAcl()) {
            List<AclEntry> extended = system.getAclStatus(model.getPath()).getEntries();
            system.setAcl(entry.getPath(), AclUtil.getAclFromPermAndEntries(permission, extended));
        }
        if (entry.hasAcl() || !entry.getPermission().equals(permission)) {
            system.setPermission(entry.getPath(), permission);
        }
    }

    /** The user's ACL entry widens the mask, so the other entries are cut to what the mask has allowed them. */
    private static boolean grantOwnersRights(FileSystem system, Path path, String user, FsPermission permission)
            throws IOException {
        try {
            List<AclEntry> entries = new ArrayList<>();
            entries.add(access(AclEntryType.USER, user, permission.getUserAction()));
            for (AclEntry other : system.getAclStatus(path).getEntries()) {
                boolean ofUser = other.getType() == AclEntryType.USER && user.equals(other.getName());
                if (other.getScope() == AclEntryScope.ACCESS && !ofUser) {
                    FsAction effective = other.getPermission().and(permission.getGroupAction());
                    entries.add(access(other.getType(), other.getName(), effective));
                }
            }
            return isAllowed(() -> system.modifyAclEntries(path, entries));
        } catch (AclException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static AclEntry access(AclEntryType type, String name, FsAction rights) {
        return new AclEntry.Builder()
                .setType(type)
                .setName(name)
                .setPermission(rights)
                .build();
    }

    @Override
    public Optional<Usage> usage(String entry) throws IOException {
        Path path = new Path(entry);
        FileSystem system = systems.of(path);
        if (!List.of("hdfs", "viewfs", RondoFileSystem.SCHEME)
                .contains(system.getUri().getScheme())) {
            return Optional.empty(); // any other would list the whole tree, to find no quota
        }
        try {
            QuotaUsage usage = system.getQuotaUsage(path);
            return Optional.of(new Usage(
                    usage.getFileAndDirectoryCount(),
                    usage.getSpaceConsumed(),
                    usage.getQuota(),
                    usage.getSpaceQuota()));
        } catch (AccessControlException e) {
            return Optional.empty();
        }
    }

    @Override
    public void copyQuota(String model, String directory) throws IOException {
        Optional<Usage> limited = usage(model).filter(Usage::hasQuota);
        if (limited.isPresent()) {
            Path path = new Path(directory);
            try {
                systems.of(path)
                        .setQuota(path, limited.get().nameQuota(), limited.get().spaceQuota());
            } catch (IOException e) {
                throw HdfsRefusal.translate(e);
            }
        }
    }

    @Override
    public Optional<String> obstacleToReplacing(String entry, String own) throws IOException {
        Path path = new Path(entry);
        FileSystem system = systems.of(path);
        long unchanged = HdfsConstants.QUOTA_DONT_SET;
        if (!(system instanceof DistributedFileSystem hdfs)) {
            return usage(entry).filter(Usage::hasQuota).map(limited -> "has a quota" + IN_PLACE);
        }
        try {
            if (isEncryptionZone(hdfs, path)) {
                return Optional.of("is an encryption zone. Write to a subdirectory");
            } else if (usage(entry).filter(Usage::hasQuota).isPresent()
                    && !isAllowed(() -> hdfs.setQuota(new Path(own), unchanged, unchanged))) {
                return Optional.of("has a quota, which only HDFS's superuser can give to a new directory" + IN_PLACE);
            }
            return obstacleToDeleting(hdfs, hdfs.getFileStatus(path.getParent()), hdfs.getFileStatus(path));
        } catch (AccessControlException e) {
            return Optional.of("may not be deleted. " + HdfsRefusal.translate(e));
        }
    }

    /** No rename leads into such a directory from beside it. */
    static boolean isEncryptionZone(DistributedFileSystem hdfs, Path path) throws IOException {
        return hdfs.getFileStatus(path).isEncrypted()
                && hdfs.getEZForPath(path).getPath().equals(path.toUri().getPath());
    }

    /** HDFS would refuse the rename or the deletion, both of which come after the job's decision. */
    private static Optional<String> obstacleToDeleting(FileSystem hdfs, FileStatus parent, FileStatus entry)
            throws IOException {
        if (entry.isSnapshotEnabled()) {
            return Optional.of("allows snapshots of " + entry.getPath() + ". Write to a subdirectory of that");
        }
        if (parent.getPermission().getStickyBit() && !actsAsOwner(hdfs, entry) && !actsAsOwner(hdfs, parent)) {
            throw new AccessControlException("Permission denied by the sticky bit of " + parent.getPath() + ": user="
                    + UserGroupInformation.getCurrentUser().getShortUserName() + " does not own " + entry.getPath());
        }
        FileStatus[] children = entry.isDirectory() ? hdfs.listStatus(entry.getPath()) : new FileStatus[0];
        if (children.length > 0) {
            hdfs.access(entry.getPath(), FsAction.ALL);
        }
        for (FileStatus child : children) {
            Optional<String> obstacle = obstacleToDeleting(hdfs, entry, child);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Optional.empty();
    }

    /** A client cannot ask whether it is the superuser, but only that and the owner may set the owner to what it is. */
    private static boolean actsAsOwner(FileSystem hdfs, FileStatus entry) throws IOException {
        return entry.getOwner().equals(UserGroupInformation.getCurrentUser().getShortUserName())
                || isAllowed(() -> hdfs.setOwner(entry.getPath(), entry.getOwner(), null));
    }
}
