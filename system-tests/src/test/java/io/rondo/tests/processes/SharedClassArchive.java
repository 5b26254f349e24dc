package io.rondo.tests.processes;

import io.rondo.base.disk.Disk;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Makes the archive of classes from which daemons, task processes and each {@link ChildJvm} start, if the build names
 * one in {@code RONDO_CLASS_ARCHIVE}. The first JVM with tests makes it as {@code bin/lib/class-archive.sh} does, and
 * it serves until a jar changes. Tests also pass without it.
 */
public final class SharedClassArchive implements TestExecutionListener {
    private static final int TRAINING_MINUTES = 5;

    /** Whether the JVMs that this one starts get an archive. */
    static boolean exists() {
        return new File(System.getenv().getOrDefault("RONDO_CLASS_ARCHIVE", "")).isFile();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        String archive = System.getenv("RONDO_CLASS_ARCHIVE");
        // The variable alone may be the developer's own.
        if (archive == null || !Boolean.getBoolean("rondo.test.archive")) {
            return;
        }
        // An archive fits only a class path that begins with its jars, and holds no class of a directory.
        List<String> jars = new ArrayList<>();
        List<String> directories = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            (entry.endsWith(".jar") ? jars : directories).add(entry);
        }
        try {
            update(Path.of(archive), jars);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (exists()) {
            jars.addAll(directories);
            System.setProperty("java.class.path", String.join(File.pathSeparator, jars));
        }
    }

    private static void update(Path archive, List<String> jars) throws IOException, InterruptedException {
        String key = jars.stream()
                .map(jar -> jar + " " + new File(jar).lastModified() + "\n")
                .collect(Collectors.joining("", Runtime.version() + "\n", ""));
        Path madeOf = Path.of(archive + ".of");
        try (FileChannel lock =
                FileChannel.open(Path.of(archive + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(madeOf) || !Files.readString(madeOf).equals(key)) {
                Files.deleteIfExists(archive);
                train(archive, jars);
                Files.writeString(madeOf, key); // also after a failure, which would only happen again
            }
        }
    }

    private static void train(Path archive, List<String> jars) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(archive.getParent(), "training");
        Path made = work.resolve("classes.aot");
        Path log = Path.of(archive + ".log");
        ProcessBuilder builder = new ProcessBuilder(ChildJvm.command(
                        "-XX:AOTCacheOutput=" + made,
                        "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-AOTRecordTraining",
                        "-Duser.home=" + work,
                        "-cp",
                        String.join(File.pathSeparator, jars),
                        "io.rondo.cli.TrainingRun",
                        work.toString()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Process training = builder.start();
        try {
            if (training.waitFor(TRAINING_MINUTES, TimeUnit.MINUTES) && training.exitValue() == 0) {
                Files.move(made, archive);
            } else {
                System.err.println("The tests run without an archive of classes. See " + log + ".");
            }
        } finally {
            training.destroyForcibly().waitFor();
            Disk.deleteTree(work);
        }
    }
}
