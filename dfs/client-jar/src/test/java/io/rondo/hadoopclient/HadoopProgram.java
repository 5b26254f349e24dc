package io.rondo.hadoopclient;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Somebody else's program, which knows Hadoop alone. Runs in a process whose class path is Hadoop's and one jar. */
public final class HadoopProgram {
    private static final int CONTEXTS = 1_000;

    private HadoopProgram() {}

    public static void main(String[] arguments) throws Exception {
        Path root = new Path(arguments[1]);
        switch (arguments[0]) {
            case "files" -> files(root);
            case "contexts" -> contexts(root);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static void files(Path root) throws IOException {
        FileSystem store = FileSystem.get(root.toUri(), new Configuration());
        Path written = new Path(root, "written");
        try (OutputStream out = store.create(written, true)) {
            out.write("hello".getBytes(StandardCharsets.UTF_8));
        }
        store.rename(written, new Path(root, "renamed"));
        for (FileStatus file : store.listStatus(root)) {
            System.out.println(file.getPath().getName() + " " + file.getLen());
        }
        try (InputStream in = store.open(new Path(root, "renamed"))) {
            System.out.println(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        System.out.println(FileContext.getFileContext(root.toUri()).util().exists(new Path(root, "renamed")));
    }

    /** Opens and forgets many contexts, as writers of tables do, and waits until no thread of them is left. */
    private static void contexts(Path root) throws Exception {
        Configuration conf = new Configuration(); // each new one parses Hadoop's defaults
        FileSystem.get(URI.create("file:///"), conf).exists(new Path("/")); // starts Hadoop's threads
        Set<String> before = threads();
        FileContext.getFileContext(root.toUri(), conf).mkdir(root, null, true);
        int most = 0;
        for (int i = 0; i < CONTEXTS; i++) {
            FileContext.getFileContext(root.toUri(), conf).getFileStatus(root);
            most = Math.max(most, threads().size() - before.size());
        }
        System.out.println(most < 30 ? "few threads at once" : most + " threads at once");
        Set<String> left = threads();
        for (left.removeAll(before); !left.isEmpty(); left.removeAll(before)) {
            System.gc();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            left = threads();
        }
        System.out.println("no thread is left");
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
