package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster's directory in an ensemble that others may use too. It is created if it is missing, and protected from
 * clients without the cluster's secret. Access lists of other directories are not changed; a warning names the open
 * ones.
 */
final class ClusterRoot {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRoot.class);
    private static final int CHANGES = Perms.CREATE | Perms.DELETE | Perms.WRITE | Perms.ADMIN;

    private final CuratorFramework client;
    private final ConnectString place;

    /** @param client connected to the root of the ensemble, not to the place's path */
    ClusterRoot(CuratorFramework client, ConnectString place) {
        this.client = client;
        this.place = place;
    }

    /** Creates the path above the directory. Throws USER {@code bad-zookeeper} if that is not allowed. */
    void makePath() {
        attempt(() -> {
            for (String directory : ancestors()) {
                if (client.checkExists().forPath(directory) == null) {
                    create(directory, directory.equals(place.path()) ? null : accessOf(parent(directory)));
                }
            }
        });
    }

    /**
     * Creates the directory and protects it. It also protects an open directory that a cluster without a secret has
     * created. Throws USER {@code bad-zookeeper} if the directory belongs to others.
     */
    void protect() {
        attempt(() -> {
            if (client.checkExists().forPath(directory()) == null) {
                create(directory(), null);
            }
            client.getData().forPath(directory()); // fails if the directory belongs to others
            // An empty directory can be deleted by clients with rights on its parent.
            create(place.path() + ZooKeeperPaths.EPOCHS, null);
            if (client.getACL().forPath(directory()).stream().anyMatch(ClusterRoot::isForEverybody)) {
                protectTree(directory());
            }
        });
    }

    /** Logs a warning if all clients may change a directory above the cluster's. */
    void warnOfOpenDirectories() {
        List<String> open = new ArrayList<>();
        for (String directory : ancestors()) {
            List<ACL> access = accessOf(directory);
            if (access != null
                    && access.stream().anyMatch(right -> isForEverybody(right) && (right.getPerms() & CHANGES) != 0)) {
                open.add(directory);
            }
        }
        if (!open.isEmpty()) {
            LOG.warn(
                    "ZooKeeper at {} lets all clients change {}. They can stop this cluster by filling ZooKeeper's memory."
                            + " The cluster's own directory {} is protected. docs/operate/zookeeper.md says how to protect"
                            + " the others.",
                    place.servers(),
                    String.join(" and ", open),
                    directory());
        }
    }

    private String directory() {
        return place.path() + ZooKeeperPaths.ROOT;
    }

    /** Returns the directories from the root to the place's path. */
    private List<String> ancestors() {
        List<String> ancestors = new ArrayList<>(List.of("/"));
        for (int slash = place.path().indexOf('/', 1);
                slash > 0;
                slash = place.path().indexOf('/', slash + 1)) {
            ancestors.add(place.path().substring(0, slash));
        }
        if (!place.path().isEmpty()) {
            ancestors.add(place.path());
        }
        return ancestors;
    }

    private static String parent(String directory) {
        return directory.substring(0, Math.max(1, directory.lastIndexOf('/')));
    }

    /** @param access null for the client's default */
    private void create(String directory, List<ACL> access) throws Exception {
        try {
            if (access == null) {
                client.create().forPath(directory);
            } else {
                client.create().withACL(access).forPath(directory); // other clusters may have directories here too
            }
        } catch (NodeExistsException e) {
            LOG.debug("{} was made by another first", directory, e);
        }
    }

    /** Returns the access list of a directory; null if it cannot be read. */
    private List<ACL> accessOf(String directory) {
        try {
            return client.getACL().forPath(directory);
        } catch (Exception e) {
            LOG.debug("the access list of {} cannot be read", directory, e);
            return null;
        }
    }

    private static boolean isForEverybody(ACL right) {
        return right.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE);
    }

    /** Protects a tree. The directory itself comes last, so that an interrupted run is repeated. */
    private void protectTree(String directory) throws Exception {
        try {
            for (String child : client.getChildren().forPath(directory)) {
                protectTree(directory + "/" + child);
            }
            client.setACL().withACL(ZooDefs.Ids.CREATOR_ALL_ACL).forPath(directory);
        } catch (NoNodeException e) {
            LOG.debug("{} has gone meanwhile", directory, e);
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private void attempt(Step step) {
        try {
            step.run();
        } catch (NoAuthException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "bad-zookeeper",
                    "ZooKeeper at " + place.servers() + " does not let this cluster use " + e.getPath()
                            + ": it belongs to others, or to this cluster with another zookeeper.secret. Give"
                            + " rondo.zookeeper a path of the cluster's own, such as " + place.servers()
                            + "/my-cluster.",
                    e);
        } catch (KeeperException.NoChildrenForEphemeralsException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "bad-zookeeper",
                    e.getPath() + " cannot be created in ZooKeeper at " + place.servers()
                            + ": the node above it is ephemeral. Give rondo.zookeeper another path.",
                    e);
        } catch (Exception e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    "coordination-unreachable",
                    "The directory " + directory() + " in ZooKeeper at " + place.servers() + " cannot be prepared: "
                            + e,
                    e);
        }
    }
}
