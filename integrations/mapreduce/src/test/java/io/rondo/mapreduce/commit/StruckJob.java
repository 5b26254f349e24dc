package io.rondo.mapreduce.commit;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.SinkWriter;
import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobID;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.util.ReflectionUtils;

/** A staged job of two tasks, whose attempts and steps a test calls one by one. */
final class StruckJob {
    private static final AtomicInteger LAST = new AtomicInteger();

    final StagedJob staged;
    final HadoopOutput sink;
    private final String name = UUID.randomUUID().toString();
    private long calls;

    /** @param directory for the staged files */
    StruckJob(java.nio.file.Path directory, Path output, Consumer<JobConf> change) throws IOException {
        JobConf conf = new JobConf(false);
        conf.set("fs.struck.impl", StruckFileSystem.class.getName());
        conf.set("mapreduce.cluster.local.dir", directory.resolve("local").toString());
        conf.set(FileOutputFormat.OUTDIR, output.toString());
        conf.setUseNewMapper(true);
        conf.setUseNewReducer(true);
        change.accept(conf);
        java.nio.file.Path staging = Files.createDirectories(directory.resolve(name));
        try (OutputStream out = Files.newOutputStream(staging.resolve("job.xml"))) {
            conf.writeXml(out);
        }
        StruckFileSystem.of(staging).getFileSystem(conf); // Hadoop finds it in its cache from now on
        staged = new StagedJob(StruckFileSystem.of(staging), new JobID("1", LAST.incrementAndGet()));
        sink = new HadoopOutput(staged);
    }

    /** As in another process, which lacks the committer that was set up. */
    Committer step() throws IOException {
        JobCommitter.forget(staged);
        return sink.committer(name, ++calls);
    }

    /** The steps that a recovery takes with the sink of a later job. */
    Committer stepWithSinkOf(StruckJob later) throws IOException {
        return later.sink.committer(name, ++calls);
    }

    /** Writes {@code part-TASK} and {@code sub/TASK-ATTEMPT}, and returns the receipt. */
    String attempt(int task, int number) throws Exception {
        return attempt(task, number, () -> {});
    }

    String attempt(int task, int number, Runnable afterCommitTask) throws Exception {
        JobConf conf = staged.conf();
        TaskAttemptID id = new TaskAttemptID(new TaskID(staged.id(), TaskType.MAP, task), number);
        AttemptCommit commit = new AttemptCommit(staged, conf, id, () -> {});
        try (SinkWriter<Object, Object> writer = sink.open(new Attempt(name, task, number + 1, Object.class))) {
            writer.write("", commit);
            TaskAttemptContext context = Committers.context(conf, id);
            FileOutputCommitter committer =
                    (FileOutputCommitter) ReflectionUtils.newInstance(context.getOutputFormatClass(), conf)
                            .getOutputCommitter(context);
            for (String file : List.of("part-" + task, "sub/" + task + "-" + number)) {
                Path path = new Path(committer.getWorkPath(), file);
                try (OutputStream out = path.getFileSystem(conf).create(path)) {
                    out.write(("attempt " + number).getBytes(StandardCharsets.UTF_8));
                }
            }
            commit.beforeCommitTask();
            committer.commitTask(context);
            afterCommitTask.run();
            commit.finish();
            return writer.prepare();
        }
    }

    /** The files below a directory with their contents, without checksum files. */
    static Map<String, String> files(java.nio.file.Path directory) {
        Map<String, String> files = new TreeMap<>();
        if (Files.exists(directory)) {
            try (Stream<java.nio.file.Path> tree = Files.walk(directory)) {
                for (java.nio.file.Path file : tree.filter(Files::isRegularFile).toList()) {
                    files.put(
                            directory.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        files.keySet().removeIf(file -> file.endsWith(".crc"));
        return files;
    }

    static List<String> names(java.nio.file.Path directory) {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                .sorted()
                .toList();
    }
}
