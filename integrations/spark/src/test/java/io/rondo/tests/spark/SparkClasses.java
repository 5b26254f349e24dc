package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.disk.Disk;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An archive of the classes that a driver of Spark 4 loads, since that takes most of its short life. */
final class SparkClasses {
    private static final Path DIRECTORY = Path.of("target/spark-classes").toAbsolutePath();
    private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");

    private static boolean begun;

    private SparkClasses() {}

    /** The first call runs a job to make the archive. A JVM ignores one that is missing or does not fit. */
    static synchronized List<String> flags() throws IOException, URISyntaxException, InterruptedException {
        if (begun) {
            return Files.exists(ARCHIVE) ? List.of("-XX:SharedArchiveFile=" + ARCHIVE) : List.of();
        }
        begun = true;
        Disk.deleteTree(DIRECTORY);
        try (SparkProcess spark = new SparkProcess(
                SparkProcess.Launcher.SPARK_SUBMIT,
                Files.createDirectories(DIRECTORY),
                "local[2]",
                List.of("-XX:ArchiveClassesAtExit=" + ARCHIVE, "-Xlog:disable"),
                List.of(),
                Rehearsal.class,
                DIRECTORY + "/out")) {
            spark.ends(0);
        }
        return flags();
    }

    static final class Rehearsal implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(4, 2))
                    .mapWithKey((number, nothing) -> number)
                    .groupBy(number -> number % 2)
                    .count()
                    .write(Text.table(args.get(0)));
        }
    }
}
