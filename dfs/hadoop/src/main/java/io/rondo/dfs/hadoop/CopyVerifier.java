package io.rondo.dfs.hadoop;

import io.rondo.dfs.client.Batches;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileChecksum;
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
    private record Copy(FileSystem fromSystem, Path from, FileSystem toSystem, Path to, boolean directory) {}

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
                check.copies.add(
                        new Copy(source.fs, source.path, target.fs, to, source.exists && source.stat.isDirectory()));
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
        Deque<Copy> open = new ArrayDeque<>(copies);
        while (!open.isEmpty()) {
            List<Copy> some = new ArrayList<>(List.of(open.pop()));
            Copy first = some.get(0);
            while (some.size() < Batches.MAX
                    && !open.isEmpty()
                    && open.peek().fromSystem().equals(first.fromSystem())) {
                some.add(open.pop());
            }
            var sources =
                    Listed.of(first.fromSystem(), some.stream().map(Copy::from).toList());
            // Only the store's listings have checksums.
            List<HadoopExceptions.Call<List<Listed>>> targets = first.toSystem() instanceof RondoFileSystem
                    ? Listed.of(first.toSystem(), some.stream().map(Copy::to).toList())
                    : Collections.nCopies(some.size(), List::of);
            for (int i = 0; i < some.size(); i++) {
                equal &=
                        isSame(some.get(i), sources.get(i).run(), targets.get(i).run(), open, err);
            }
        }
        return equal;
    }

    /**
     * Compares a file, or the files of a directory.
     *
     * @param open gets the subdirectories
     */
    private static boolean isSame(
            Copy copy, List<Listed> sources, List<Listed> targets, Deque<Copy> open, PrintStream err)
            throws IOException {
        Map<String, Listed> copied = new HashMap<>();
        targets.forEach(target -> copied.put(target.name(), target));
        if (!copy.directory()) {
            return isSame(
                    copy,
                    sources.size() == 1 ? sources.get(0) : null,
                    copied.get(copy.to().getName()),
                    err);
        }
        boolean equal = true;
        for (Listed source : sources) {
            Listed target = copied.get(source.name());
            Copy child = new Copy(
                    copy.fromSystem(),
                    source.status().getPath(),
                    copy.toSystem(),
                    target == null
                            ? ColonNames.child(copy.to(), source.name())
                            : target.status().getPath(),
                    source.status().isDirectory());
            if (child.directory()) {
                open.push(child);
            } else {
                equal &= isSame(child, source, target, err);
            }
        }
        return equal;
    }

    /** @param listed null if the file was not in the listing */
    private static FileChecksum checksum(FileSystem system, Path file, Listed listed) throws IOException {
        if (system instanceof RondoFileSystem rondo
                && listed != null
                && listed.status().isFile()) {
            return HadoopExceptions.translate(
                    file,
                    () -> CompositeCrc.checksum(CompositeCrc.of(rondo.store(), listed.inStore(), Long.MAX_VALUE)));
        }
        return CompositeCrc.of(system, file);
    }

    private static boolean isSame(Copy copy, Listed source, Listed target, PrintStream err) throws IOException {
        FileChecksum from = checksum(copy.fromSystem(), copy.from(), source);
        FileChecksum to = checksum(copy.toSystem(), copy.to(), target);
        if (!from.equals(to)) {
            err.println("cp: `" + copy.to() + "': differs from `" + copy.from() + "': " + to + ", not " + from
                    + ". Copy it again.");
            return false;
        }
        return true;
    }
}
