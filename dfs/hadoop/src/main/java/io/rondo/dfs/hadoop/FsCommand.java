package io.rondo.dfs.hadoop;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.NativeLibraries;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.util.ToolRunner;

/** {@code bin/fs}: Hadoop's shell with the store as the default file system. */
public final class FsCommand {
    private static final String CLUSTER_IS = "--cluster=";

    private FsCommand() {}

    public static void main(String[] args) {
        Terminal.guard();
        System.exit(execute(args));
    }

    /** What a warm client calls in place of {@link #main}. It closes the file systems, as Hadoop does when a JVM exits. */
    public static int runWithoutExit(String[] args) throws IOException {
        Terminal.guard();
        int code = execute(args);
        FileSystem.closeAll();
        return code;
    }

    /** Runs the command, and returns its exit code. */
    public static int execute(String... args) {
        return withJson(
                args,
                (words, shell) -> withCluster(words, () -> defaultCluster(words), (cluster, rest) -> {
                    if (rest.isEmpty() || rest.get(0).equals("--help")) {
                        System.out.println("""
                        usage: bin/fs [--cluster ADDRESS] [--json] -COMMAND ...
                        Hadoop's shell on the store; a path without a scheme is in the store, a local source of -put needs none.
                        Paths in buckets, s3://BUCKET/PATH, need no cluster. The default cluster is rondo.cluster, or else your running minicluster.
                        The commands, by Hadoop's -help:""");
                        return run(shell, cluster, StoreShell.STORE, List.of("-help"));
                    }
                    return run(shell, cluster, StoreShell.STORE, rest);
                }));
    }

    /** Runs a command without its {@code --json}, and prints the document if it had that. */
    static int withJson(String[] args, ToIntBiFunction<List<String>, StoreShell> command) {
        List<String> words = new ArrayList<>(List.of(args));
        int end = words.contains("--") ? words.indexOf("--") : words.size(); // paths follow
        if (!words.subList(0, end).removeIf("--json"::equals)) {
            return command.applyAsInt(words, new StoreShell());
        }
        ShellDocument document = new ShellDocument(System.out);
        return document.of(() -> command.applyAsInt(words, new StoreShell(EntryCommand.all(document::entry))));
    }

    interface OnCluster {
        /** @param cluster empty if none is named */
        int run(String cluster, List<String> words) throws Exception;
    }

    /** Runs a command without its leading {@code --cluster}, and reports what it throws. */
    static int withCluster(List<String> words, Supplier<String> byDefault, OnCluster command) {
        NativeLibraries.prepare();
        try {
            String cluster = Settings.load(Settings.file(), Map.of()).text(SettingKey.CLUSTER);
            if (words.size() >= 2 && words.get(0).equals("--cluster")) {
                return command.run(words.get(1), words.subList(2, words.size()));
            } else if (!words.isEmpty() && words.get(0).startsWith(CLUSTER_IS)) {
                return command.run(words.get(0).substring(CLUSTER_IS.length()), words.subList(1, words.size()));
            }
            return command.run(cluster.isEmpty() ? byDefault.get() : cluster, words);
        } catch (RondoException | IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return e instanceof RondoException known && known.is(ErrorCode.NO_CLUSTER)
                    ? StoreShell.NO_CLUSTER
                    : StoreShell.BAD_USE;
        } catch (Exception e) {
            System.err.println("Unexpected: " + e);
            return StoreShell.FAILED;
        } catch (LinkageError e) {
            System.err.println(NativeLibraries.explain(e).orElseThrow(() -> e).getMessage());
            return StoreShell.FAILED;
        }
    }

    /** The user's minicluster, unless Hadoop's settings show that another cluster is meant. */
    private static String defaultCluster(List<String> words) {
        String running = RunningMiniclusters.byDefault();
        if (running.isEmpty()) {
            return running;
        }
        Configuration conf = withConfFiles(SiteConfiguration.ofEnvironment(), words);
        boolean namesNone = conf.getTrimmed(SettingKey.CLUSTER.key(), "").isEmpty()
                && FileSystem.getDefaultUri(conf).getScheme().equals("file");
        return namesNone ? running : "";
    }

    /** The site's default file system; empty if that is the local one. */
    static Optional<String> ofSite() {
        URI named = FileSystem.getDefaultUri(SiteConfiguration.ofEnvironment());
        return Optional.of(named).filter(uri -> !uri.getScheme().equals("file")).map(URI::toString);
    }

    /** The default file system that the files of the generic option {@code -conf} name, if any. */
    static Optional<String> ofConfOption(List<String> words) {
        return Optional.ofNullable(
                withConfFiles(new Configuration(false), words).getTrimmed(FileSystem.FS_DEFAULT_NAME_KEY));
    }

    private static Configuration withConfFiles(Configuration files, List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).matches("--?conf=.+")) {
                files.addResource(new Path(words.get(i).split("=", 2)[1]));
            } else if (words.get(i).matches("--?conf") && i + 1 < words.size()) {
                files.addResource(new Path(words.get(i + 1)));
            }
        }
        return files;
    }

    /** @param defaults the file system of paths without a scheme */
    static int run(StoreShell shell, String cluster, String defaults, List<String> words) throws Exception {
        Configuration conf = SiteConfiguration.ofEnvironment();
        URI site = FileSystem.getDefaultUri(conf);
        conf.set(SettingKey.CLUSTER.key(), RunningMiniclusters.resolve(cluster));
        conf.set(FileSystem.FS_DEFAULT_NAME_KEY, defaults);
        conf.set(CompositeCrc.HDFS_MODE_KEY, CompositeCrc.HDFS_MODE); // so that -checksum and -cp compare with HDFS
        String root = site.getScheme().equals("hdfs") && site.getAuthority() != null
                ? "hdfs://" + site.getAuthority()
                : defaults.startsWith("file:") ? HdfsPaths.withoutCluster() : defaults.replaceFirst("/$", "");
        List<String> moved = HdfsPaths.moved(words, root);
        PrintStream out = System.out;
        if (!moved.equals(words)) {
            System.setOut(new AsWritten(out, root));
        }
        try {
            return ToolRunner.run(conf, shell, moved.toArray(String[]::new));
        } finally {
            System.setOut(out);
        }
    }

    /** Scripts cut the path that they gave from those that are listed. The bytes of files pass unchanged. */
    private static final class AsWritten extends PrintStream {
        private final String root;

        AsWritten(PrintStream out, String root) {
            super(out, true, StandardCharsets.UTF_8);
            this.root = root;
        }

        @Override
        public void print(String line) {
            super.print(line.replace(root + "/", "hdfs:///"));
        }
    }
}
