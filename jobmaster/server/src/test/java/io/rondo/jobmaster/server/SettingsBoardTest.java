package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.config.SettingInForce;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.ClusterProtocol.DaemonSettings;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsBoardTest {
    private final AtomicLong nanos = new AtomicLong();
    private final SettingsBoard board = new SettingsBoard(nanos::get);

    private void announce(String host, String name, String... values) {
        List<SettingInForce> all = Stream.of(values)
                .map(value -> new SettingInForce("key", value, ""))
                .toList();
        board.note(
                new DaemonSettings(PeerRole.MASTER, name, all),
                new Caller(PeerRole.WORKER, "", host, "", "", () -> false));
    }

    private List<String> names() {
        return board.all().stream().map(DaemonSettings::name).toList();
    }

    @Test
    void daemonsThatStopOrFallSilentAreDropped() {
        List.of("living", "silent", "stopped").forEach(name -> announce("a", name, "1"));
        announce("a", "stopped");
        assertEquals(List.of("living", "silent"), names());
        nanos.set(TimeUnit.SECONDS.toNanos(20));
        announce("a", "living", "1");
        nanos.set(TimeUnit.SECONDS.toNanos(40));
        assertEquals(List.of("living"), names());
    }

    @Test
    void aHostSpeaksNeitherForAnotherNorInAnotherRole() {
        announce("a", "one", "1");
        announce("b", "one");
        assertEquals(PeerRole.WORKER, board.all().get(0).role());
    }

    @Test
    void memoryIsBounded() {
        String large = "x".repeat(6 << 20);
        List.of("1", "2", "3", "3").forEach(name -> announce("a", name, large));
        assertEquals(List.of("2", "3"), names());
    }
}
