package io.rondo.dfs.client;

import io.rondo.base.config.SettingInForce;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import java.util.List;
import java.util.Set;

/**
 * Tells the other addresses of a cluster to a process that knows one. Served by every jobmaster and every storage node.
 */
public final class ClusterProtocol {
    private ClusterProtocol() {}

    public static final RpcMethod<Describe, ClusterView> DESCRIBE =
            new RpcMethod<>("cluster/describe", Describe.class, ClusterView.class, Set.of(PeerRole.values()));

    public record Describe() {}

    /** Reads or finalises the cluster's feature level: see {@link io.rondo.base.wire.FeatureLevels}. */
    public static final RpcMethod<Upgrade, Level> UPGRADE =
            new RpcMethod<>("cluster/upgrade", Upgrade.class, Level.class, Set.of(PeerRole.CLIENT));

    /**
     * @param finalise whether to finalise the newest level that the asked process supports; if not, the level is only
     *     read
     */
    public record Upgrade(boolean finalise) {}

    /**
     * @param finalised the level that the cluster's leaders write
     * @param newest the newest level that the asked process supports
     */
    public record Level(int finalised, int newest) {}

    /** Tells a master the caller's settings. Without certificates, the web server calls as a client. */
    public static final RpcMethod<DaemonSettings, Noted> ANNOUNCE_SETTINGS = new RpcMethod<>(
            "cluster/announce-settings",
            DaemonSettings.class,
            Noted.class,
            Set.of(PeerRole.MASTER, PeerRole.STORAGE, PeerRole.WORKER, PeerRole.WEB, PeerRole.CLIENT));

    /** Asks a master, leading or not, for the settings that daemons have told it lately. */
    public static final RpcMethod<Describe, AnnouncedSettings> SETTINGS =
            new RpcMethod<>("cluster/settings", Describe.class, AnnouncedSettings.class, Set.of(PeerRole.CLIENT));

    /**
     * @param name the daemon's address, or a worker's id and host
     * @param values of the settings that it uses; none when it stops
     */
    public record DaemonSettings(PeerRole role, String name, List<SettingInForce> values) {}

    /** @param checks that the daemon should run, unless it has; the master holds its reply for a while to have one */
    public record Noted(List<CheckProtocol.Order> checks) {
        public Noted() {
            this(List.of());
        }
    }

    /** Asks a master where the web UI is. */
    public static final RpcMethod<Describe, Pages> PAGES =
            new RpcMethod<>("cluster/pages", Describe.class, Pages.class, Set.of(PeerRole.CLIENT));

    /** @param url ends with a slash; empty if no web server has announced itself lately */
    public record Pages(String url) {}

    public record AnnouncedSettings(List<DaemonSettings> daemons) {}

    /** Addresses are host:port. A leader's address is empty while there is none. */
    public record ClusterView(
            List<String> masters, List<String> storage, String leadingMaster, String namespaceLeader) {}
}
