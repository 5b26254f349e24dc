package io.rondo.peers;

import org.apache.spark.sql.SparkSession;

/** Answers a query on Parquet files as CSV, on all cores: {@code SQL DIRECTORY TABLE,TABLE... OUTPUT}. */
public final class SparkQuery {
    private SparkQuery() {}

    public static void main(String[] args) {
        int cores = Runtime.getRuntime().availableProcessors();
        SparkSession spark = SparkSession.builder()
                .master("local[" + cores + "]")
                .config("spark.ui.enabled", "false")
                .config("spark.log.level", "WARN")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.local.dir", System.getProperty("java.io.tmpdir"))
                // The defaults, 200 partitions and 10 MB, suit a cluster of small executors.
                .config("spark.sql.shuffle.partitions", 2L * cores)
                .config("spark.sql.autoBroadcastJoinThreshold", "64m")
                .getOrCreate();
        try {
            for (String table : args[2].split(",")) {
                spark.read().parquet(args[1] + "/" + table + ".parquet").createOrReplaceTempView(table);
            }
            spark.sql(args[0])
                    .write()
                    .option("header", true)
                    .option("ignoreLeadingWhiteSpace", false)
                    .option("ignoreTrailingWhiteSpace", false)
                    .csv(args[3]);
        } finally {
            spark.stop();
        }
    }
}
