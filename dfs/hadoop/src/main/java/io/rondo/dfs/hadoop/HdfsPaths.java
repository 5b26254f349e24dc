package io.rondo.dfs.hadoop;

import io.rondo.base.config.UserHome;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CommonConfigurationKeysPublic;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.IOUtils;
import org.apache.hadoop.util.ShutdownHookManager;

/**
 * Gives a meaning to {@code hdfs:///path}, which is how scripts say "this cluster's file system". Hadoop knows one only
 * if its default file system is an HDFS. Paths that name a host are left to HDFS's own client.
 */
public final class HdfsPaths {
    private static final String SCHEME = "hdfs";

    /** At the start of an argument, of a value, or of an entry in a list. */
    private static final Pattern WITHOUT_HOST = Pattern.compile("(?<![^,=])hdfs:(//)?/(?!/)");

    private HdfsPaths() {}

    /** Shared by all who ask for it, and not replaced after a {@code close}, as Hadoop's own entries are. */
    private static final class Alias extends RondoFileSystem {
        @Override
        public void close() throws IOException {
            releaseStreams();
        }
    }

    /** Like {@link #leadToStore}, for a program whose file systems are to be closed when the JVM exits. */
    public static void leadToStoreUntilExit(Configuration conf) throws IOException {
        if (hasStoreAsDefault(conf)) {
            FileSystem.newInstanceLocal(conf)
                    .close(); // Hadoop registers its shutdown hook only while its cache is empty
            addAlias(conf)
                    .filter(alias -> conf.getBoolean(CommonConfigurationKeysPublic.FS_AUTOMATIC_CLOSE_KEY, true))
                    .ifPresent(alias -> ShutdownHookManager.get()
                            .addShutdownHook(() -> IOUtils.closeStream(alias), FileSystem.SHUTDOWN_HOOK_PRIORITY));
        }
    }

    /**
     * If the store is the default file system, makes it that of these paths too, for the current user. Hadoop chooses a
     * class by the scheme alone, so this goes through its cache, which also knows the host.
     */
    public static void leadToStore(Configuration conf) {
        if (hasStoreAsDefault(conf)) {
            addAlias(conf);
        }
    }

    private static Optional<Alias> addAlias(Configuration conf) {
        try {
            Alias store = new Alias();
            store.initialize(FileSystem.getDefaultUri(conf), conf);
            Field cache = FileSystem.class.getDeclaredField("CACHE");
            Method add = FileSystem.class.getDeclaredMethod(
                    "addFileSystemForTesting", URI.class, Configuration.class, FileSystem.class);
            cache.setAccessible(true);
            add.setAccessible(true);
            synchronized (cache.get(null)) {
                // Path.makeQualified keeps the scheme, and adds the store's address.
                for (String host :
                        List.of("", Objects.requireNonNullElse(store.getUri().getAuthority(), ""))) {
                    add.invoke(null, URI.create(SCHEME + "://" + host + "/"), conf, store);
                }
            }
            return Optional.of(store);
        } catch (IOException | ReflectiveOperationException e) {
            FileSystem.LOG.debug("hdfs:/// has no meaning", e); // Hadoop says so if the job has such a path
            return Optional.empty();
        }
    }

    private static boolean hasStoreAsDefault(Configuration conf) {
        return conf.getTrimmed(FileSystem.FS_DEFAULT_NAME_KEY, "").startsWith(RondoFileSystem.SCHEME + ":");
    }

    /** The path with the store's own scheme, if it is one of these and the store is the default file system. */
    static Path inStore(Path path, FileSystem store) {
        URI given = path.toUri();
        String address = store.getUri().getAuthority();
        if (!SCHEME.equals(given.getScheme())
                || !hasStoreAsDefault(store.getConf())
                || !(given.getAuthority() == null || given.getAuthority().equals(address))) {
            return path;
        }
        String ofDefault = ClusterAddresses.first(FileSystem.getDefaultUri(store.getConf()))
                .getAuthority();
        return Objects.equals(ofDefault, address) ? new Path(RondoFileSystem.SCHEME, address, given.getPath()) : path;
    }

    /**
     * Where {@code bin/hadoop} keeps these paths if there is neither a cluster nor an HDFS. In the machine's own root,
     * a script that clears {@code hdfs:///data} would remove {@code /data}.
     */
    public static String withoutCluster() {
        return "file://" + UserHome.directory().toAbsolutePath().resolve(SCHEME);
    }

    /**
     * Replaces the scheme of these paths in a command's arguments, unless those may choose a default file system.
     *
     * @param root a URI without a slash at its end
     */
    public static List<String> moved(List<String> arguments, String root) {
        if (arguments.stream().anyMatch(word -> word.matches("--?(fs|conf)(=.*)?|(-D)?fs\\.default(FS|\\.name)=.*"))) {
            return arguments;
        }
        return arguments.stream()
                .map(word -> WITHOUT_HOST.matcher(word).replaceAll(Matcher.quoteReplacement(root + "/")))
                .toList();
    }
}
