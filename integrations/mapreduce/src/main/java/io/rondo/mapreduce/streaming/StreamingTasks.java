package io.rondo.mapreduce.streaming;

import io.rondo.mapreduce.streaming.CommandRun.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapRunnable;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.RecordReader;
import org.apache.hadoop.mapred.Reducer;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapred.TextInputFormat;
import org.apache.hadoop.streaming.io.TextInputWriter;

/**
 * Takes the place of Streaming's mapper, combiner and reducer, with the same settings and results. The originals lose
 * a command's standard error, leave its processes behind, and cannot be interrupted while they write to it.
 */
public final class StreamingTasks {
    private static final String STOCK = "org.apache.hadoop.streaming.";

    private StreamingTasks() {}

    /**
     * Replaces Streaming's classes in an attempt's configuration, but no subclass of them.
     *
     * @param files a directory with the files of the distributed cache, by the names that commands know
     */
    public static void replace(JobConf conf, Path files) {
        if (uses(conf, "mapred.map.runner.class", "PipeMapRunner") && uses(conf, "mapred.mapper.class", "PipeMapper")) {
            conf.setMapRunnerClass(CommandMapper.class);
            conf.set(CommandRun.FILES, files.toString());
        }
        if (uses(conf, "mapred.combiner.class", "PipeCombiner") && Role.COMBINE.hasCommand(conf)) {
            conf.setCombinerClass(CommandCombiner.class);
            conf.set(CommandRun.FILES, files.toString());
        }
        if (uses(conf, "mapred.reducer.class", "PipeReducer") && Role.REDUCE.hasCommand(conf)) {
            conf.setReducerClass(CommandReducer.class);
            conf.set(CommandRun.FILES, files.toString());
        }
    }

    private static boolean uses(JobConf conf, String key, String stockClass) {
        return (STOCK + stockClass).equals(conf.getTrimmed(key));
    }

    static final class CommandMapper implements MapRunnable<Object, Object, Object, Object> {
        private JobConf conf;

        @Override
        public void configure(JobConf job) {
            conf = job;
        }

        @Override
        public void run(RecordReader<Object, Object> input, OutputCollector<Object, Object> output, Reporter reporter)
                throws IOException {
            boolean lines = conf.getClass("mapred.input.format.class", TextInputFormat.class) == TextInputFormat.class;
            boolean withoutKeys = Role.MAP.writerClass(conf) == TextInputWriter.class
                    && conf.getBoolean("stream.map.input.ignoreKey", lines);
            try (CommandRun command = CommandRun.start(Role.MAP, conf, output, reporter)) {
                Object key = input.createKey();
                Object value = input.createValue();
                while (input.next(key, value)) {
                    if (!withoutKeys) {
                        command.writer().writeKey(key);
                    }
                    command.writer().writeValue(value);
                }
                command.finish();
            }
        }
    }

    static class CommandReducer implements Reducer<Object, Object, Object, Object> {
        private JobConf conf;
        private CommandRun command;
        /** Hadoop closes a reducer after a failure too. */
        private boolean failed;

        Role role() {
            return Role.REDUCE;
        }

        @Override
        public void configure(JobConf job) {
            conf = job;
        }

        @Override
        public void reduce(Object key, Iterator<Object> values, OutputCollector<Object, Object> out, Reporter reporter)
                throws IOException {
            failed = true;
            if (command == null) {
                command = CommandRun.start(role(), conf, out, reporter);
            }
            while (values.hasNext()) {
                Object value = values.next();
                command.writer().writeKey(key);
                command.writer().writeValue(value);
            }
            failed = false;
        }

        @Override
        public void close() throws IOException {
            if (command == null && !failed) {
                // As in Hadoop, the command runs for an empty partition too, but its output is dropped.
                command = CommandRun.start(role(), conf, (key, value) -> {}, Reporter.NULL);
            }
            try (CommandRun ending = command) {
                if (!failed) {
                    ending.finish();
                }
            }
        }
    }

    static final class CommandCombiner extends CommandReducer {
        @Override
        Role role() {
            return Role.COMBINE;
        }
    }
}
