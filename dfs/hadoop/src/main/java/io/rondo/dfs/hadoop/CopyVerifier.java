package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.shell.PathData;

/**
 * Compares the copies of {@code -cp} with their sources by the CRC32C of all bytes. This store and HDFS know it; files
 * elsewhere are read. The pairs are collected before the copy, since the targets depend on what exists then.
 */
final class CopyVerifier {
    private static final Set<String> WITH_VALUE = Set.of("-t", "-q");

    private final List<Copy> copies = new ArrayList<>();

    /** A source and its copy. */
    private record Copy(FileSystem fromSystem, Path from, FileSystem toSystem, Path to) {}

    private CopyVerifier() {}

    /** @param arguments the arguments of {@code -cp}; the command itself reports errors in them */
    static CopyVerifier before(Configuration conf, String... arguments) throws IOException {
        CopyVerifier check = new CopyVerifier();
        List<String> paths = paths(arguments);
        if (paths.size() < 2) {
            return check;
        }
        PathData target = new PathData(paths.get(paths.size() - 1), conf);
        boolean into = target.exists && target.stat.isDirectory();
        for (String pattern : paths.subList(0, paths.size() - 1)) {
            for (PathData source : PathData.expandAsGlob(pattern, conf)) {
                Path to = into ? ColonNames.child(target.path, source.path.getName()) : target.path;
                check.copies.add(new Copy(source.fs, source.path, target.fs, to));
            }
        }
        return check;
    }

    private static List<String> paths(String... arguments) {
        int at = 1;
        while (at < arguments.length && arguments[at].startsWith("-")) {
            at += WITH_VALUE.contains(arguments[at]) ? 2 : 1;
        }
        return at >= arguments.length ? List.of() : Arrays.asList(arguments).subList(at, arguments.length);
    }

    boolean copiesOntoItself() {
        return copies.stream().anyMatch(copy -> copy.from().equals(copy.to()));
    }

    /** Returns whether all copies equal their sources. Prints those that do not. */
    boolean passes(PrintStream err) throws IOException {
        boolean equal = true;
        for (Copy copy : copies) {
            equal &= isSame(copy, err);
        }
        return equal;
    }

    private static boolean isSame(Copy copy, PrintStream err) throws IOException {
        if (copy.fromSystem().getFileStatus(copy.from()).isDirectory()) {
            boolean equal = true;
            for (FileStatus child : copy.fromSystem().listStatus(copy.from())) {
                String name = child.getPath().getName();
                equal &= isSame(
                        new Copy(
                                copy.fromSystem(),
                                ColonNames.child(copy.from(), name),
                                copy.toSystem(),
                                ColonNames.child(copy.to(), name)),
                        err);
            }
            return equal;
        }
        FileChecksum from = CompositeCrc.of(copy.fromSystem(), copy.from());
        FileChecksum to = CompositeCrc.of(copy.toSystem(), copy.to());
        if (!from.equals(to)) {
            err.println("cp: `" + copy.to() + "': differs from `" + copy.from() + "': " + to + ", not " + from
                    + ". Copy it again.");
            return false;
        }
        return true;
    }
}
