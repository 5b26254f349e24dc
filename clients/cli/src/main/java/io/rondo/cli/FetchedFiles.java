package io.rondo.cli;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.command.SettingOptions;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.job.PathResolution;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.commons.cli.CommandLine;

/**
 * The programs, jars and side files that a command names, as files of this machine. Those in the store, in a bucket or
 * on HDFS are copied here with the user's own credentials, so that all tasks get the same bytes. Closing removes the copies.
 * Thread-safe.
 */
final class FetchedFiles implements AutoCloseable {
    private static final int BUFFER = 1 << 20;
    private static final String SIDE_FILES = "files";
    private static final Pattern URI = Pattern.compile("(?s)rondo:.*|[a-z][a-z0-9+.-]+:/.*");

    private final UnaryOperator<String> located;
    private LocalDirectory directory;

    FetchedFiles() {
        this(UnaryOperator.identity());
    }

    /** @param located gives the path of a file as it is named */
    FetchedFiles(UnaryOperator<String> located) {
        this.located = located;
    }

    /** The files of an option that separates them by commas. */
    List<Path> of(CommandLine line, String option) {
        List<Path> paths = new ArrayList<>();
        for (String path : line.getOptionValue(option, "").split(",")) {
            if (!path.isBlank()) {
                paths.add(
                        option.equals(SIDE_FILES)
                                ? sideFile(line, path.strip())
                                : readable(line, option, path.strip()));
            }
        }
        return paths;
    }

    private Path readable(CommandLine line, String option, String path) {
        Path file = local(line, path);
        JobPlanner.requireReadable(option, file);
        return file;
    }

    /** As in Hadoop, tasks know {@code FILE#NAME} as NAME. A file of this machine may have that sign in its own name. */
    private Path sideFile(CommandLine line, String path) {
        int sign = path.lastIndexOf('#');
        if (sign <= 0 || (!URI.matcher(path).matches() && Files.exists(local(line, path)))) {
            return readable(line, SIDE_FILES, path);
        }
        Path file = readable(line, SIDE_FILES, path.substring(0, sign));
        String name = path.substring(sign + 1);
        if (name.matches("(?s)\\.{0,2}|.*/.*") || Files.isDirectory(file)) {
            throw RondoException.user(
                    "file-unreadable",
                    "--files names " + path + ". Write a file before the #, and a name without a slash after it.");
        }
        try {
            return Files.copy(file, newDirectory().resolve(name));
        } catch (IOException e) {
            throw unfetched(path, e);
        }
    }

    /**
     * A copy has the name of its original.
     *
     * @param line may name the cluster whose store has the file
     */
    Path local(CommandLine line, String path) {
        if (!URI.matcher(path).matches()) {
            return Path.of(located.apply(path));
        } else if (path.startsWith("file:")) {
            return LocalStorage.path(new PathResolution(true).uri(path));
        } else if (!path.startsWith("rondo:")) {
            return fetch(Storages.withoutStore().of(path), path);
        }
        try (RemoteStore remote = ClusterCommand.openStore(withCluster(line, path))) {
            return fetch(new RondoStorage(remote.store()), new PathResolution(false, remote.addresses()).uri(path));
        }
    }

    private static Settings withCluster(CommandLine line, String path) {
        Map<String, String> given = new HashMap<>();
        SubmitCommand.divideSettings(line, given, new HashMap<>());
        if (line.hasOption("cluster")) {
            given.put(SettingKey.CLUSTER.key(), line.getOptionValue("cluster"));
        }
        Settings settings = SettingOptions.with(given);
        if (!settings.has(SettingKey.CLUSTER)) {
            throw RondoException.user(
                    "file-missing",
                    "The file " + path + " is in a cluster's store, and no cluster is named. Name it with --cluster,"
                            + " or fetch the file with bin/fs -get.");
        }
        return settings;
    }

    private Path fetch(Storage storage, String path) {
        try {
            Storage.Entry file = storage.stat(path)
                    .orElseThrow(() -> RondoException.user("file-missing", "The file " + path + " does not exist."));
            if (file.directory()) {
                throw RondoException.user("file-unreadable", path + " is a directory. Name each file.");
            }
            Path copy = newDirectory().resolve(storage.name(file));
            copy(storage, file, copy);
            return copy;
        } catch (IOException e) {
            throw unfetched(path, e);
        }
    }

    private static RondoException unfetched(String path, IOException e) {
        return RondoException.user("file-unreadable", "The file " + path + " cannot be fetched: " + e, e);
    }

    private static void copy(Storage storage, Storage.Entry file, Path target) throws IOException {
        FileSlice whole = new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of());
        try (InputFile in = storage.open(whole);
                OutputStream out = Files.newOutputStream(target)) {
            byte[] buffer = new byte[BUFFER];
            long position = 0;
            for (int read; (read = in.read(position, buffer, 0, BUFFER)) >= 0; position += read) {
                out.write(buffer, 0, read);
            }
        }
    }

    synchronized Path newDirectory() throws IOException {
        if (directory == null) {
            directory = LocalDirectory.make();
        }
        return Files.createTempDirectory(directory.path(), "fetched-");
    }

    @Override
    public synchronized void close() {
        if (directory != null) {
            directory.close();
            directory = null;
        }
    }
}
