package io.rondo.mapreduce.commit;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;

/**
 * Leads the paths in a job's output directory to where an attempt works. It consists of settings, so that it holds for
 * each copy of a task's configuration, on any thread. They name a {@link RedirectingFileSystem} for the output's scheme.
 *
 * @param shown the output directory
 * @param hidden the directory that stands in for it
 * @param ofMaps has copies of what maps have written, if that is not in {@code hidden}; on the output's file system
 */
record Redirect(Path shown, Path hidden, Optional<Path> ofMaps) {
    private static final String SHOWN = "mapreduce.rondo.redirect.from";
    private static final String HIDDEN = "mapreduce.rondo.redirect.to";
    private static final String OF_MAPS = "mapreduce.rondo.redirect.maps";

    /** Begins the keys of the values that the redirect has replaced. */
    private static final String REPLACED = "mapreduce.rondo.redirect.replaced.";

    /** Stands for a missing value, since a configuration's file drops an empty one. */
    private static final String NONE = "none";

    static Redirect in(Configuration conf) {
        return new Redirect(
                new Path(URI.create(conf.get(SHOWN))),
                new Path(URI.create(conf.get(HIDDEN))),
                Optional.of(conf.get(OF_MAPS)).filter(uri -> !uri.equals(NONE)).map(uri -> new Path(URI.create(uri))));
    }

    /** What to add to this configuration. */
    Map<String, String> settings(Configuration conf) throws IOException {
        Configuration plain = without(conf);
        Class<?> type = shown.getFileSystem(plain) instanceof LocalFileSystem
                ? RedirectingFileSystem.Local.class
                : RedirectingFileSystem.class;
        return Map.ofEntries(
                Map.entry(SHOWN, shown.toUri().toString()),
                Map.entry(HIDDEN, hidden.toUri().toString()),
                Map.entry(OF_MAPS, ofMaps.map(path -> path.toUri().toString()).orElse(NONE)),
                Map.entry(classKey(), type.getName()),
                Map.entry(cacheKey(), "true"),
                Map.entry(REPLACED + classKey(), plain.get(classKey(), NONE)),
                Map.entry(REPLACED + cacheKey(), plain.get(cacheKey(), NONE)));
    }

    /** A copy that yields the real file systems. */
    Configuration without(Configuration conf) {
        Configuration plain = new Configuration(conf);
        if (conf.get(REPLACED + classKey()) != null) {
            for (String key : new String[] {classKey(), cacheKey()}) {
                String replaced = conf.get(REPLACED + key);
                if (replaced.equals(NONE)) {
                    plain.unset(key);
                } else {
                    plain.set(key, replaced);
                }
            }
        }
        return plain;
    }

    private String classKey() {
        return "fs." + shown.toUri().getScheme() + ".impl";
    }

    private String cacheKey() {
        return classKey() + ".disable.cache";
    }

    /** Where a path of this file system leads. Empty if it is outside of the output directory. */
    Optional<Path> follow(Path path, FileSystem files) {
        return follow(path, files, hidden);
    }

    /** Where the copy of a map's file with this path would be. */
    Optional<Path> followToMaps(Path path, FileSystem files) {
        return ofMaps.flatMap(copies -> follow(path, files, copies));
    }

    private Optional<Path> follow(Path path, FileSystem files, Path to) {
        URI uri =
                path.makeQualified(files.getUri(), files.getWorkingDirectory()).toUri();
        URI directory = shown.toUri();
        boolean inside = directory.getScheme().equals(uri.getScheme())
                && (uri.getAuthority() == null
                        || directory.getAuthority() == null
                        || uri.getAuthority().equalsIgnoreCase(directory.getAuthority()))
                && (uri.getPath() + "/").startsWith(withSlash(directory.getPath()));
        if (!inside) {
            return Optional.empty();
        }
        String rest =
                (uri.getPath() + "/").substring(withSlash(directory.getPath()).length());
        return Optional.of(rest.isEmpty() ? to : Directories.child(to, rest.substring(0, rest.length() - 1)));
    }

    private static String withSlash(String directory) {
        return directory.endsWith("/") ? directory : directory + "/";
    }
}
