package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/** Hadoop's shell takes two spellings of a store for two file systems. It would refuse a move, and copy a directory into itself. */
final class ShellSpellings {
    private static final Pattern SCHEME_AND_PATH =
            Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]+:(?://[^/]*|(?=/)))?(.*)", Pattern.DOTALL);

    private record Spelling(String root, String path) {}

    private ShellSpellings() {}

    /**
     * Gives the paths in one store the spelling of the first of them.
     *
     * @param paths their positions among the arguments
     */
    static String[] unified(Configuration conf, String[] arguments, List<Integer> paths) throws IOException {
        Map<Integer, Spelling> inStores = new TreeMap<>();
        for (int position : paths) {
            Matcher parts = SCHEME_AND_PATH.matcher(arguments[position]);
            String root = parts.matches() && parts.group(1) != null
                    ? parts.group(1) + "/"
                    : FileSystem.getDefaultUri(conf).toString();
            if (root.startsWith(RondoFileSystem.SCHEME + ":")) {
                inStores.put(position, new Spelling(root, parts.group(2)));
            }
        }
        String[] unified = arguments.clone();
        if (inStores.values().stream().map(Spelling::root).distinct().count() > 1
                && systemOf(inStores.values().iterator().next(), conf) instanceof RondoFileSystem first) {
            for (Map.Entry<Integer, Spelling> other : inStores.entrySet()) {
                FileSystem system = systemOf(other.getValue(), conf);
                if (system != first && first.isSameStore(system.getUri())) {
                    unified[other.getKey()] = spelledBy(first, other.getValue().path());
                }
            }
        }
        return unified;
    }

    private static FileSystem systemOf(Spelling spelling, Configuration conf) throws IOException {
        return FileSystem.get(URI.create(spelling.root()), conf);
    }

    private static String spelledBy(FileSystem system, String path) {
        return path.startsWith("/")
                ? system.getUri().toString().replaceFirst("/$", "") + path
                : system.getWorkingDirectory() + "/" + path;
    }
}
