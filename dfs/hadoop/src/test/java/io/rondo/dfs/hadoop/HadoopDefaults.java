package io.rondo.dfs.hadoop;

import org.apache.hadoop.conf.Configuration;

/** Hadoop's default settings. A new configuration parses them, which takes longer than most tests do. */
final class HadoopDefaults {
    private static final Configuration PARSED = new Configuration();

    private HadoopDefaults() {}

    static Configuration copy() {
        PARSED.get("fs.defaultFS"); // parses them at first, and again after HDFS has added its own
        return new Configuration(PARSED);
    }
}
