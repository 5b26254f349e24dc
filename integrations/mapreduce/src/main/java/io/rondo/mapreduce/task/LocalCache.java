package io.rondo.mapreduce.task;

import io.rondo.base.disk.Disk;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.util.StringUtils;

/** The copies of a job's distributed cache on a worker. The first of the job's processes there makes them. */
final class LocalCache {
    private static final String WILDCARD = "*";
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<Path> files = new ArrayList<>();
    private final List<Path> archives = new ArrayList<>();
    private final List<Path> classPath = new ArrayList<>();
    private final Map<String, Path> links = new LinkedHashMap<>();

    private LocalCache() {}

    /** For one thread of a process at a time. */
    static LocalCache of(Configuration conf, Path directory, Runnable progress) throws IOException {
        LocalCache cache = new LocalCache();
        Path lock = Files.createDirectories(directory).resolve("lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (channel.tryLock() == null) {
                progress.run(); // another process copies, and the task does not hang
                LockSupport.parkNanos(POLL_NANOS);
            }
            Copier copier = new Copier(conf, directory, progress);
            // Of two with the same name, Hadoop takes the first, and archives before files.
            cache.add(
                    copier,
                    true,
                    MRJobConfig.CACHE_ARCHIVES,
                    MRJobConfig.CACHE_ARCHIVES_TIMESTAMPS,
                    MRJobConfig.CLASSPATH_ARCHIVES);
            cache.add(
                    copier,
                    false,
                    MRJobConfig.CACHE_FILES,
                    MRJobConfig.CACHE_FILE_TIMESTAMPS,
                    MRJobConfig.CLASSPATH_FILES);
        }
        return cache;
    }

    private void add(Copier copier, boolean unpack, String urisKey, String timesKey, String classPathKey)
            throws IOException {
        Configuration conf = copier.conf();
        URI[] uris = StringUtils.stringToURI(conf.getStrings(urisKey, new String[0]));
        String[] times = conf.getStrings(timesKey, new String[0]);
        Set<String> onClassPath = Arrays.stream(conf.getStrings(classPathKey, new String[0]))
                .map(entry -> new org.apache.hadoop.fs.Path(entry).toUri().getPath())
                .collect(Collectors.toSet());
        for (int i = 0; i < uris.length; i++) {
            org.apache.hadoop.fs.Path given = new org.apache.hadoop.fs.Path(uris[i]);
            boolean all = given.getName().equals(WILDCARD);
            org.apache.hadoop.fs.Path source = all ? given.getParent() : given;
            Path copy = copier.copyOnce(source, unpack, times.length == uris.length ? Long.parseLong(times[i]) : null);
            for (Path one : all ? children(copy) : List.of(copy)) {
                String name = one.getFileName().toString();
                String path = all
                        ? source.toUri().getPath() + "/" + name
                        : source.toUri().getPath();
                if (onClassPath.contains(path)
                        || onClassPath.contains(given.toUri().getPath())) {
                    classPath.add(one);
                }
                if (links.putIfAbsent(all ? name : linkName(uris[i], name), one) == null) {
                    (unpack ? archives : files).add(one);
                }
            }
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    private static String linkName(URI uri, String fileName) throws IOException {
        if (uri.getFragment() == null) {
            return fileName;
        }
        Path name = Path.of(uri.getFragment()).normalize();
        if (name.isAbsolute() || name.startsWith("..") || name.toString().isEmpty()) {
            throw new IOException("The link of the cache's " + uri
                    + " would lie outside the task's working directory. Put a plain name after the #.");
        }
        return name.toString();
    }

    /** The copy that each name in the working directory stands for. */
    Map<String, Path> links() {
        return links;
    }

    List<Path> classPath() {
        return classPath;
    }

    /** Sets what {@code getLocalCacheFiles} and {@code getLocalCacheArchives} return. */
    void describe(Configuration conf) {
        Map.of(MRJobConfig.CACHE_LOCALFILES, files, MRJobConfig.CACHE_LOCALARCHIVES, archives)
                .forEach((key, copies) -> {
                    if (!copies.isEmpty()) {
                        conf.setStrings(key, copies.stream().map(Path::toString).toArray(String[]::new));
                    }
                });
    }

    void linkInto(Path directory) throws IOException {
        for (Map.Entry<String, Path> link : links.entrySet()) {
            Files.createDirectories(directory.resolve(link.getKey()).getParent());
        }
        for (Map.Entry<String, Path> link : links.entrySet()) {
            Files.createSymbolicLink(directory.resolve(link.getKey()), link.getValue());
        }
    }

    /** Gives each source a numbered directory, which appears when it is complete. */
    private static final class Copier {
        private final Configuration conf;
        private final Path directory;
        private final Runnable progress;
        private int next;

        Copier(Configuration conf, Path directory, Runnable progress) {
            this.conf = conf;
            this.directory = directory;
            this.progress = progress;
        }

        Configuration conf() {
            return conf;
        }

        /** @param modified when the file had last changed at submission; null if that is not known */
        Path copyOnce(org.apache.hadoop.fs.Path source, boolean unpack, Long modified) throws IOException {
            Path complete = directory.resolve(Integer.toString(next++));
            String name = source.getName();
            if (!Files.exists(complete)) {
                Path partial = directory.resolve("partial");
                Disk.deleteTree(partial);
                try {
                    FileSystem system = source.getFileSystem(conf);
                    // A local file system takes a fragment for no part of the name, but others might.
                    URI uri = source.toUri();
                    FileStatus status = system.getFileStatus(
                            new org.apache.hadoop.fs.Path(uri.getScheme(), uri.getAuthority(), uri.getPath()));
                    if (status.isFile() && modified != null && status.getModificationTime() != modified) {
                        throw new IOException("it has changed since the job was submitted");
                    }
                    if (unpack && status.isFile() && Archives.isArchive(name)) {
                        Path packed = partial.resolve("packed");
                        copy(system, status, packed);
                        Archives.unpack(packed, name, partial.resolve(name), progress);
                        Files.delete(packed);
                    } else {
                        copy(system, status, partial.resolve(name));
                    }
                } catch (IOException e) {
                    throw new IOException("The distributed cache cannot take " + source + ": " + e.getMessage(), e);
                }
                Files.move(partial, complete, StandardCopyOption.ATOMIC_MOVE);
            }
            return complete.resolve(name);
        }

        private void copy(FileSystem system, FileStatus source, Path target) throws IOException {
            if (source.isDirectory()) {
                Files.createDirectories(target);
                for (FileStatus child : system.listStatus(source.getPath())) {
                    copy(system, child, target.resolve(child.getPath().getName()));
                }
                return;
            }
            try (InputStream in = new FilterInputStream(system.open(source.getPath())) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    progress.run();
                    return super.read(bytes, offset, length);
                }
            }) {
                Archives.write(in, target);
            }
        }
    }
}
