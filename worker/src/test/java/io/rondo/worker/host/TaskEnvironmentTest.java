package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TaskEnvironmentTest {
    @Test
    void aTaskGetsNoKeyButKeepsTheBanOnTheMetadataService() {
        ProcessBuilder process = new ProcessBuilder();
        process.environment().clear();
        process.environment().putAll(Map.of("AWS_SECRET_ACCESS_KEY", "made-up", "AWS_EC2_METADATA_DISABLED", "true"));
        TaskUser.restrictEnvironment(process);
        assertEquals(Map.of("AWS_EC2_METADATA_DISABLED", "true"), Map.copyOf(process.environment()));
    }
}
