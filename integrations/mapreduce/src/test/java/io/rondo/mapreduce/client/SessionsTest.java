package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.SettingKey;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionsTest {
    @Test
    void pigsTasksGetAJvmEachUnlessTheUserSaysOtherwise(@TempDir Path classes) throws IOException {
        Path stats = Files.createDirectories(classes.resolve("org/apache/pig/tools/pigstats"));
        Files.createFile(stats.resolve("PigStatusReporter.class"));
        Configuration conf = new Configuration(false);
        assertFalse(Sessions.settings(conf).flag(SettingKey.JVM_PER_TASK));

        try (URLClassLoader withPig =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            conf.setClassLoader(withPig);
            assertTrue(Sessions.settings(conf).flag(SettingKey.JVM_PER_TASK));

            conf.setBoolean(SettingKey.JVM_PER_TASK.key(), false);
            assertFalse(Sessions.settings(conf).flag(SettingKey.JVM_PER_TASK));
        }
    }
}
