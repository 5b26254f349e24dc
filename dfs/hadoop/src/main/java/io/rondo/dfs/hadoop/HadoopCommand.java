package io.rondo.dfs.hadoop;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.text.ShellWords;
import io.rondo.base.text.Terminal;
import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.util.VersionInfo;

/** {@code bin/hadoop}, except for the commands that run a class: the script gives those to {@code bin/submit}. */
public final class HadoopCommand {
    private static final String HELP = """
            usage: bin/hadoop [--cluster ADDRESS] [--config DIR] [--json] COMMAND ...
            Takes the place of Hadoop's command in scripts and for mrjob. --config sets HADOOP_CONF_DIR.

              jar JAR [CLASS] [ARGS]   runs a jar, as bin/submit does
              CLASS [ARGS]             runs a class of HADOOP_CLASSPATH
              fs, dfs                  Hadoop's shell, on the store if there is a cluster and else on local files
              job                      lists, shows and kills a cluster's jobs, as mapred job does
              classpath [--glob]       prints the class path with Hadoop's jars
              version                  prints the version of those""";

    private HadoopCommand() {}

    public static void main(String[] args) {
        Terminal.guard();
        System.exit(execute(args));
    }

    /** Runs the command, and returns its exit code. */
    public static int execute(String... args) {
        return FsCommand.withJson(
                args,
                (words, shell) -> FsCommand.withCluster(
                        words, () -> "", (cluster, rest) -> run(shell, RunningMiniclusters.require(cluster), rest)));
    }

    private static int run(StoreShell shell, String cluster, List<String> words) throws Exception {
        if (!words.isEmpty() && Set.of("fs", "dfs").contains(words.get(0))) {
            String defaults = FsCommand.ofConfOption(words)
                    .or(FsCommand::ofSite)
                    .orElse(cluster.isEmpty() ? "file:///" : StoreShell.STORE);
            return FsCommand.run(shell, cluster, defaults, words.subList(1, words.size()));
        }
        String line = String.join(" ", words);
        System.out.println(
                switch (line) {
                    case "", "--help", "-help", "-h", "help" -> HELP;
                    case "version" -> "Hadoop " + VersionInfo.getVersion() + "\nIts jobs run on Rondo.";
                    case "classpath" -> classPath(false);
                    case "classpath --glob" -> classPath(true);
                    default -> throw new IllegalArgumentException(refusal(words));
                });
        return 0;
    }

    private static String refusal(List<String> words) {
        return switch (words.get(0)) {
            case "distcp", "archive" ->
                "Rondo does not bring the jar of " + words.get(0) + ". Run Hadoop's own with"
                        + " bin/hadoop jar, or copy files with bin/hadoop fs -cp.";
            case "jar", "job" -> "Only fs, classpath and version take --json.";
            default -> "bin/hadoop does not have " + ShellWords.quoted(String.join(" ", words)) + ".\n" + HELP;
        };
    }

    private static String classPath(boolean eachJar) {
        Stream<String> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> eachJar || !entry.endsWith(".jar") ? entry : entry.replaceFirst("[^/]*$", "*"));
        return Stream.of(variable("HADOOP_CONF_DIR"), own, variable("HADOOP_CLASSPATH"))
                .flatMap(entries -> entries)
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Stream<String> variable(String name) {
        return Stream.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
