package io.rondo.tests.faults;

import io.rondo.dfs.client.FileStore;
import io.rondo.testing.postgres.Postgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hadoop.fs.FileSystem;

/**
 * The directories and the input of a cluster's trials.
 *
 * @param hdfs null if it is not needed
 * @param expected the number of each word in the input
 * @param database null if it is not needed
 */
record TrialDirectories(Path directory, FileSystem hdfs, Map<String, Long> expected, Postgres database) {
    static final int WORDS = 400;
    private static final int DIFFERENT = 20;

    /** Writes the inputs to a new cluster's store. */
    static TrialDirectories prepare(FaultCluster cluster, Path directory, FileSystem hdfs) throws IOException {
        Map<String, Long> expected = new TreeMap<>();
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < WORDS; i++) {
            String word = "word" + i * 7 % DIFFERENT;
            expected.merge(word, 1L, Long::sum);
            words.append(word).append(i % 5 == 4 ? '\n' : ' ');
        }
        put(cluster.store, "/in/good", words.toString());
        put(cluster.store, "/in/bad", words + "fail\n");
        return new TrialDirectories(directory, hdfs, expected, null);
    }

    TrialDirectories with(Postgres server) {
        return new TrialDirectories(directory, hdfs, expected, server);
    }

    private static void put(FileStore store, String path, String content) throws IOException {
        try (FileStore.StoreOutput out = store.create(path, false)) {
            byte[] bytes = content.getBytes(StandardCharsets.US_ASCII);
            out.write(bytes, 0, bytes.length);
        }
    }
}
