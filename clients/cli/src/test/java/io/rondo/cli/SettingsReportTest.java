package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.SettingInForce;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.dfs.client.ClusterProtocol.DaemonSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsReportTest {
    @TempDir
    Path directory;

    private static DaemonSettings node(String name, String key, String value) {
        return new DaemonSettings(PeerRole.STORAGE, name, List.of(new SettingInForce(key, value, "")));
    }

    @ParameterizedTest
    @CsvSource({
        "rondo.dead-after, 2m, 3m, true, FAILED",
        "rondo.dead-after, 2m, 120s, false, SUCCEEDED",
        "rondo.disk-reserve, 1g, 1024m, false, SUCCEEDED",
        "rondo.disk-reserve, 1g, 2g, true, SUCCEEDED",
        "rondo.zookeeper, 'a:1,b:1/x', 'b:1,a:1/x', false, SUCCEEDED",
        "rondo.zookeeper, a:1/x, a:1/y, true, FAILED",
        "rondo.bind, a, b, false, SUCCEEDED",
        "rondo.of-a-later-version, 1, 2, true, SUCCEEDED"
    })
    void daemonsDifferByMeaningAndFailWhereTheyShouldAgree(
            String key, String one, String other, boolean shown, ExitCode exit) {
        Printout printout = SettingsReport.differences(List.of(node("a", key, one), node("b", key, other)));
        assertEquals(shown, printout.text().contains(key));
        assertEquals(exit, printout.exit());
    }

    @Test
    void eachValueHasItsOrigin() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "rondo.slots=3\nrondo.rack=x\n");
        String text = SettingsReport.here(Settings.load(file, Map.of("rondo.rack", "y")))
                .text()
                .replaceAll(" +", " ");
        assertTrue(text.contains("rondo.slots 3 [" + file + "]"), text);
        assertTrue(text.contains("rondo.rack y [command line]"), text);
        assertTrue(text.contains("rondo.replication 3 [default]"), text);
    }

    @ParameterizedTest
    @CsvSource({
        "db.password, hush",
        "api.key, hush",
        "fs.azure.account.key.shop, hush",
        "ssl.passphrase, hush",
        "url, jdbc:x://ann:hush@b/c",
        "url, jdbc:oracle:thin:ann/hush@b",
        "url, https://b/c?sig=hush",
        "options, {\"password\": \"hush\"}"
    })
    void thePasswordsOfAJobAreHidden(String key, String value) {
        Printout printout = SettingsReport.job(Map.of(key, value, "word", "loud"));
        assertFalse(printout.toString().contains("hush"));
        assertTrue(printout.text().contains("loud"));
    }
}
