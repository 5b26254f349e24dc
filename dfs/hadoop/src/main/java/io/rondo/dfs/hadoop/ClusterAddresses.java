package io.rondo.dfs.hadoop;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * Finds all addresses of a cluster, such as {@code a:1,b:2}. A URI may name them all, but paths carry only the first:
 * for MapReduce a comma ends a path.
 */
final class ClusterAddresses {
    private ClusterAddresses() {}

    /** The URI with the first of its addresses. */
    static URI first(URI uri) {
        String authority = uri.getAuthority();
        return authority == null || !authority.contains(",")
                ? uri
                : URI.create(uri.getScheme() + "://" + addresses(authority).get(0)
                        + (uri.getRawPath() == null ? "" : uri.getRawPath()));
    }

    static Path first(Path path) {
        return new Path(first(path.toUri()));
    }

    /**
     * The longest known list with the addresses of a URI, so that another master is found if the one in the path is
     * down.
     *
     * @param authority of a URI; may be null
     * @param configured the configured cluster; may be empty
     */
    static String all(String authority, String configured, Configuration conf) {
        if (authority == null || authority.isEmpty()) {
            return configured;
        }
        URI defaults = FileSystem.getDefaultUri(conf);
        boolean rondo = RondoFileSystem.SCHEME.equals(defaults.getScheme()) && defaults.getAuthority() != null;
        return Stream.of(configured, rondo ? defaults.getAuthority() : "", authority)
                .filter(known -> addresses(known).containsAll(addresses(authority)))
                .max(Comparator.comparingInt(known -> addresses(known).size()))
                .orElse(authority);
    }

    /** The cluster that a URI without an authority means; may be empty. */
    static String byDefault(Settings settings, Configuration conf) {
        URI defaults = FileSystem.getDefaultUri(conf);
        return RondoFileSystem.SCHEME.equals(defaults.getScheme()) && defaults.getAuthority() != null
                ? defaults.getAuthority()
                : conf.getTrimmed(SettingKey.CLUSTER.key(), settings.text(SettingKey.CLUSTER));
    }

    static List<String> addresses(String list) {
        return Stream.of(list.split(",")).map(String::strip).toList();
    }
}
