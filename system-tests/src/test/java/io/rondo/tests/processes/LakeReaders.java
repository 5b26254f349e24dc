package io.rondo.tests.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.rondo.testing.Java17;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Spark and PyIceberg on a catalog in PostgreSQL and a bucket. {@code .ci/lake-readers.sh} installs them. */
final class LakeReaders implements AutoCloseable {
    private static final String SCAN = """
            import os, sys
            from pyiceberg.catalog.sql import SqlCatalog
            catalog = SqlCatalog("lake", uri=sys.argv[1], init_catalog_tables="false", **{
                "s3.endpoint": os.environ["AWS_ENDPOINT_URL"], "s3.region": os.environ["AWS_REGION"]})
            columns = sys.argv[3].split(",")
            rows = catalog.load_table(sys.argv[2]).scan().to_arrow().sort_by("id").to_pylist()
            for row in rows:
                print(*("null" if row[name] is None else row[name] for name in columns), sep="\\t")
            """;

    private final String url;
    private final Map<String, String> environment;
    private final Path log;
    private final Process spark;
    private final BufferedReader answers;

    LakeReaders(String url, String warehouse, Map<String, String> environment, Path directory) throws IOException {
        this.url = url;
        this.environment = environment;
        this.log = directory.resolve("readers.log");
        this.spark = start(
                Java17.command(),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/sun.util.calendar=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("spark")),
                "-cp",
                System.getenv("RONDO_SPARK_LAKE"),
                "io.rondo.peers.SparkLake",
                url,
                warehouse);
        this.answers = spark.inputReader(UTF_8);
    }

    private Process start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(log.getParent().toFile())
                .redirectError(Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    /** The rows of a statement's answer, with tabs between the values. */
    List<String> spark(String statement) throws IOException {
        Writer statements = spark.outputWriter(UTF_8);
        statements.write(statement + "\n");
        statements.flush();
        List<String> rows = new ArrayList<>();
        for (String line = answers.readLine(); !"".equals(line); line = answers.readLine()) {
            assertNotNull(line, () -> statement + "\n" + errors());
            rows.add(line);
        }
        return rows;
    }

    /** In the order of the column {@code id}. */
    List<String> pyIceberg(String table, String columns) throws IOException, InterruptedException {
        String uri = url.replaceFirst("jdbc:postgresql", "postgresql+psycopg2");
        Process python = start(System.getenv("RONDO_PYICEBERG"), "-c", SCAN, uri, table, columns);
        List<String> rows = python.inputReader(UTF_8).lines().toList();
        assertEquals(0, python.waitFor(), this::errors);
        return rows;
    }

    private String errors() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() {
        spark.destroyForcibly().onExit().join();
    }
}
