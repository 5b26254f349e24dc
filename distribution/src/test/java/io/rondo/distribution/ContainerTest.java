package io.rondo.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.postgres.Postgres;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the archive on a JRE in hardened containers: see {@link Image#run}. */
@Tag("full")
class ContainerTest {
    /** It has a space, and does not exist yet. */
    private static final String TMPDIR = "export TMPDIR='/work/my tmp'\n";

    private static final String ZSTD_JOB = " job.jar " + ZstdJob.class.getName() + " ";

    private static Image image;

    @TempDir
    Path work;

    @BeforeAll
    static void build(@TempDir Path directory) throws Exception {
        image = new Image(directory);
    }

    @BeforeEach
    void fill() throws IOException {
        Files.writeString(work.resolve("orders.csv"), "id,city\n1,Köln\n2,Oslo\n");
        ArchiveTest.pack(ZstdJob.class, work.resolve("job.jar"));
    }

    private String succeed(String tmpOptions, String script) throws Exception {
        return image.run(work, tmpOptions, "exec", TMPDIR + script).ofSuccess();
    }

    @ParameterizedTest
    @ValueSource(strings = {"noexec", "ro"})
    void zstdParquetIsCopiedIntoSqlite(String tmpOptions) throws Exception {
        assertEquals("", succeed(tmpOptions, """
                ! id -un >/dev/null 2>&1 && ! touch /file 2>/dev/null && [ ! -e $JAVA_HOME/bin/javac ] || exit 9
                submit --quiet %s orders.csv orders
                copy --quiet --as orders orders jdbc:sqlite:shop.db
                copy --quiet --tables orders jdbc:sqlite:shop.db back.csv
                """.formatted(ZSTD_JOB)));
        assertEquals(Files.readAllLines(work.resolve("orders.csv")), Files.readAllLines(work.resolve("back.csv")));
        assertFalse(Files.exists(work.resolve("?")), "Java's name for no home has become a directory");
    }

    @Test
    void csvIsCopiedIntoPostgres() throws Exception {
        try (Postgres server = Postgres.withDefaults()) {
            for (String tmpOptions : List.of("noexec", "ro")) {
                String copy =
                        "cd /; PASSWORD=%s copy --quiet --run-id one --as %s --to-password-env PASSWORD /work/orders.csv '%s'"
                                .formatted(
                                        Postgres.PASSWORD, tmpOptions, server.address() + "?sslmode=disable&user=etl");
                assertEquals("", succeed(tmpOptions, copy));
                assertEquals(
                        List.of("Köln", "Oslo"),
                        Postgres.sql(server.url(), "SELECT city FROM " + tmpOptions + " ORDER BY id"));
            }
        }
    }

    @Test
    void theImagesClassCacheIsUsedAndNoOtherIsTrained() throws Exception {
        String printed = succeed("ro", """
                XDG_CACHE_HOME=/work/cache RONDO_JAVA_OPTS=-Xlog:class+load:file=loaded copy --quiet orders.csv orders
                grep ' io.rondo.cli.CopyCommand ' loaded
                """);
        assertTrue(printed.matches(".* source: shared objects file.*\n"), printed);
        assertFalse(Files.exists(work.resolve("cache")));
    }

    @Test
    void daemonsAndTaskProcessesFindTheDirectory() throws Exception {
        String printed = succeed("ro", """
                mkfifo ready
                minicluster --processes --json >ready 2>cluster.log &
                trap 'kill $!; wait; cat cluster.log' EXIT
                read -r line <ready
                address=${line#*\\"address\\":\\"} address=${address%%\\"*}
                for own in false true; do
                  submit --quiet --cluster "$address" -D rondo.jvm-per-task=$own JOB file:/work/orders.csv file:/work/$own
                  show $own
                done
                """.replace("JOB", ZSTD_JOB));
        assertEquals(2, printed.lines().filter(line -> line.contains("Oslo")).count(), printed);
    }

    @Test
    void theShellAndHadoopsJobsNeedNoAccount() throws Exception {
        assertEquals("2,Oslo\t\n", succeed("ro", """
                fs -cp file:/work/orders.csv file:/work/in
                submit --quiet /opt/rondo/lib/mapreduce/hadoop-streaming-*.jar -input in -output out -mapper 'sed -n /Oslo/p' -reducer cat >log 2>&1 || cat log
                cat out/part-*
                """));
    }

    @Test
    void theShellReadsZstd() throws Exception {
        assertEquals(Files.readString(work.resolve("orders.csv")), succeed("noexec", """
                copy --quiet orders.csv packed.csv.zst
                fs -text file:/work/packed.csv.zst
                """));
    }

    @Test
    void hdfsSeesTheNameInHadoopsVariable(@TempDir File data) throws Exception {
        try (MiniDFSCluster hdfs = new MiniDFSCluster.Builder(new Configuration(), data).build()) {
            var home = new org.apache.hadoop.fs.Path("/etl");
            hdfs.getFileSystem().mkdirs(home, new FsPermission("700"));
            hdfs.getFileSystem().setOwner(home, "etl", null);
            succeed("ro", """
                    export HADOOP_USER_NAME=etl
                    copy --quiet orders.csv %1$s/etl/orders
                    fs -put orders.csv %1$s/etl
                    """.formatted(hdfs.getURI()));
            var made = hdfs.getFileSystem().listStatus(home);
            assertEquals(
                    List.of("etl", "etl"),
                    Stream.of(made).map(FileStatus::getOwner).toList());
        }
    }

    @Test
    void oneSentenceNamesTheDirectoryThatMustAllowNativeCode() throws Exception {
        succeed(
                "noexec",
                "submit --quiet" + ZSTD_JOB + "orders.csv orders; copy --quiet orders.csv jdbc:sqlite:shop.db");
        for (String command : List.of(
                "submit --quiet" + ZSTD_JOB + "orders.csv written",
                "show orders",
                "copy --quiet orders read.csv",
                "copy --quiet orders.csv jdbc:sqlite:new.db",
                "show jdbc:sqlite:shop.db",
                "show --schema shop iceberg:jdbc:sqlite:shop.db")) {
            Image.Result result = image.run(work, "noexec", "noexec", TMPDIR + command);
            assertNotEquals(0, result.exit(), command);
            assertTrue(result.printed().contains("since /work/my tmp is mounted noexec"), result.printed());
            assertFalse(result.printed().matches("(?s).*(Exception|Error|\tat ).*"), result.printed());
        }
        image.run(work, "noexec", "noexec", TMPDIR + "copy --quiet orders.csv snappy; show snappy")
                .ofSuccess();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TMPDIR=/nowhere "})
    void withoutAnyTemporaryDirectoryTheVariableIsNamed(String variable) throws Exception {
        assertEquals(
                new Image.Result(
                        2,
                        "The temporary directory /tmp is missing or cannot be written. Set TMPDIR to a directory that can be written.\n"),
                image.run(work, "ro", "exec", variable + "copy --quiet orders.csv orders"));
    }
}
