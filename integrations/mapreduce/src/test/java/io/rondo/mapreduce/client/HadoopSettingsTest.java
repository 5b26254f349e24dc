package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;

class HadoopSettingsTest {
    private static Configuration defaults() {
        Configuration conf = new Configuration(false);
        conf.addResource("mapred-default.xml");
        return conf;
    }

    /** From the file, since a configuration leaves out those without a value. */
    private static List<String> names() throws Exception {
        try (InputStream in = Configuration.class.getResourceAsStream("/mapred-default.xml")) {
            return Pattern.compile("<name>\\s*(.*?)\\s*</name>")
                    .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(name -> name.group(1))
                    .filter(name -> !name.matches("mapreduce\\.(map|reduce)\\.(java\\.opts|env)")) // only in comments
                    .toList();
        }
    }

    @Test
    void eachSettingIsInTheTable() throws Exception {
        assertEquals(
                List.of(),
                names().stream()
                        .filter(name -> HadoopSettings.kindOf(name).isEmpty())
                        .toList());
        assertEquals(Optional.empty(), HadoopSettings.kindOf("mapreduce.job.of-a-later-hadoop"));
    }

    @Test
    void exactlyThoseThatTheTableSaysGiveAWarning() throws Exception {
        Configuration defaults = defaults();
        for (String name : names()) {
            Configuration conf = new Configuration(defaults);
            conf.set(name, "changed");
            assertEquals(
                    HadoopSettings.kindOf(name).orElseThrow() == HadoopSettings.Kind.WARNED ? List.of(name) : List.of(),
                    HadoopSettings.warnings(conf).stream()
                            .map(text -> text.substring(0, text.indexOf(' ')))
                            .toList());
        }
    }

    @Test
    void neitherACopiedDefaultNorASitesValueGivesOne() {
        Configuration conf = new Configuration(false);
        defaults().forEach(one -> conf.set(one.getKey(), one.getValue()));
        conf.set("mapreduce.map.cpu.vcores", "2", "mapred-site.xml");
        assertEquals(List.of(), HadoopSettings.warnings(conf));
    }
}
