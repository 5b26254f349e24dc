package io.rondo.minicluster;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.SettingKey;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.PrivateFiles;
import io.rondo.base.security.Secrets;
import io.rondo.dfs.client.RemoteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the credentials of a {@link ProcessCluster} in a directory. Each process gets only those that it needs. */
final class ClusterSecrets {
    /** The person who has started a cluster with certificates. */
    private static final String ADMINISTRATOR = "admin";

    private final Path directory;
    private final boolean certificates;

    ClusterSecrets(Path directory, boolean certificates) {
        this.directory = directory;
        this.certificates = certificates;
    }

    Path authority() {
        return directory.resolve("authority");
    }

    /**
     * @param hosts the address of each daemon, by its name
     * @param ensemble whether ZooKeeper has several servers; a single one listens on loopback, without TLS
     */
    void make(Map<String, String> hosts, boolean ensemble) throws IOException {
        Path all = directory.resolve("all");
        Secrets.generate(all, Secrets.ROLES);
        Secrets.share(all, directory.resolve("client"), List.of("client"));
        Secrets.share(all, directory.resolve("worker"), List.of("worker", "task"));
        Secrets.share(all, directory.resolve("storage"), Secrets.ROLES);
        Secrets.share(all, directory.resolve("master"), Secrets.ROLES);
        Secrets.share(all, directory.resolve("zookeeper"), List.of("zookeeper"));
        if (certificates) {
            try {
                issue(hosts, ensemble);
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
        }
    }

    private void issue(Map<String, String> hosts, boolean ensemble) throws GeneralSecurityException, IOException {
        if (!Authority.exists(authority())) {
            PrivateFiles.write(directory.resolve("groups"), AccessControl.ADMINISTRATORS + ":" + ADMINISTRATOR + "\n");
            Authority.create(authority());
            Secrets.share(directory.resolve("all"), authority(), List.of("zookeeper"));
        }
        try (Authority authority = Authority.open(authority())) {
            authority.renew(Holder.person(ADMINISTRATOR), Authority.DEFAULT_LIFETIME);
            for (Map.Entry<String, String> host : hosts.entrySet()) {
                String role = role(host.getKey());
                Set<PeerRole> roles = Stream.of(PeerRole.values())
                        .filter(one -> one.label().equals(role))
                        .collect(Collectors.toSet());
                boolean usesZooKeeper = !roles.contains(PeerRole.WORKER);
                Path bundle = authority.renew(
                        new Holder(host.getKey(), List.of(host.getValue()), roles, usesZooKeeper && ensemble),
                        Authority.DEFAULT_LIFETIME);
                if (usesZooKeeper) {
                    Secrets.share(authority(), bundle, List.of("zookeeper"));
                }
            }
        }
    }

    private static String role(String daemon) {
        return daemon.replaceFirst("-\\d+$", "");
    }

    /** The directory of a daemon, such as {@code storage-0}. */
    Path of(String daemon) {
        return certificates ? Authority.bundle(authority(), daemon) : directory.resolve(role(daemon));
    }

    /** Issues the bundle of a web server on this host. Without certificates it is a client like any other. */
    Path ofWeb(String host) {
        if (!certificates) {
            return ofClient();
        }
        try (Authority authority = Authority.open(authority())) {
            return authority.renew(
                    new Holder("web-0", List.of(host), Set.of(PeerRole.WEB), false), Authority.DEFAULT_LIFETIME);
        } catch (GeneralSecurityException | IOException e) {
            throw new RondoException(ErrorKind.USER, "bad-secrets", "The pages cannot get a certificate: " + e, e);
        }
    }

    Path ofClient() {
        return of(certificates ? ADMINISTRATOR : "client");
    }

    /** Settings for daemons, unless others were given. */
    Map<String, String> defaults(Path logs) {
        return certificates
                ? Map.of(
                        SettingKey.GROUPS.key(),
                        directory.resolve("groups").toString(),
                        SettingKey.TASK_USERS.key(),
                        SettingKey.NO_TASK_USERS,
                        SettingKey.AUDIT_LOG.key(),
                        logs.resolve("audit").toString())
                : Map.of();
    }

    /**
     * Leaves the client's credential where this user's commands look for that of a master. Closing the result removes
     * it. Do both only while the master holds its port, or the secret of another cluster may be lost.
     */
    static AutoCloseable leaveForCommands(Path credential, Address master) {
        Path target = RemoteStore.secretsDirectory(master);
        try (Stream<Path> files = Files.list(credential)) {
            Disk.deleteTree(target); // an earlier cluster may have had this port
            for (Path file : files.toList()) {
                PrivateFiles.write(target.resolve(file.getFileName()), Files.readAllBytes(file));
            }
            return () -> Disk.deleteTree(target);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER, "bad-secrets", "The client's secret cannot be left in " + target + ": " + e, e);
        }
    }
}
