package io.rondo.peers;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.DFSConfigKeys;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.apache.hadoop.hdfs.server.namenode.EditLogFileOutputStream;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;

/**
 * {@code MAIN SCALE RESULT}: starts HDFS with three data nodes in this JVM and runs another main class with its address.
 * Data nodes force each complete block to disk, and the name node forces its journal.
 */
public final class HdfsRun {
    private HdfsRun() {}

    public static void main(String[] args) throws Exception {
        Logger.getRootLogger().setLevel(Level.WARN); // a log line for each file would distort the measurement
        Configuration conf = new Configuration();
        conf.setBoolean(DFSConfigKeys.DFS_DATANODE_SYNCONCLOSE_KEY, true);
        File scratch = Files.createTempDirectory(Path.of("").toAbsolutePath(), "hdfs").toFile();
        try (MiniDFSCluster cluster =
                new MiniDFSCluster.Builder(conf, scratch).numDataNodes(3).build()) {
            cluster.waitActive();
            EditLogFileOutputStream.setShouldSkipFsyncForTesting(false); // the mini cluster turns forcing off
            String address = cluster.getURI().toString();
            Class.forName(args[0])
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[] {address, args[1], args[2]});
        }
        System.exit(0);
    }
}
