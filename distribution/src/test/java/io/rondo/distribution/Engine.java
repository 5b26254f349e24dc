package io.rondo.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One of the ways in which an installation runs jobs. Its processes keep their files in a directory of their own. */
abstract class Engine implements AutoCloseable {
    final Path installation;
    final Path work;

    private Engine(Path installation, Path work) {
        this.installation = installation;
        this.work = work;
    }

    /** The command that takes the arguments of {@code bin/submit}. */
    abstract ProcessBuilder submit() throws IOException;

    /** Whether a job goes on when its command is killed. */
    boolean outlivesCommands() {
        return false;
    }

    /** Sends {@code kill -9} to what runs jobs, if that is not the command, and starts it again. */
    void restart() throws IOException, InterruptedException {}

    @Override
    public void close() {}

    /** A killed process leaves its temporary files behind. */
    List<String> javaOptions() throws IOException {
        return List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Duser.home=" + work,
                "-Djava.io.tmpdir=" + Files.createDirectories(work.resolve("tmp")));
    }

    ProcessBuilder script(String name, String... arguments) throws IOException {
        ProcessBuilder script =
                new ProcessBuilder(installation.resolve("bin").resolve(name).toString());
        script.command().addAll(List.of(arguments));
        script.environment().remove("RONDO_USER_HOME");
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        script.environment().put("RONDO_JAVA_OPTS", String.join(" ", javaOptions()));
        return script.directory(work.toFile());
    }

    static final class Local extends Engine {
        Local(Path installation, Path work) {
            super(installation, work);
        }

        @Override
        ProcessBuilder submit() throws IOException {
            return script("submit");
        }
    }

    static final class Cluster extends Engine {
        private Process daemons;
        private String address;

        Cluster(Path installation, Path work) throws IOException {
            super(installation, work);
            start();
        }

        private void start() throws IOException {
            Path home = Files.createDirectories(work.resolve("cluster"));
            Path log = home.resolve("log");
            daemons = script("minicluster", "--json", "--data", "data")
                    .directory(home.toFile())
                    .redirectError(log.toFile())
                    .start();
            String ready = String.valueOf(daemons.inputReader().readLine());
            assertTrue(ready.startsWith("{\"state\":\"READY\""), ready + Files.readString(log));
            address = ready.replaceAll(".*\"address\":\"([^\"]*)\".*", "$1");
        }

        @Override
        ProcessBuilder submit() throws IOException {
            return script("submit", "--cluster", address);
        }

        @Override
        boolean outlivesCommands() {
            return true;
        }

        @Override
        void restart() throws IOException {
            close();
            start();
        }

        @Override
        public void close() {
            List<ProcessHandle> tasks = daemons.descendants().toList();
            daemons.destroyForcibly().onExit().join();
            tasks.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** The driver of a local master, from the jars that the profile {@code spark} has fetched. */
    static final class Spark extends Engine {
        private static final Path RUNTIME =
                Path.of("../integrations/spark/runtime").toAbsolutePath();

        private final Path jar;

        Spark(Path installation, Path work, Path jar) {
            super(installation, work);
            this.jar = jar;
            assumeTrue(Files.exists(RUNTIME.resolve("target/jars")), "only the profile spark fetches Spark");
        }

        @Override
        ProcessBuilder submit() throws IOException {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "@" + RUNTIME.resolve("java-options"),
                    "-Xmx700m",
                    "-XX:+UseSerialGC",
                    "-Dlog4j2.configurationFile=" + installation.resolve("bin/lib/spark-logging.properties")));
            command.addAll(javaOptions());
            // Most of a driver's short life goes into loading classes.
            Path classes = work.resolve("classes.jsa");
            command.add((Files.exists(classes) ? "-XX:SharedArchiveFile=" : "-XX:ArchiveClassesAtExit=") + classes);
            command.addAll(List.of("-Xlog:disable", "-cp", RUNTIME + "/target/jars/*"));
            command.addAll(List.of("org.apache.spark.deploy.SparkSubmit", "--master", "local[2]", jar.toString()));
            ProcessBuilder driver = new ProcessBuilder(command).directory(work.toFile());
            driver.environment()
                    .putAll(Map.of(
                            "SPARK_HOME",
                            RUNTIME + "/target",
                            "SPARK_SCALA_VERSION",
                            "2.13",
                            "SPARK_LOCAL_IP",
                            "127.0.0.1"));
            return driver;
        }
    }
}
