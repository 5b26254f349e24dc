package io.rondo.base.security;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The credentials that a process holds. On a network these are the certificates of a {@link Bundle}. On loopback they
 * may be secrets by role instead: 32 random bytes each, in files {@code ROLE.secret} that only their owner may read. A
 * process proves its own role with the role's secret, and recognises the roles whose secrets it holds.
 */
public final class Secrets {
    private static final int LENGTH = 32;
    private static final String ENDING = ".secret";
    private static final String CLIENT = "client";
    private static final String TASK = "task";
    public static final List<String> ROLES = List.of(CLIENT, "worker", TASK, "storage", "master", "zookeeper");
    static final String TASK_PREFIX = "task:";

    private final Map<String, byte[]> byRole;

    private final Optional<Path> bundle;
    private final Map<PeerRole, Certificates> certificates = new ConcurrentHashMap<>();

    private Secrets(Map<String, byte[]> byRole) {
        this(byRole, Optional.empty());
    }

    private Secrets(Map<String, byte[]> byRole, Optional<Path> bundle) {
        this.byRole = byRole;
        this.bundle = bundle;
    }

    /** A certificate that is in no file. */
    public static Secrets of(Bundle.Text text) {
        Secrets secrets = none();
        Certificates only = Certificates.of(text);
        secrets.certificates.put(only.principal().role(), only);
        return secrets;
    }

    /** Empty on a cluster without certificates. Throws as {@link Certificates#load} does. */
    public Optional<Certificates> certificates(PeerRole role) {
        return bundle.map(directory ->
                        certificates.computeIfAbsent(role, any -> Certificates.load(Bundle.of(directory, role))))
                .or(() -> Optional.ofNullable(certificates.get(role)));
    }

    public boolean hasBundle() {
        return bundle.isPresent();
    }

    /** The files for TLS with ZooKeeper, if this process has them. */
    public Optional<Bundle> zooKeeperBundle() {
        return bundle.map(Bundle::ofZooKeeper).filter(files -> Files.exists(files.key()));
    }

    /** Throws USER {@code insecure-bind} unless a server without a certificate may listen on this host. */
    public static void requireLoopback(String host) {
        if (!Address.isLoopback(host)) {
            throw RondoException.user(
                    "insecure-bind",
                    "Rondo does not listen on " + host
                            + " without a certificate, as anyone on the network could read along and run "
                            + "code here. Set rondo.secrets to a bundle from bin/secrets (see "
                            + "docs/operate/security.md), or rondo.bind to 127.0.0.1.");
        }
    }

    /** For a caller that has none. Every daemon refuses it. */
    public static Secrets none() {
        return new Secrets(Map.of());
    }

    /** Those in {@code rondo.secrets}, if that is set. */
    public static Optional<Secrets> named(Settings settings) {
        return settings.has(SettingKey.SECRETS)
                ? Optional.of(load(Path.of(settings.text(SettingKey.SECRETS))))
                : Optional.empty();
    }

    /** Those in {@code rondo.secrets}, or else the user's own. */
    public static Secrets ofDaemon(Settings settings) {
        return named(settings).orElseGet(Secrets::ofUser);
    }

    /** The secrets that this user's daemons and commands share on loopback. The first call makes them. */
    public static Secrets ofUser() {
        generate(userDirectory(), ROLES);
        return load(userDirectory());
    }

    public static Path userDirectory() {
        return UserHome.directory().resolve("loopback-secrets");
    }

    /** Creates the secrets of these roles that the directory lacks. Processes that do so at once get the same ones. */
    public static synchronized void generate(Path directory, List<String> roles) {
        if (roles.stream().allMatch(role -> Files.exists(directory.resolve(role + ENDING)))) {
            return;
        }
        try {
            PrivateFiles.makeDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            try (FileChannel lock =
                    FileChannel.open(directory.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                SecureRandom random = new SecureRandom();
                for (String role : roles) {
                    Path file = directory.resolve(role + ENDING);
                    if (!Files.exists(file)) {
                        byte[] secret = new byte[LENGTH];
                        random.nextBytes(secret);
                        PrivateFiles.write(file, HexFormat.of().formatHex(secret));
                    }
                }
            }
        } catch (IOException e) {
            throw badSecrets(directory, e);
        }
    }

    /** Copies the secrets of these roles to another directory, for a process that must not hold the others. */
    public static void share(Path from, Path to, List<String> roles) {
        try {
            Files.createDirectories(to);
            Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rwx------"));
            for (String role : roles) {
                Path copy = to.resolve(role + ENDING);
                Files.deleteIfExists(copy);
                Files.copy(from.resolve(role + ENDING), copy, java.nio.file.StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw badSecrets(to, e);
        }
    }

    /**
     * Reads all secrets in the directory. Throws USER {@code bad-secrets} if there is none, or if others than the
     * owner can read one. If root owns the file, its group may read it too.
     */
    public static Secrets load(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw badSecrets(
                    directory,
                    new IOException(
                            "this user finds no such directory. Give rondo.secrets the whole path, without ~."));
        }
        Map<String, byte[]> secrets = new TreeMap<>();
        try (var files = Files.newDirectoryStream(directory, "*" + ENDING)) {
            for (Path file : files) {

                String name = file.getFileName().toString();
                byte[] secret = HexFormat.of().parseHex(PrivateFiles.read(file).strip());
                if (secret.length != LENGTH) {
                    throw new IOException(file + " does not hold a secret of " + LENGTH + " bytes");
                }
                secrets.put(name.substring(0, name.length() - ENDING.length()), secret);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw badSecrets(directory, e);
        }
        Optional<Path> bundle = Optional.of(directory).filter(any -> Files.exists(directory.resolve(Bundle.AUTHORITY)));
        if (secrets.isEmpty() && bundle.isEmpty()) {
            throw badSecrets(directory, new IOException("it holds no secret and no " + Bundle.AUTHORITY));
        }
        return new Secrets(secrets, bundle);
    }

    static RondoException badSecrets(Path directory, Exception e) {
        return new RondoException(
                ErrorKind.USER,
                "bad-secrets",
                "The secrets in " + directory + " cannot be used: "
                        + (e instanceof FileSystemException ? e : e.getMessage()),
                e);
    }

    public boolean isEmpty() {
        return byRole.isEmpty() && bundle.isEmpty() && certificates.isEmpty();
    }

    /**
     * Returns the secret of a role, or null if this process does not hold it. The token of any job follows from the
     * secret of the role task.
     */
    byte[] of(String role) {
        byte[] held = byRole.get(role);
        if (held == null && role.startsWith(TASK_PREFIX) && byRole.containsKey(TASK)) {
            return tokenFor(role.substring(TASK_PREFIX.length()));
        }
        return held;
    }

    /**
     * Returns a hexadecimal token that proves that a process works for one job, and nothing else. Throws {@code
     * bad-secrets} if the secret of the role task is missing.
     */
    public String jobToken(String job) {
        if (!byRole.containsKey(TASK)) {
            throw RondoException.user(
                    "bad-secrets", "This process has no secret of the role task, so it cannot make tokens for jobs.");
        }
        return HexFormat.of().formatHex(tokenFor(job));
    }

    /**
     * Returns a hexadecimal token that allows to read the store over HTTP, and nothing else. All holders of the
     * client secret get the same token. Throws {@code bad-secrets} if the client secret is missing.
     */
    public String readToken() {
        if (!byRole.containsKey(CLIENT)) {
            throw RondoException.user(
                    "bad-secrets", "This process has no secret of the role client, so it cannot serve.");
        }
        return HexFormat.of().formatHex(Authenticator.hmac(byRole.get(CLIENT), "http", "read"));
    }

    private byte[] tokenFor(String job) {
        return Authenticator.hmac(byRole.get(TASK), "job", job);
    }

    /** Returns the only secret of a process that runs tasks of one job: the job's token. */
    public static Secrets forTask(String job, String token) {
        return new Secrets(Map.of(TASK_PREFIX + job, HexFormat.of().parseHex(token)));
    }

    /** Returns the name that a pass contains for a role. The name of a task includes its job. */
    String nameFor(String role) {
        return role.equals(TASK)
                ? byRole.keySet().stream()
                        .filter(name -> name.startsWith(TASK_PREFIX))
                        .findFirst()
                        .orElse(TASK)
                : role;
    }

    /** Returns the secret that ZooKeeper, masters and storage nodes share. Throws {@code bad-secrets} without it. */
    public byte[] zooKeeper() {
        byte[] secret = byRole.get("zookeeper");
        if (secret == null) {
            throw RondoException.user(
                    "bad-secrets",
                    "This process needs zookeeper.secret, which the directory rondo.secrets lacks. Copy it from the"
                            + " secrets of the cluster's other masters, storage nodes or ZooKeeper servers.");
        }
        return secret;
    }

    /** The names of the roles, never the secrets. */
    @Override
    public String toString() {
        return "Secrets" + new ArrayList<>(byRole.keySet());
    }
}
