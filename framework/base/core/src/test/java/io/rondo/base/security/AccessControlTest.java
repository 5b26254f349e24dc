package io.rondo.base.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.RotatedFiles;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.time.SteppedClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessControlTest {
    @TempDir
    Path directory;

    private final SteppedClock clock = new SteppedClock();

    @Test
    void groupsComeFromAFileThatMayChange() throws IOException {
        Path file = Files.writeString(
                directory.resolve("groups"), "# old:ann\r\nstaff:x:50:ann,bob\r\nann:x:51:\n\nsupergroup: anna, bob\n");
        Groups groups = new Groups(Optional.of(file), clock);
        assertEquals(List.of("staff"), groups.of("ann").join());
        assertEquals(List.of("staff", "supergroup"), groups.of("bob").join());
        Files.delete(file);
        clock.advance(Duration.ofMinutes(1));
        assertEquals(List.of(), groups.of("bob").join());
    }

    @Test
    void withoutAFileTheHostIsAsked() {
        Groups groups = new Groups(Optional.empty(), clock);
        assertFalse(groups.of("root").join().isEmpty());
        assertEquals(List.of(), groups.of("--help").join());
    }

    @Test
    void theAuditLogHasOneLineForARequestAndIsRotated() throws IOException {
        Caller eve = Caller.of(new Principal(PeerRole.CLIENT, "eve"), new InetSocketAddress("127.0.0.1", 1));
        try (AuditLog log = AuditLog.open(directory, PeerRole.STORAGE, 1)) {
            for (int i = 0; i < 50; i++) {
                log.record(eve, "Open", List.of("/a\n\"" + i), RondoException.user(ErrorCode.ACCESS_DENIED, "no"));
            }
        }
        assertEquals(RotatedFiles.FILES, directory.toFile().list().length);
        assertEquals(
                "{'user':'eve','role':'client','address':'127.0.0.1','action':'Open','targets':['/a\\u000a\\'49'],'result':'access-denied'}\n",
                Files.readString(directory.resolve("storage-0.1.jsonl"))
                        .replace('"', '\'')
                        .replaceFirst("'time':'[^']+',", ""));
    }
}
