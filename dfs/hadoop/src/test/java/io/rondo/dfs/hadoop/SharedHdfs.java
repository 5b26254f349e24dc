package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.nio.file.Files;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.MiniDFSCluster;

/** A real HDFS with one name node, one data node and blocks of 1 MiB. Started once per JVM. */
final class SharedHdfs {
    private static MiniDFSCluster cluster;

    private SharedHdfs() {}

    static synchronized MiniDFSCluster cluster() throws IOException {
        if (cluster == null) {
            Configuration configuration = new Configuration();
            configuration.set(
                    MiniDFSCluster.HDFS_MINIDFS_BASEDIR,
                    Files.createTempDirectory("hdfs").toString());
            configuration.setInt("dfs.blocksize", 1 << 20);
            configuration.setBoolean("dfs.namenode.snapshot.capture.openfiles", true);
            cluster = new MiniDFSCluster.Builder(configuration).numDataNodes(1).build();
            cluster.waitActive();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> cluster.shutdown(true)));
        }
        return cluster;
    }

    /** A new client with the cluster's settings; Hadoop's cached one may have others. */
    static FileSystem client() throws IOException {
        return cluster().getNewFileSystemInstance(0);
    }
}
