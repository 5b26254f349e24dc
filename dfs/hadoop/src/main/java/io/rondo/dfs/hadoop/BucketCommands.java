package io.rondo.dfs.hadoop;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** What the shell does with buckets. Hadoop's commands would ignore much of what a bucket cannot do. */
final class BucketCommands {
    private static final Pattern WELL_FORMED = Pattern.compile("s3a?://[\\w.-]+(/.*)?", Pattern.DOTALL);
    private static final Set<String> COPYING_IN = Set.of("-put", "-copyFromLocal", "-moveFromLocal", "-cp");
    private static final Set<String> COPYING_OUT = Set.of("-get", "-copyToLocal", "-getmerge");
    private static final Set<String> OTHERS = Set.of(
            "-ls", "-cat", "-text", "-head", "-tail", "-du", "-count", "-find", "-stat", "-test", "-touchz", "-rm");

    private BucketCommands() {}

    /**
     * Makes the configuration ready for a command, and returns its arguments. Throws a USER error if a bucket cannot do
     * what they ask for.
     *
     * @param paths the positions of the paths among the arguments
     */
    static String[] prepare(Configuration conf, String[] arguments, List<Integer> paths) throws IOException {
        List<String> buckets =
                Stream.of(arguments).filter(BucketStorage::isInBucket).toList();
        if (buckets.isEmpty()) {
            return arguments;
        }
        if (!buckets.stream().allMatch(WELL_FORMED.asMatchPredicate())) { // not quoted, since it may hold a key
            throw RondoException.user(
                    "bad-path", "Write a path in a bucket as s3://BUCKET/PATH, without keys or ports.");
        }
        requirePossible(List.of(arguments));
        conf.setClass("fs.s3.impl", BucketFileSystem.class, FileSystem.class);
        conf.setClass("fs.s3a.impl", BucketFileSystem.class, FileSystem.class);
        String[] changed = Stream.of(arguments)
                .map(word -> word.matches("s3a?://[^/]+") ? word + "/" : word)
                .toArray(String[]::new);
        String target = changed[changed.length - 1];
        if (COPYING_IN.contains(changed[0]) && BucketStorage.isInBucket(target)) {
            Path path = new Path(target);
            path.getFileSystem(conf).mkdirs(target.endsWith("/") || paths.size() > 2 ? path : path.getParent());
        }
        return changed;
    }

    private static void requirePossible(List<String> words) {
        String command = words.get(0);
        boolean copies = COPYING_IN.contains(command) || COPYING_OUT.contains(command);
        if (copies && words.stream().anyMatch(word -> word.matches("-p[topaxc]*"))) {
            throw refusal(command + " -p", "a bucket has no owners and permissions, and sets times itself");
        } else if (COPYING_IN.contains(command)
                && words.contains("-d")
                && BucketStorage.isInBucket(words.get(words.size() - 1))) {
            throw refusal(
                    command + " -d",
                    "a failed copy would leave part of a file. Leave out -d, which saves nothing here");
        } else if (command.equals("-tail") && words.contains("-f")) {
            throw refusal("-tail -f", "an object does not grow");
        } else if (!copies && !OTHERS.contains(command)) {
            throw refusal(
                    command,
                    switch (command) {
                        case "-mv" -> "a bucket cannot rename. Use -cp and then -rm";
                        case "-mkdir", "-rmdir" ->
                            "a directory exists while there are files in it. Use -put and -rm -r."
                                    + " To create or delete a bucket itself, use the server's own tools";
                        case "-appendToFile", "-truncate", "-concat" ->
                            "an object cannot be changed. Replace it with -put -f";
                        default -> "use -ls, -cat, -text, -get, -put, -cp, -rm, -du, or the bucket's own tools";
                    });
        }
    }

    private static RondoException refusal(String command, String why) {
        return RondoException.user("bad-request", command + " does not work with buckets: " + why + ".");
    }
}
