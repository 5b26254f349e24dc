package io.rondo.dfs.hadoop;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.protocol.UserIdentity;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hadoop.conf.Configuration;

/** Connects to the store that a URI's authority or a Hadoop configuration names. */
final class StoreConnections {
    private static final String PREFIX = "rondo.";

    private StoreConnections() {}

    /** A store and the share of its connection to close after use. */
    record Connected(Settings settings, SharedConnection.Share share) {}

    /** @param holder the connection stays open until this object closes it or is garbage collected */
    static Connected open(String authority, Configuration conf, UserIdentity user, Object holder) throws IOException {
        try {
            Settings settings = Settings.load(Settings.file(), rondoSettings(conf));
            String cluster = ClusterAddresses.all(authority, settings.text(SettingKey.CLUSTER), conf);
            if (cluster.isEmpty()) {
                throw new IOException(
                        "Name the cluster: in the URI (rondo://host:port/path), or with " + SettingKey.CLUSTER.key());
            }
            Map<String, String> others = new TreeMap<>(settings.given());
            others.remove(SettingKey.CLUSTER.key());
            return new Connected(
                    settings, SharedConnection.join(new SharedConnection.Key(cluster, others, user), settings, holder));
        } catch (RondoException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Rondo's settings in a Hadoop configuration: from its files or given with {@code -D}. */
    static Map<String, String> rondoSettings(Configuration conf) {
        Map<String, String> given = new TreeMap<>();
        conf.getPropsWithPrefix(PREFIX).forEach((key, value) -> given.put(PREFIX + key, value));
        return given;
    }
}
