package io.rondo.tests.spark;

import io.rondo.base.net.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Spark's master and two workers of one core each, as processes on loopback. */
final class StandaloneCluster implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final Path directory;
    private final Map<String, String> environment;
    private final List<Process> daemons = new ArrayList<>();
    private final int port;

    /** @param environment that of the daemons, and so of the executors */
    StandaloneCluster(Path directory, Map<String, String> environment) throws IOException {
        this.directory = directory;
        this.environment = environment;
        port = ReservedPorts.next();
    }

    String url() {
        return "spark://" + HOST + ":" + port;
    }

    void start() throws IOException, InterruptedException {
        start("master", "master.Master", "--port", String.valueOf(port));
        await("master", "I have been elected leader");
        List<String> workers = List.of("worker-1", "worker-2");
        for (String name : workers) {
            start(name, "worker.Worker", "--cores", "1", "--memory", "1g", "--work-dir", name, url());
        }
        for (String name : workers) {
            await(name, "Successfully registered with master");
        }
    }

    private void start(String name, String main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + SparkProcess.HOME.resolveSibling("java-options"),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + directory,
                "-Dspark.master.rest.enabled=false",
                "-cp",
                SparkProcess.HOME + "/jars/*",
                "org.apache.spark.deploy." + main,
                "--host",
                HOST,
                "--webui-port",
                "0"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log(name).toFile());
        builder.environment().putAll(environment);
        builder.environment().putAll(SparkProcess.ENVIRONMENT);
        builder.environment().put("SPARK_LOCAL_DIRS", directory.toString());
        daemons.add(builder.start());
    }

    private Path log(String name) {
        return directory.resolve(name + ".log");
    }

    private void await(String name, String words) throws IOException, InterruptedException {
        while (!Files.readString(log(name)).contains(words)) {
            for (Process daemon : daemons) {
                if (daemon.waitFor(20, TimeUnit.MILLISECONDS)) {
                    throw new AssertionError("A daemon has ended. " + name + " says: " + Files.readString(log(name)));
                }
            }
        }
    }

    void killExecutor(long pid) {
        daemons.stream()
                .flatMap(Process::descendants)
                .filter(executor -> executor.pid() == pid)
                .findFirst()
                .orElseThrow()
                .destroyForcibly();
    }

    @Override
    public void close() {
        for (Process daemon : daemons) {
            List<ProcessHandle> executors = daemon.descendants().toList();
            daemon.destroyForcibly().onExit().join();
            executors.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
