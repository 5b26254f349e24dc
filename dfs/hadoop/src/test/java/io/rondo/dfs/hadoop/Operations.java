package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;

/**
 * Draws a sequence of operations on a file system. Each operation stands on its own, so any of them can be left out to shrink the
 * sequence. Most of them name a path that an earlier one has named, since few others exist.
 */
final class Operations {
    static final List<String> SNAPSHOTS = List.of("s", "t");

    static final Operation COMPARE_TREES = new Operation("compare the trees", Subject::tree);

    private static final int LENGTH = 40;
    private static final String DONE = "done";

    private final Random random;
    private final List<String> clients;
    private final List<String> files = new ArrayList<>();
    private final List<String> directories = new ArrayList<>(List.of(""));
    private final List<Integer> writers = new ArrayList<>();
    private final List<Integer> readers = new ArrayList<>();
    private int streams;

    /** Returns what the file systems must agree on, or throws a refusal. */
    interface Action {
        Object on(Subject subject) throws IOException;
    }

    private interface Change {
        void on(Subject subject) throws IOException;
    }

    record Operation(String text, Action action) {}

    record Count(long directories, long files, long bytes, long quota) {}

    private Operations(long seed) {
        random = new Random(new Random(seed).nextLong());
        clients = List.of("ada1", random.nextInt(3) == 0 ? "bob1" : "ada2");
    }

    static List<Operation> of(long seed) {
        Operations operations = new Operations(seed);
        List<Operation> sequence = new ArrayList<>();
        while (sequence.size() < LENGTH) {
            sequence.add(operations.next());
        }
        return sequence;
    }

    private Operation next() {
        String client = any(clients);
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> put(client);
            case 3, 4, 5 -> openWriter(client);
            case 6, 7, 8, 9 -> writers.isEmpty() ? openWriter(client) : useWriter(client);
            case 10 -> read(client);
            case 11, 12, 13 -> changeNames(client);
            case 14 -> changeChunks(client);
            case 15 -> changeAttributes(client);
            case 16 -> publish();
            case 17 -> administer(client);
            case 18 -> inspect(client);
            default -> COMPARE_TREES;
        };
    }

    private static Operation change(String text, Change change) {
        return new Operation(text, subject -> {
            change.on(subject);
            return DONE;
        });
    }

    private Operation put(String client) {
        boolean appends = random.nextInt(3) == 0;
        String path = appends ? file() : noted(files, newPath());
        byte[] bytes = bytes(random.nextInt(8) == 0 ? 200_000 : 300);
        return change(client + (appends ? " appends " : " puts ") + bytes.length + " bytes to " + path, subject -> {
            Path file = subject.path(path);
            FSDataOutputStream out = appends ? subject.append(client, file) : subject.create(client, file, true);
            subject.write(out, bytes);
            subject.close(out);
            if (appends) {
                subject.appended(file);
            }
        });
    }

    private Operation openWriter(String client) {
        int stream = noted(writers, ++streams);
        if (random.nextInt(3) == 0) {
            String path = file();
            return change(
                    client + " opens the stream " + stream + " to append to " + path,
                    subject -> subject.keep(
                            stream, client, subject.path(path), subject.append(client, subject.path(path))));
        }
        boolean overwrite = random.nextBoolean();
        String path = overwrite && random.nextBoolean() ? file() : noted(files, newPath());
        return change(
                client + " opens the stream " + stream + (overwrite ? " to overwrite " : " to create ") + path,
                subject -> subject.keep(
                        stream, client, subject.path(path), subject.create(client, subject.path(path), overwrite)));
    }

    private Operation useWriter(String client) {
        int stream = any(writers);
        byte[] bytes = bytes(300);
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> change("write to the stream " + stream, subject -> write(subject, stream, bytes));
            case 3, 4, 5 ->
                change("write to the stream " + stream + ", and sync it", subject -> {
                    write(subject, stream, bytes);
                    sync(subject, stream);
                });
            case 6, 7, 8 -> {
                writers.remove((Integer) stream);
                yield change("close the stream " + stream, subject -> subject.closeWriter(stream));
            }
            default -> change(client + " closes its file system", subject -> subject.disconnect(client));
        };
    }

    private static void write(Subject subject, int stream, byte[] bytes) throws IOException {
        if (subject.writer(stream) != null) {
            subject.write(subject.writer(stream).out(), bytes);
        }
    }

    /** Gives up a stream whose sync fails, as a program would. */
    private static void sync(Subject subject, int stream) throws IOException {
        try {
            if (subject.writer(stream) != null) {
                subject.sync(subject.writer(stream).out());
            }
        } catch (IOException e) {
            try {
                subject.closeWriter(stream);
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
    }

    private Operation read(String client) {
        String path = random.nextInt(4) == 0 ? inSnapshot(file()) : file();
        if (!readers.isEmpty() && random.nextBoolean()) {
            int stream = readers.remove(0);
            return new Operation("read the stream " + stream, subject -> subject.finishReader(stream));
        } else if (random.nextBoolean()) {
            int stream = noted(readers, ++streams);
            return change(
                    client + " opens the stream " + stream + " to read " + path,
                    subject -> subject.openReader(stream, client, subject.path(path)));
        }
        return new Operation(
                client + " reads " + path,
                subject -> Subject.digest(Subject.bytes(subject.client(client), subject.path(path))));
    }

    private Operation changeNames(String client) {
        boolean ofFile = random.nextBoolean();
        String path = ofFile ? file() : innerDirectory();
        boolean flag = random.nextBoolean();
        int kind = random.nextInt(6);
        if (kind == 0) {
            String made = noted(directories, newPath());
            return new Operation(
                    client + " makes the directory " + made, subject -> subject.mkdirs(client, subject.path(made)));
        } else if (kind <= 2) {
            return new Operation(
                    client + " deletes " + path + (flag ? " recursively" : ""),
                    subject -> subject.removing(
                            client, () -> subject.client(client).delete(subject.path(path), flag)));
        }
        String to = noted(ofFile ? files : directories, random.nextInt(4) == 0 ? innerPath() : newPath());
        if (kind == 3) {
            Options.Rename option = flag ? Options.Rename.OVERWRITE : Options.Rename.NONE;
            return new Operation(
                    client + " renames " + path + " to " + to + " with the option " + option,
                    subject -> subject.removing(client, () -> {
                        FileUtil.rename(subject.client(client), subject.path(path), subject.path(to), option);
                        return DONE;
                    }));
        }
        return new Operation(
                client + " renames " + path + " to " + to + (flag ? " in the other spelling" : ""),
                subject -> subject.rename(client, subject.path(path), subject.path(to), flag));
    }

    private Operation changeChunks(String client) {
        String path = file();
        String source = parent(path) + any(List.of("a", "b", "c"));
        int length = random.nextBoolean() ? 0 : random.nextInt(200);
        return switch (random.nextInt(4)) {
            case 0 ->
                change(
                        client + " truncates " + path + " to " + length,
                        subject -> subject.truncate(client, subject.path(path), length));
            case 1 ->
                change(
                        client + " recovers the lease of " + path,
                        subject -> subject.recoverLease(client, subject.path(path)));
            default ->
                change(
                        client + " concatenates " + path + " and " + source,
                        subject -> subject.concat(client, subject.path(path), subject.path(source)));
        };
    }

    private Operation changeAttributes(String client) {
        String path = random.nextInt(3) == 0 ? file() : innerDirectory();
        FsPermission mode = new FsPermission(any(List.of("700", "755", "555", "666", "777", "1777", "070")));
        String owner = any(List.of("ada", "bob"));
        String group = any(List.of("staff", "guests"));
        int time = 1 + random.nextInt(1_000);
        return switch (random.nextInt(4)) {
            case 0 ->
                change(
                        "the superuser gives " + path + " to " + owner + ":" + group,
                        subject -> subject.admin.setOwner(subject.path(path), owner, group));
            case 1 ->
                change(
                        client + " sets the time of " + path + " to " + time,
                        subject -> subject.client(client).setTimes(subject.path(path), time, -1));
            default ->
                change(
                        client + " sets the mode of " + path + " to " + mode,
                        subject -> subject.client(client).setPermission(subject.path(path), mode));
        };
    }

    /** Two files have the same length, so that only their identities tell them apart. */
    private Operation publish() {
        String path = noted(directories, newPath());
        byte[] first = bytes(300);
        byte[] second = first.clone();
        second[0]++;
        Map<String, byte[]> output = new TreeMap<>(Map.of("a", first, "b/a", second, "b/c", bytes(300)));
        directories.add(path + "/b");
        output.keySet().forEach(name -> files.add(path + "/" + name));
        return change("a job publishes " + path, subject -> {
            Path directory = subject.path(path);
            if (subject.find(directory).isEmpty()
                    && subject.find(directory.getParent())
                            .filter(FileStatus::isDirectory)
                            .isPresent()) {
                subject.publish(directory, output);
            }
        });
    }

    private Operation administer(String client) {
        String path = any(directories);
        String name = any(SNAPSHOTS);
        int more = random.nextInt(4);
        return switch (random.nextInt(6)) {
            case 0, 1 ->
                change(
                        "the superuser takes the snapshot " + name + " of ./" + path,
                        subject -> subject.createSnapshot(subject.path(path), name));
            case 2 ->
                change(
                        "the superuser drops the snapshot " + name + " of ./" + path,
                        subject -> subject.deleteSnapshot(subject.path(path), name));
            case 3 ->
                change("the superuser allows ./" + path + " " + more + " more names", subject -> {
                    long names = subject.below(subject.path(path)).size() + 1L + more;
                    subject.admin.setQuota(subject.path(path), names, HdfsConstants.QUOTA_DONT_SET);
                });
            default -> withoutSpace(put(client));
        };
    }

    /** HDFS counts a whole block for an open file, so only a quota that allows no byte means the same in both. */
    private static Operation withoutSpace(Operation operation) {
        return new Operation(operation.text() + " while no space is left", subject -> {
            subject.admin.setQuota(subject.top, HdfsConstants.QUOTA_DONT_SET, 1);
            try {
                return operation.action().on(subject);
            } finally {
                subject.admin.setQuota(subject.top, HdfsConstants.QUOTA_DONT_SET, HdfsConstants.QUOTA_RESET);
            }
        });
    }

    private Operation inspect(String client) {
        String path = random.nextBoolean() ? file() : any(directories);
        return switch (random.nextInt(3)) {
            case 0 ->
                new Operation(
                        client + " lists ./" + path,
                        subject -> Arrays.stream(subject.client(client).listStatus(subject.path(path)))
                                .map(subject::describe)
                                .toList());
            case 1 ->
                new Operation(
                        client + " asks for the status of ./" + path,
                        subject -> subject.describe(subject.client(client).getFileStatus(subject.path(path))));
            default ->
                new Operation(client + " counts ./" + path, subject -> {
                    ContentSummary sum = subject.client(client).getContentSummary(subject.path(path));
                    return new Count(
                            sum.getDirectoryCount() - sum.getSnapshotDirectoryCount(),
                            sum.getFileCount() - sum.getSnapshotFileCount(),
                            sum.getLength() - sum.getSnapshotLength(),
                            sum.getQuota());
                });
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static <T> T noted(List<T> list, T element) {
        list.add(element);
        return element;
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Mostly in a directory, but now and then below a file or a missing directory. */
    private String newPath() {
        String above = random.nextInt(12) == 0 && !files.isEmpty() ? any(files) : any(directories);
        String name = any(List.of("a", "b", "c", "d"));
        return (above.isEmpty() ? "" : above + "/") + (random.nextInt(8) == 0 ? "e/" : "") + name;
    }

    private String innerPath() {
        return random.nextBoolean() ? file() : innerDirectory();
    }

    private String file() {
        return files.isEmpty() || random.nextInt(12) == 0 ? newPath() : any(files);
    }

    private String innerDirectory() {
        return directories.size() == 1 ? newPath() : any(directories.subList(1, directories.size()));
    }

    private String inSnapshot(String path) {
        return ".snapshot/" + any(SNAPSHOTS) + "/" + path;
    }

    private byte[] bytes(int most) {
        byte[] bytes = new byte[2 + random.nextInt(most)];
        random.nextBytes(bytes);
        return bytes;
    }
}
