package io.rondo.jobmaster.server;

import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.ClusterProtocol.DaemonSettings;
import io.rondo.dfs.client.SettingsAnnouncer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The settings that daemons have announced lately. They are kept in memory alone, since they are repeated. */
final class SettingsBoard {
    private static final long LIFETIME_NANOS = 3 * SettingsAnnouncer.INTERVAL.toNanos();

    /** Enough for some thousand daemons. Beyond it those are dropped that have been silent longest. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int BYTES_OF_OBJECTS = 150;

    private final LongSupplier nanos;
    private final Map<Key, Notice> oldestFirst = new LinkedHashMap<>();
    private long bytes;

    /** @param holder of the certificate, so that no host replaces what another has said */
    private record Key(String holder, PeerRole role, String name) {}

    private record Notice(DaemonSettings settings, long time) {
        long bytes() {
            return settings.name().length()
                    + settings.values().stream()
                            .mapToLong(one -> BYTES_OF_OBJECTS
                                    + one.key().length()
                                    + one.value().length()
                                    + one.origin().length())
                            .sum();
        }
    }

    SettingsBoard(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void note(DaemonSettings settings, Caller caller) {
        if (caller.certified() && caller.role() == PeerRole.CLIENT) {
            throw caller.forbidden(ClusterProtocol.ANNOUNCE_SETTINGS.name());
        }
        PeerRole role = caller.certified() || settings.role() == null ? caller.role() : settings.role();
        Key key = new Key(caller.name(), role, String.valueOf(settings.name()));
        Notice replaced = oldestFirst.remove(key);
        bytes -= replaced == null ? 0 : replaced.bytes();
        if (!settings.values().isEmpty()) {
            Notice notice = new Notice(new DaemonSettings(role, key.name(), settings.values()), nanos.getAsLong());
            oldestFirst.put(key, notice);
            bytes += notice.bytes();
        }
        dropOld();
    }

    synchronized List<DaemonSettings> all() {
        dropOld();
        return oldestFirst.values().stream().map(Notice::settings).toList();
    }

    /** A cluster with certificates has them for its pages too. */
    ClusterProtocol.Pages pages(Caller caller) {
        return new ClusterProtocol.Pages(all().stream()
                .filter(daemon -> daemon.role() == PeerRole.WEB)
                .map(web -> (caller.certified() ? "https://" : "http://") + web.name() + "/")
                .min(Comparator.naturalOrder())
                .orElse(""));
    }

    private void dropOld() {
        for (Iterator<Notice> notices = oldestFirst.values().iterator(); notices.hasNext(); ) {
            Notice oldest = notices.next();
            if (bytes <= MAX_BYTES && nanos.getAsLong() - oldest.time() <= LIFETIME_NANOS) {
                return;
            }
            bytes -= oldest.bytes();
            notices.remove();
        }
    }
}
