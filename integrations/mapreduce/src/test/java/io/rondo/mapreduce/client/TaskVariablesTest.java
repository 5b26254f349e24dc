package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;

class TaskVariablesTest {
    private static String lost(Map<String, String> properties) {
        Configuration conf = new Configuration(false);
        properties.forEach(conf::set);
        return TaskVariables.lack(conf, Map.of("MODE", "dev", "SAME", "1"))
                .map(line -> line.replaceAll(".* lacks |\\. Pass .*", ""))
                .orElse("");
    }

    @Test
    void theWarningNamesTheVariablesOfEachFormWithoutTheirValues() {
        assertEquals(
                "A of mapreduce.map.env, B of mapreduce.map.env, C of mapreduce.reduce.env",
                lost(Map.of("mapreduce.map.env", "A=1,B=x=y", "mapreduce.reduce.env.C", "D=2,E=3")));
        assertEquals("A of mapred.child.env", lost(Map.of("mapred.child.env", "A=1")));
        assertEquals("MODE of mapred.child.env", lost(Map.of("mapred.child.env", "MODE=prod")));
    }

    @Test
    void thereIsNoneIfNoJavaTaskMissesAnything() {
        assertEquals("", lost(Map.of()));
        assertEquals("", lost(Map.of("mapreduce.map.env", "SAME=1")));
        assertEquals("", lost(Map.of("mapreduce.map.env", "HADOOP_MAPRED_HOME=/opt/hadoop")));
        assertEquals("", lost(Map.of("mapreduce.reduce.env", "A=1", "mapreduce.job.reduces", "0")));
        assertEquals("", lost(Map.of("mapreduce.map.env", "A=1", "stream.map.streamprocessor", "cat")));
    }
}
