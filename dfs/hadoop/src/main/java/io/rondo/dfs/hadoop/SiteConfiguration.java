package io.rondo.dfs.hadoop;

import java.io.File;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;

/**
 * Hadoop's settings with those of the site, where nameservices are defined. The directory is not put on the class path,
 * since its settings for logging would then apply to jobs.
 */
final class SiteConfiguration {
    private SiteConfiguration() {}

    static Configuration ofEnvironment() {
        HadoopLogin.ensure();
        String directory = System.getenv("HADOOP_CONF_DIR");
        return directory == null || directory.isEmpty() ? new Configuration() : of(new File(directory));
    }

    /** Either file may be missing, as for Hadoop's own commands. */
    static Configuration of(File directory) {
        Configuration configuration = new Configuration();
        for (String name : List.of("core-site.xml", "hdfs-site.xml")) {
            configuration.addResource(new Path(new File(directory, name).toURI()));
        }
        return configuration;
    }
}
