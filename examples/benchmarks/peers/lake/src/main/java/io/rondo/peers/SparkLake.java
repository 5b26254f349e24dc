package io.rondo.peers;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.spark.sql.SparkSession;

/**
 * Runs SQL on the JDBC catalog {@code lake}, on all cores: {@code URL WAREHOUSE [STATEMENT...]}. Without statements it
 * reads one from each line of its input. Each answer has a line for each row, with tabs between the values, and then an
 * empty line. A bucket is that of {@code AWS_ENDPOINT_URL}.
 */
public final class SparkLake {
    private static final String CATALOG = "spark.sql.catalog.lake";

    private SparkLake() {}

    public static void main(String[] args) {
        SparkSession spark = session(args[0], args[1]);
        try {
            Stream<String> statements = args.length > 2
                    ? Stream.of(args).skip(2)
                    : new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines();
            statements.forEach(statement -> {
                spark.sql(statement).collectAsList().forEach(row -> System.out.println(row.mkString("\t")));
                System.out.println();
            });
        } finally {
            spark.stop();
        }
    }

    private static SparkSession session(String url, String warehouse) {
        int cores = Runtime.getRuntime().availableProcessors();
        SparkSession.Builder builder = SparkSession.builder()
                .master("local[" + cores + "]")
                .config("spark.ui.enabled", "false")
                .config("spark.log.level", "WARN")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.local.dir", System.getProperty("java.io.tmpdir"))
                .config("spark.sql.shuffle.partitions", 2L * cores)
                .config("spark.sql.autoBroadcastJoinThreshold", "64m")
                .config("spark.sql.extensions", "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions")
                .config("spark.sql.defaultCatalog", "lake")
                .config(CATALOG, "org.apache.iceberg.spark.SparkCatalog")
                .config(CATALOG + ".type", "jdbc")
                .config(CATALOG + ".uri", url)
                .config(CATALOG + ".warehouse", warehouse)
                .config(CATALOG + ".cache-enabled", "false");
        if (warehouse.startsWith("s3:")) {
            builder.config(CATALOG + ".io-impl", "org.apache.iceberg.aws.s3.S3FileIO")
                    .config(CATALOG + ".s3.endpoint", System.getenv("AWS_ENDPOINT_URL"))
                    .config(CATALOG + ".s3.path-style-access", "true");
        }
        return builder.getOrCreate();
    }
}
