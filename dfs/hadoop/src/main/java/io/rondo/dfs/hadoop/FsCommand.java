package io.rondo.dfs.hadoop;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.util.ToolRunner;

/** {@code bin/fs}: Hadoop's shell with the store as the default file system. */
public final class FsCommand {
    private static final String CLUSTER_IS = "--cluster=";

    private FsCommand() {}

    public static void main(String[] args) {
        Terminal.guard();
        System.exit(execute(args));
    }

    /** Runs the command, and returns its exit code. */
    public static int execute(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        int end = words.contains("--") ? words.indexOf("--") : words.size(); // paths follow
        if (!words.subList(0, end).removeIf("--json"::equals)) {
            return run(words, new StoreShell());
        }
        ShellDocument document = new ShellDocument(System.out);
        return document.of(() -> run(words, new StoreShell(EntryCommand.all(document::entry))));
    }

    private static int run(List<String> given, StoreShell shell) {
        List<String> words = given;
        try {
            String cluster = Settings.load(Settings.file(), Map.of()).text(SettingKey.CLUSTER);
            if (words.size() >= 2 && words.get(0).equals("--cluster")) {
                cluster = words.get(1);
                words = words.subList(2, words.size());
            } else if (!words.isEmpty() && words.get(0).startsWith(CLUSTER_IS)) {
                cluster = words.get(0).substring(CLUSTER_IS.length());
                words = words.subList(1, words.size());
            }
            if (words.isEmpty() || words.get(0).equals("--help")) {
                System.out.println("""
                        usage: bin/fs [--cluster ADDRESS] [--json] -COMMAND ...

                        Hadoop's shell on the store; a path without a scheme is in the store, a local source of -put needs none.
                        Paths in buckets, s3://BUCKET/PATH, need no cluster.
                        The commands, by Hadoop's -help:""");
                words = List.of("-help");
            }
            Configuration conf = SiteConfiguration.ofEnvironment();
            conf.set(SettingKey.CLUSTER.key(), cluster);
            conf.set("fs.defaultFS", StoreShell.STORE);
            conf.set(CompositeCrc.HDFS_MODE_KEY, CompositeCrc.HDFS_MODE); // so that -checksum and -cp compare with HDFS
            return ToolRunner.run(conf, shell, words.toArray(String[]::new));
        } catch (RondoException | IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return StoreShell.BAD_USE;
        } catch (Exception e) {
            System.err.println("Unexpected: " + e);
            return StoreShell.FAILED;
        }
    }
}
