package io.rondo.mapreduce.client;

import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.ReproducibleJar;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.mapreduce.MRJobConfig;

/**
 * Finds the jars that a job's tasks need: the job's jar, that of {@code bin/submit}, and what the distributed cache has
 * for the class path. Hadoop's own are not among them, since each worker has those.
 */
final class JobClassPath implements AutoCloseable {
    private final Configuration conf;
    private final boolean embedded;

    /** As the program has named it. Hadoop replaces the name with that of a copy. */
    private final String jobJar;

    /** Those of the generic option {@code -libjars}. */
    private final List<String> libraryJars;

    private LocalDirectory copies;
    private int copied;

    /** @param jobJars those whose {@code lib} and {@code classes} are on the class path too */
    record Jars(List<Path> jobJars, List<Path> libraries) {}

    JobClassPath(Configuration conf, boolean embedded) {
        this.conf = conf;
        this.embedded = embedded;
        this.jobJar = conf.get(MRJobConfig.JAR);
        this.libraryJars = List.of(conf.getTrimmedStrings("tmpjars"));
    }

    /** The loader with which the submitter finds the job's classes, those of {@code -libjars} included. */
    ClassLoader loader() {
        ClassLoader own = JobClassPath.class.getClassLoader();
        for (ClassLoader loader = conf.getClassLoader(); loader != null; loader = loader.getParent()) {
            if (loader.equals(own)) {
                return conf.getClassLoader();
            }
        }
        return own;
    }

    /** The files of this machine that are sent to a cluster for the class path. */
    List<Path> localJars() {
        Set<Path> jars = new LinkedHashSet<>();
        Stream.concat(Stream.ofNullable(jobJar), libraryJars.stream())
                .map(name -> new org.apache.hadoop.fs.Path(name).toUri())
                .filter(uri -> uri.getScheme() == null || uri.getScheme().equals("file"))
                .forEach(uri -> jars.add(Path.of(uri.getPath()).toAbsolutePath().normalize()));
        Sessions.Launcher launcher = Sessions.launcher();
        if (launcher != null) {
            jars.add(launcher.jar());
            jars.addAll(launcher.libraries());
        }
        return jars.stream().filter(Files::isRegularFile).toList();
    }

    /** The local files of the jars, once the job is staged. Embedded tasks need none that the submitter has loaded. */
    Jars staged(org.apache.hadoop.fs.Path staging) throws IOException {
        Set<Path> jobJars = new LinkedHashSet<>();
        Set<Path> libraries = new LinkedHashSet<>();
        if (jobJar != null) {
            org.apache.hadoop.fs.Path named = new org.apache.hadoop.fs.Path(jobJar);
            boolean local = named.toUri().getScheme() == null
                    || named.toUri().getScheme().equals("file");
            Path file =
                    local ? Path.of(named.toUri().getPath()).toAbsolutePath().normalize() : null;
            // Programs remove a jar that they have made as soon as it is staged.
            // The name of the copy lacks its file system, which need not be the default one.
            String copy = new org.apache.hadoop.fs.Path(staging, conf.get(MRJobConfig.JAR)).toString();
            jobJars.add(local && isLoaded(file) ? file : local(copy));
        }
        Sessions.Launcher launcher = Sessions.launcher();
        if (launcher != null && !embedded) {
            jobJars.add(launcher.jar());
            libraries.addAll(launcher.libraries());
        }
        for (String key : List.of(MRJobConfig.CLASSPATH_FILES, MRJobConfig.CLASSPATH_ARCHIVES)) {
            for (String entry : conf.getTrimmedStrings(key)) {
                libraries.add(asJar(local(cached(entry))));
            }
        }
        if (embedded) {
            jobJars.removeIf(this::isLoaded);
        }
        libraries.removeAll(jobJars);
        return new Jars(new ArrayList<>(jobJars), new ArrayList<>(libraries));
    }

    private boolean isLoaded(Path jar) {
        String uri = jar.toFile().toURI().toString();
        for (ClassLoader loader = loader(); loader != null; loader = loader.getParent()) {
            if (loader instanceof URLClassLoader urls) {
                for (URL url : urls.getURLs()) {
                    if (url.toString().equals(uri)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** An entry of the class path may lack its file system, which the entry of the cache with the same path has. */
    private String cached(String entry) {
        String path = new org.apache.hadoop.fs.Path(entry).toUri().getPath().replaceFirst("#[^/]*$", "");
        for (String key : List.of(MRJobConfig.CACHE_FILES, MRJobConfig.CACHE_ARCHIVES)) {
            for (String cached : conf.getTrimmedStrings(key)) {
                URI uri = URI.create(cached);
                if (uri.getPath().equals(path)) {
                    return new org.apache.hadoop.fs.Path(uri.getScheme(), uri.getAuthority(), path).toString();
                }
            }
        }
        return entry;
    }

    private Path local(String name) throws IOException {
        org.apache.hadoop.fs.Path path = new org.apache.hadoop.fs.Path(name);
        FileSystem files = path.getFileSystem(conf);
        if (files.getUri().getScheme().equals("file")) {
            return Path.of(files.makeQualified(path).toUri().getPath());
        }
        Path copy = newFile(path.getName());
        if (files.getFileStatus(path).isDirectory()) {
            files.copyToLocalFile(false, path, new org.apache.hadoop.fs.Path(copy.toUri()), true);
        } else {
            try (InputStream in = files.open(path)) {
                Files.copy(in, copy);
            }
        }
        return copy;
    }

    /** Tasks get jars only. Any other file is a resource under its name. */
    private Path asJar(Path entry) throws IOException {
        Path contents = entry;
        if (!Files.isDirectory(entry)) {
            try {
                new ZipFile(entry.toFile()).close();
                return entry;
            } catch (ZipException noJar) {
                contents = Files.createDirectory(newFile("contents"));
                if (entry.toString().matches(".*\\.(tar|tgz|tar\\.gz)")) {
                    FileUtil.unTar(entry.toFile(), contents.toFile());
                } else {
                    Files.copy(entry, contents.resolve(entry.getFileName()));
                }
            }
        }
        Path jar = newFile(entry.getFileName() + ".jar");
        ReproducibleJar.write(ReproducibleJar.filesOf(contents), jar);
        return jar;
    }

    private Path newFile(String name) throws IOException {
        if (copies == null) {
            copies = LocalDirectory.make();
        }
        return Files.createDirectory(copies.path().resolve(Integer.toString(copied++)))
                .resolve(name);
    }

    @Override
    public void close() {
        if (copies != null) {
            copies.close();
        }
    }
}
