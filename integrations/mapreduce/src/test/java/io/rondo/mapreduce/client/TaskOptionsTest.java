package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;

class TaskOptionsTest {
    private static final String TOLERANT = "-XX:+IgnoreUnrecognizedVMOptions";

    private final Configuration conf = new Configuration(false);
    private final List<String> warnings = new ArrayList<>();

    private Map<String, String> translated(boolean inSubmitter, Map<String, String> given) {
        Map<String, String> settings = new HashMap<>(given);
        new TaskOptions(conf, warnings::add).addTo(settings, inSubmitter);
        return settings;
    }

    @Test
    void theLargerHeapCountsAndSizesAloneNeedNoJvmForEachTask() {
        conf.set("mapreduce.map.java.opts", "-Xms2g -Xmx1g -Xmx3G -XX:MaxPermSize=64m -Xloggc:<LOG_DIR>/@taskid@.gc");
        conf.setInt("mapreduce.reduce.memory.mb", 5_000);
        assertEquals(Map.of("rondo.task-memory", "4000m"), translated(false, Map.of()));
        conf.setInt("mapreduce.job.reduces", 0);
        assertEquals(Map.of("rondo.task-memory", "3072m"), translated(false, Map.of()));
        assertEquals(Map.of("rondo.task-memory", "1g"), translated(false, Map.of("rondo.task-memory", "1g")));
        assertEquals(List.of(), warnings);
    }

    @Test
    void mapsAndReducesShareAJvmOnlyIfTheirOptionsAreTheSame() {
        conf.set(
                "mapred.child.java.opts", "-Da='b c' -Dpassword=${env.PATH} --add-opens java.base/java.io=ALL-UNNAMED");
        String both = TOLERANT + " '-Da=b c' --add-opens=java.base/java.io=ALL-UNNAMED";
        assertEquals(Map.of("rondo.task-java-options", both), translated(false, Map.of()));
        conf.set("mapreduce.reduce.java.opts", "-Xmx0");
        assertEquals(
                Map.of(
                        "rondo.task-java-options",
                        both,
                        "rondo.reduce-java-options",
                        TOLERANT,
                        "rondo.jvm-per-task",
                        "true"),
                translated(false, Map.of()));
        assertEquals(List.of(), warnings);
        assertEquals(2, translated(false, Map.of("rondo.jvm-per-task", "false")).size());
        assertTrue(warnings.get(0).contains("reduces run in the JVM of the maps"), warnings::toString);
    }

    @Test
    void aPasswordStaysOutOfTheSettingsAndTheCommandLine() {
        conf.set("mapred.child.java.opts", "-Djavax.net.ssl.keyStorePassword=x -Da=b");
        assertEquals(Map.of("rondo.task-java-options", TOLERANT + " -Da=b"), translated(false, Map.of()));
    }

    @Test
    void whatCannotBePassedOnGivesAWarningAndNoFailure() {
        conf.setInt("mapreduce.job.reduces", 0);
        for (String options : List.of("-javaagent:./agent.jar=key", "-cp", "-Da='open")) {
            warnings.clear();
            conf.set("mapreduce.map.java.opts", options);
            assertEquals(Map.of(), translated(false, Map.of()));
            assertTrue(warnings.get(0).startsWith("Tasks do not get the option"), warnings::toString);
        }
    }

    @Test
    void tasksInTheSubmittersProcessFollowOnlyTheLimits() {
        conf.set("mapreduce.map.java.opts", "-Xmx1g -Duser.timezone=UTC");
        conf.setInt("mapreduce.job.running.map.limit", 1);
        conf.setInt("mapreduce.job.running.reduce.limit", 2);
        assertEquals(Map.of("rondo.running-maps", "1", "rondo.running-reducers", "2"), translated(true, Map.of()));
        assertTrue(warnings.get(0).contains("do not get the options in mapreduce.map.java.opts."), warnings::toString);
    }
}
