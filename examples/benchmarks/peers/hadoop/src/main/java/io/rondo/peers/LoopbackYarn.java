package io.rondo.peers;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.v2.MiniMRYarnCluster;
import org.apache.hadoop.util.RunJar;

/**
 * Does what {@code hadoop jar} does on a YARN of one node: {@code JAR ARGUMENTS}. The cluster's start is not timed, as
 * people find it running.
 */
public final class LoopbackYarn {
    private LoopbackYarn() {}

    public static void main(String[] args) throws Exception {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Configuration conf = new Configuration();
        conf.set("hadoop.tmp.dir", temporary.toString());
        int exitCode;
        try (MiniMRYarnCluster cluster = start(conf)) {
            Path site = Files.createDirectories(temporary.resolve("yarn-conf"));
            for (String name : List.of("core-site.xml", "mapred-site.xml", "yarn-site.xml")) {
                try (OutputStream out = Files.newOutputStream(site.resolve(name))) {
                    cluster.getConfig().writeXml(out); // the defaults of each part hide the files before them
                }
            }
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Djava.io.tmpdir=" + temporary,
                    "-cp",
                    site + ":" + System.getProperty("java.class.path"),
                    RunJar.class.getName()));
            command.addAll(List.of(args));
            long start = System.nanoTime();
            exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
            System.out.println("seconds " + (System.nanoTime() - start) / 1e9);
        }
        System.exit(exitCode);
    }

    /** A node with room for the application master and two tasks. */
    static MiniMRYarnCluster start(Configuration conf) {
        conf.set("fs.defaultFS", "file:///");
        // A task would move the shared local file system to the client's directory, away from its cache files.
        conf.setBoolean("fs.file.impl.disable.cache", true);
        for (String server : List.of("yarn.resourcemanager", "yarn.nodemanager", "mapreduce.jobhistory")) {
            conf.set(server + ".bind-host", "127.0.0.1");
        }
        // YARN rounds containers up to whole gigabytes.
        conf.setInt("yarn.nodemanager.resource.memory-mb", 6144);
        conf.setInt("yarn.minicluster.yarn.nodemanager.resource.memory-mb", 6144);
        conf.setInt("mapreduce.map.memory.mb", 1536);
        conf.setInt("mapreduce.reduce.memory.mb", 1536);
        conf.set("mapreduce.map.java.opts", "-Xmx1g");
        conf.set("mapreduce.reduce.java.opts", "-Xmx1g");
        // A reducer that waits for maps would take the place of one of the two.
        conf.setFloat("mapreduce.job.reduce.slowstart.completedmaps", 1);
        MiniMRYarnCluster cluster = new MiniMRYarnCluster("compared", 1);
        cluster.init(conf);
        cluster.start();
        return cluster;
    }
}
