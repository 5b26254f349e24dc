package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.command.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SecretsCommandTest {
    @TempDir
    Path directory;

    private ExitCode secrets(String words) {
        return new SecretsCommand()
                .execute(Stream.concat(Stream.of("--authority", directory.toString()), Stream.of(words.split(" ")))
                        .toArray(String[]::new));
    }

    private Set<String> files(String holder) {
        return Set.of(Authority.bundle(directory, holder).toFile().list());
    }

    @BeforeEach
    void init() {
        assertEquals(ExitCode.BAD_USE, secrets("list"));
        assertEquals(ExitCode.SUCCEEDED, secrets("init"));
    }

    @Test
    void aBundleHasTheKeysOfItsRolesOnly() {
        secrets("daemon a --roles worker");
        secrets("daemon b,192.0.2.2 --roles master");
        assertEquals(Set.of("authority.pem", "revoked.pem", "worker.pem"), files("a"));
        assertEquals(
                Set.of(
                        "authority.pem",
                        "revoked.pem",
                        "master.pem",
                        "zookeeper.pem",
                        "zookeeper-authority.pem",
                        "zookeeper.secret"),
                files("b"));
    }

    @Test
    void aPoolHasAWorkersKeyAloneAndIsRenewedAsAPool() throws Exception {
        assertEquals(ExitCode.SUCCEEDED, secrets("pool spot"));
        assertEquals(ExitCode.SUCCEEDED, secrets("renew"));

        assertEquals(Set.of("authority.pem", "revoked.pem", "worker.pem"), files("spot"));
        try (Authority authority = Authority.open(directory)) {
            assertEquals(Holder.pool("spot"), authority.holder("spot"));
        }
    }

    @Test
    void aHostMayBeAnIpv6Address() {
        assertEquals(ExitCode.SUCCEEDED, secrets("daemon [2001:DB8::01],a"));
        assertEquals(ExitCode.SUCCEEDED, secrets("renew 2001:db8:0::1"));

        assertEquals(Set.of("2001:db8::1"), files(""));
    }

    @Test
    void theListFailsWhileACertificateIsAboutToExpire() {
        secrets("user ann --days 10");
        assertEquals(ExitCode.FAILED, secrets("list"));
        secrets("renew ann");
        assertEquals(ExitCode.SUCCEEDED, secrets("list"));
    }

    @Test
    void aRevocationThatNoDaemonKnowsIsNoSuccess() {
        secrets("user ann");
        assertEquals(ExitCode.NO_CLUSTER, secrets("revoke ann --cluster 127.0.0.1:1"));
    }

    @Test
    void mistakesChangeNothing() {
        secrets("user ann");
        for (String words : List.of(
                "init",
                "user ann",
                "daemon ann",
                "user",
                "revoke ..",
                "revoke bob",
                "renew bob",
                "replace all",
                "daemon a --roles task",
                "pool ann",
                "pool ../a",
                "pool a --roles master",
                "daemon a,a.pool.invalid",
                "daemon 2001:db8::g",
                "user bob --days 0")) {
            assertEquals(ExitCode.BAD_USE, secrets(words), words);
        }
        assertEquals(Set.of("ann"), files(""));
    }
}
