package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.JavaOptions;
import io.rondo.base.config.Settings;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ExecutorOptionsTest {
    private static ExecutorOptions options(String ofJob, Map<String, String> settings) {
        Map<String, String> spark = new HashMap<>(settings);
        spark.putIfAbsent("spark.master", "spark://host:7077");
        return new ExecutorOptions(spark, Settings.of(Map.of("rondo.task-java-options", ofJob)));
    }

    /** Those after the defaults of the driver. */
    private static List<String> lastOf(ExecutorOptions options) {
        List<String> all = JavaOptions.split(options.defaults());
        List<String> ofDriver = options.ofDriver().orElseThrow().options();
        return all.subList(Collections.indexOfSubList(all, ofDriver) + ofDriver.size(), all.size());
    }

    @Test
    void sparksOwnOptionsComeAfterTheJobs() {
        ExecutorOptions options = options("'-Dshop=New York' -Xss8m", Map.of(ExecutorOptions.DEFAULTS, "-Dshop=Oslo"));
        assertEquals(List.of("-Dshop=New York", "-Xss8m", "-Dshop=Oslo"), lastOf(options));
    }

    @Test
    void optionsThatCouldKeepAnExecutorFromStartingAreLeftOut() {
        String ofJob =
                "-Xms8g -Xmn4g -Dspark.x=1 -javaagent:a.jar -Xlog:gc:/var/log/gc -Djava.io.tmpdir=/scratch -XX:+UseParallelGC -ea";
        assertEquals(List.of("-XX:+UseParallelGC", "-ea"), lastOf(options(ofJob, Map.of())));
        assertEquals(List.of("-ea"), lastOf(options(ofJob, Map.of("spark.executor.extraJavaOptions", "-XX:+UseG1GC"))));
    }

    @Test
    void executorsHaveTheDriversDefaultsUnlessAnOptionChoosesOthers() {
        String zone = "-Duser.timezone=" + TimeZone.getDefault().getID();
        assertTrue(options("", Map.of()).defaults().contains(zone));

        String chosen = options(
                        "-Duser.language=tr", Map.of("spark.executor.extraJavaOptions", "-Duser.timezone=Asia/Tokyo"))
                .defaults();
        assertFalse(chosen.contains(zone) || chosen.contains("user.country"), chosen);
        assertFalse(options("", Map.of("spark.master", "local[2]")).ofDriver().isPresent());
    }
}
