package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rondo.base.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The build keeps the developer's settings, which may name a cluster, from the tests and the processes they start. */
class OwnHomeTest {
    private static final Path HOME = Path.of("target").toAbsolutePath();

    @Test
    void theSettingsAreThoseOfAnEmptyHome() {
        assertEquals(HOME.toString(), System.getProperty("user.home"));
        assertEquals(HOME.resolve(".rondo/rondo.properties"), Settings.file());
        assertFalse(Files.exists(Settings.file()));
    }

    @Test
    void otherProcessesInheritThatHome() {
        assertEquals(HOME.toString(), System.getenv("HOME"));
        assertEquals(HOME.resolve(".rondo").toString(), System.getenv("RONDO_USER_HOME"));
        for (String name : List.of("RONDO_SETTINGS", "RONDO_JAVA_OPTS", "HADOOP_CONF_DIR", "AWS_ACCESS_KEY_ID")) {
            assertNull(System.getenv(name), name);
        }
    }
}
