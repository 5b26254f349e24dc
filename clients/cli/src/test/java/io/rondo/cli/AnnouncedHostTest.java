package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.command.AnnouncedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncedHostTest {
    @TempDir
    static Path directory;

    @BeforeAll
    static void issue() throws Exception {
        Authority.create(directory);
        try (Authority authority = Authority.open(directory)) {
            authority.renew(Holder.pool("spot"), Authority.DEFAULT_LIFETIME);
            authority.renew(
                    Holder.host(List.of("b", "198.51.100.2", "2001:db8::2"), Set.of(PeerRole.WORKER), false),
                    Authority.DEFAULT_LIFETIME);
        }
    }

    private static String announced(String bundle, String bind, String host, String master) {
        return AnnouncedHost.of(
                Settings.of(Map.of("rondo.bind", bind, "rondo.host", host, "rondo.cluster", master + ":7000")),
                Secrets.load(Authority.bundle(directory, bundle)).certificates(PeerRole.WORKER));
    }

    @ParameterizedTest
    @CsvSource({
        "b, 198.51.100.2, b, a, b",
        "b, 10.0.0.2, b, a, b",
        "b, 198.51.100.2, '', a, 198.51.100.2",
        "b, 0.0.0.0, '', a, b",
        "b, ::, '[2001:db8:0::2]', a, 2001:db8::2",
        "spot, 0.0.0.0, any, a, any",
        "spot, 10.0.0.2, '', a, 10.0.0.2",
        "spot, 0.0.0.0, '', 127.0.0.1, 127.0.0.1"
    })
    void theHostComesBeforeTheBindAddress(String bundle, String bind, String host, String master, String expected) {
        assertEquals(expected, announced(bundle, bind, host, master));
    }

    @ParameterizedTest
    @CsvSource({
        "b, b, c, bin/secrets daemon c",
        "b, 10.0.0.2, '', Set it or rondo.host",
        "spot, 127.0.0.1, '', Set rondo.bind",
        "spot, 0.0.0.0, localhost, Set rondo.host",
        "spot, 0.0.0.0, 0.0.0.0, Set rondo.host"
    })
    void aHostThatPeersCannotUseIsRefusedWithTheRemedy(String bundle, String bind, String host, String remedy) {
        String why = assertThrows(RondoException.class, () -> announced(bundle, bind, host, "a"))
                .getMessage();

        assertTrue(why.contains(remedy), why);
    }
}
