package io.rondo.tests.processes;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A client process that writes, syncs, appends to and deletes files until it is killed. It prints each acknowledgement
 * of the store, so the test knows which data must exist after the kill.
 */
final class WriterProcess {
    private static final String HELD = "held";
    private static final String DELETING = "deleting";
    private static final String DELETED = "deleted";

    private final Process process;
    private final String directory;
    private final Path output;

    private WriterProcess(Process process, String directory, Path output) {
        this.process = process;
        this.directory = directory;
        this.output = output;
    }

    /** Starts a process that writes to its own directory. */
    static WriterProcess start(String cluster, Settings settings, String directory, long seed, Path log)
            throws IOException {
        List<String> words = ChildJvm.command(
                "-Xmx128m",
                WriterProcess.class.getName(),
                cluster,
                directory,
                settings.given().entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining(",")),
                Long.toString(seed));
        Path output =
                // a file, since a pipe is closed when its process is killed
                Files.createTempFile(log.getParent(), "writer", ".out");
        Process process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectOutput(output.toFile())
                .start();
        return new WriterProcess(process, directory, output);
    }

    /** The last known state of a file. */
    enum Fate {
        /** At least the acknowledged bytes exist. */
        HELD,
        /** Its deletion had started, so it may exist or not. */
        OPEN,
        GONE
    }

    /** @param acknowledged number of acknowledged bytes from the start of the file */
    record Written(Fate fate, long acknowledged) {}

    /** Kills the process and returns the last known state of each file. */
    Map<String, Written> kill() throws IOException {
        process.destroyForcibly();
        process.onExit().join();
        Map<String, Written> files = new TreeMap<>();
        for (String line : Files.readAllLines(output)) {
            String[] words = line.split(" ");
            if (words.length == 4 && words[3].equals(".")) { // the line is complete
                files.put(directory + "/" + words[1], written(words[0], Long.parseLong(words[2])));
            }
        }
        return files;
    }

    private static Written written(String word, long length) {
        return switch (word) {
            case HELD -> new Written(Fate.HELD, length);
            case DELETING -> new Written(Fate.OPEN, length);
            default -> new Written(Fate.GONE, 0);
        };
    }

    /** The first bytes of a file; they depend on its path only. */
    static byte[] content(String path, int length) {
        byte[] content = new byte[length];
        new Random(path.hashCode()).nextBytes(content);
        return content;
    }

    public static void main(String[] args) {
        Map<String, String> given = List.of(args[2].split(",")).stream()
                .collect(Collectors.toMap(
                        pair -> pair.substring(0, pair.indexOf('=')), pair -> pair.substring(pair.indexOf('=') + 1)));
        RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, args[0], Settings.of(given));
        Random random = new Random(Long.parseLong(args[3]));
        for (int i = 0; ; i++) {
            try {
                write(remote.store(), args[1], "f" + i, random);
                if (random.nextInt(3) == 0) {
                    delete(remote.store(), args[1], "f" + random.nextInt(i + 1));
                }
            } catch (IOException | UncheckedIOException | RondoException e) {
                continue; // not acknowledged, so nothing is printed
            }
        }
    }

    private static void write(FileStore store, String directory, String name, Random random) throws IOException {
        String path = directory + "/" + name;
        int length = 1 + random.nextInt(200_000);
        byte[] content = content(path, 2 * length);
        FileStore.StoreOutput out = store.create(path, false);
        if (random.nextBoolean()) {
            out.write(content, 0, length / 2);
            out.sync();
            print(HELD, name, length / 2);
            out.write(content, length / 2, length - length / 2);
        } else {
            out.write(content, 0, length);
        }
        out.close();
        print(HELD, name, length);
        if (random.nextInt(3) == 0) {
            FileStore.StoreOutput more = store.append(path);
            more.write(content, length, length);
            more.close();
            print(HELD, name, 2 * length);
        }
    }

    private static void delete(FileStore store, String directory, String name) {
        print(DELETING, name, 0);
        store.delete(directory + "/" + name, false);
        print(DELETED, name, 0);
    }

    private static void print(String word, String name, int length) {
        System.out.println(word + " " + name + " " + length + " .");
        System.out.flush();
    }
}
