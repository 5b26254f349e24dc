package io.rondo.cli;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobPlanner;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;

/**
 * The programs, jars and side files that a command names, as files of this machine. Those in a bucket are copied here
 * with the user's own credentials, so that all tasks get the same bytes. Closing removes the copies. Thread-safe.
 */
final class FetchedFiles implements AutoCloseable {
    private static final int BUFFER = 1 << 20;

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
                Path file = local(path.strip());
                JobPlanner.requireReadable(option, file);
                paths.add(file);
            }
        }
        return paths;
    }

    /** A copy has the name of its original. */
    Path local(String path) {
        if (!BucketStorage.isInBucket(path)) {
            return Path.of(located.apply(path));
        }
        Storage storage = Storages.withoutStore().of(path);
        try {
            Storage.Entry file = storage.stat(path)
                    .orElseThrow(() -> RondoException.user("file-missing", "The file " + path + " does not exist."));
            if (file.directory()) {
                throw RondoException.user("file-unreadable", path + " is a directory. In a bucket, name each file.");
            }
            Path copy = newDirectory().resolve(storage.name(file));
            copy(storage, file, copy);
            return copy;
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER, "file-unreadable", "The file " + path + " cannot be fetched: " + e, e);
        }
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
