package io.rondo.mapreduce.streaming;

import io.rondo.engine.recorded.pipe.RunningCommand;
import io.rondo.engine.recorded.pipe.TaskCommand;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.streaming.PipeMapper;
import org.apache.hadoop.streaming.io.InputWriter;
import org.apache.hadoop.streaming.io.KeyOnlyTextOutputReader;
import org.apache.hadoop.streaming.io.OutputReader;
import org.apache.hadoop.streaming.io.TextInputWriter;
import org.apache.hadoop.streaming.io.TextOutputReader;
import org.apache.hadoop.util.ReflectionUtils;
import org.apache.hadoop.yarn.util.Apps;

/** One run of a mapper's, combiner's or reducer's command, as the settings {@code stream.*} describe it. */
final class CommandRun implements RunningCommand.Task<PrintedRecords>, AutoCloseable {
    /** Names the directory with the files that the command finds in its own. */
    static final String FILES = "mapreduce.rondo.stream.files";

    /** Whether commands are lines for a shell, as those of {@code bin/stream} are. */
    static final String SHELL = "mapreduce.rondo.stream.shell";

    private static final String TRUNCATE = "stream.jobconf.truncate.limit";

    /** Streaming has no escapes. A quote ends a word too, and need not be closed. */
    private static final Pattern WORD = Pattern.compile("'([^']*)'?|\"([^\"]*)\"?|([^ '\"]+)");

    private static final Pattern NOT_IN_VARIABLES = Pattern.compile("[^0-9A-Za-z]");

    enum Role {
        MAP("map", "map"),
        COMBINE("combine", "reduce"),
        REDUCE("reduce", "reduce");

        private final String commandKey;
        /** Whose separators and formats apply. */
        private final String side;

        Role(String name, String side) {
            this.commandKey = "stream." + name + ".streamprocessor";
            this.side = side;
        }

        boolean hasCommand(JobConf conf) {
            return !conf.get(commandKey, "NONE").equals("NONE");
        }

        Class<?> writerClass(JobConf conf) {
            return conf.getClass("stream." + side + ".input.writer.class", TextInputWriter.class, InputWriter.class);
        }
    }

    private final Role role;
    private final JobConf conf;
    private final OutputCollector<Object, Object> collector;
    private final Reporter reporter;
    private final Streams streams = new Streams();
    private RunningCommand<PrintedRecords> running;
    private InputWriter<Object, Object> writer;
    private long printed;

    private CommandRun(Role role, JobConf conf, OutputCollector<Object, Object> collector, Reporter reporter) {
        this.role = role;
        this.conf = conf;
        this.collector = collector;
        this.reporter = reporter;
    }

    @SuppressWarnings("unchecked")
    static CommandRun start(Role role, JobConf conf, OutputCollector<Object, Object> collector, Reporter reporter)
            throws IOException {
        CommandRun command = new CommandRun(role, conf, collector, reporter);
        command.running = RunningCommand.start(command.describe(), command.files(), command);
        try {
            command.writer = (InputWriter<Object, Object>) ReflectionUtils.newInstance(role.writerClass(conf), conf);
            command.writer.initialize(command.streams);
            return command;
        } catch (IOException | RuntimeException | Error e) {
            command.close();
            throw e;
        }
    }

    private TaskCommand describe() throws IOException {
        String text = URLDecoder.decode(conf.get(role.commandKey, ""), StandardCharsets.UTF_8);
        if (conf.getBoolean(SHELL, false)) {
            return TaskCommand.ofShell(text, environment());
        }
        List<String> words = words(text);
        if (words.isEmpty()) {
            throw new IOException("The command in " + role.commandKey + " is empty. Give one, such as cat.");
        }
        return new TaskCommand(text, words, environment());
    }

    static List<String> words(String command) {
        return WORD.matcher(command)
                .results()
                .map(word -> word.group(word.start(1) >= 0 ? 1 : word.start(2) >= 0 ? 2 : 3))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** All settings, also by their deprecated names, such as {@code map_input_file}; then the task's variables, and those of {@code -cmdenv}. */
    private Map<String, String> environment() {
        Configuration all = new Configuration(conf);
        all.setDeprecatedProperties();
        int limit = conf.getInt(TRUNCATE, -1);
        Map<String, String> variables = new HashMap<>();
        for (Map.Entry<String, String> setting : all) {
            String value = all.get(setting.getKey());
            if (value != null && value.indexOf('\0') < 0) {
                variables.put(
                        NOT_IN_VARIABLES.matcher(setting.getKey()).replaceAll("_"),
                        limit >= 0 && value.length() > limit ? value.substring(0, limit) : value);
            }
        }
        Map<String, String> ofTask = new HashMap<>();
        String property = conf.getBoolean(MRJobConfig.TASK_ISMAP, true) ? MRJobConfig.MAP_ENV : MRJobConfig.REDUCE_ENV;
        Apps.setEnvFromInputProperty(ofTask, property, conf.get("mapred.child.env"), conf, File.pathSeparator);
        variables.putAll(ofTask);
        for (String given : conf.get("stream.addenvironment", "").split(" ", -1)) {
            int equals = given.indexOf('=');
            if (equals > 0) {
                variables.put(given.substring(0, equals), given.substring(equals + 1));
            }
        }
        variables.put("TMPDIR", System.getProperty("java.io.tmpdir"));
        return variables;
    }

    private Map<String, Path> files() throws IOException {
        Map<String, Path> files = new HashMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(Path.of(conf.get(FILES)))) {
            entries.forEach(file -> files.put(file.getFileName().toString(), file));
        }
        return files;
    }

    /** Takes the command's input. */
    InputWriter<Object, Object> writer() {
        return writer;
    }

    void finish() throws IOException {
        running.finish();
    }

    @Override
    public void close() {
        running.close();
    }

    @Override
    public RunningCommand.Reader<PrintedRecords> reader(InputStream output) throws IOException {
        Class<?> type = conf.getClass(
                "stream." + role.side + ".output.reader.class", TextOutputReader.class, OutputReader.class);
        if (type == TextOutputReader.class) {
            return PrintedLines.withValues(output, streams.getFieldSeparator(), streams.getNumOfKeyFields());
        } else if (type == KeyOnlyTextOutputReader.class) {
            return PrintedLines.keysOnly(output);
        }
        OutputReader<?, ?> reader = (OutputReader<?, ?>) ReflectionUtils.newInstance(type, conf);
        PrintedObjects objects = new PrintedObjects(output, reader, conf);
        streams.output = new DataInputStream(objects.buffered());
        reader.initialize(streams);
        return objects;
    }

    @Override
    public void output(PrintedRecords block) throws IOException {
        printed += block.collect(collector);
    }

    @Override
    public void count(String group, String name, long amount) {
        reporter.incrCounter(group, name, amount);
    }

    @Override
    public void status(String text) {
        reporter.setStatus(text);
    }

    @Override
    public void progress() {
        reporter.progress();
    }

    @Override
    public String reporterPrefix() {
        return conf.get("stream.stderr.reporter.prefix", "reporter:");
    }

    @Override
    public boolean acceptsAnyExitCode() {
        return !conf.getBoolean("stream.non.zero.exit.is.failure", true);
    }

    @Override
    public boolean acceptsShortRest() {
        return !conf.getBoolean(SHELL, false);
    }

    @Override
    public String adviceOnVariables() {
        return "Each setting of the job is one: cut them with -D " + TRUNCATE + "=20000.";
    }

    @Override
    public boolean acceptsUnreadInput() {
        return role != Role.COMBINE && printed >= conf.getLong("stream.minRecWrittenToEnableSkip_", Long.MAX_VALUE);
    }

    /** Streaming's writers and readers ask one of its own classes for their streams and separators. */
    private final class Streams extends PipeMapper {
        private DataInput output;

        @Override
        public Configuration getConfiguration() {
            return conf;
        }

        @Override
        public DataOutput getClientOutput() {
            return new UnlockedOutput(running);
        }

        @Override
        public DataInput getClientInput() {
            return output;
        }

        @Override
        public byte[] getInputSeparator() {
            return separator("input");
        }

        @Override
        public byte[] getFieldSeparator() {
            return separator("output");
        }

        private byte[] separator(String direction) {
            return conf.get("stream." + role.side + "." + direction + ".field.separator", "\t")
                    .getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public int getNumOfKeyFields() {
            return conf.getInt("stream.num." + role.side + ".output.key.fields", 1);
        }
    }

    /** The original takes a lock for each key, value and separator. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // only the task's thread writes
    private static final class UnlockedOutput extends DataOutputStream {
        UnlockedOutput(RunningCommand<?> command) {
            super(command);
        }

        @Override
        public void write(int b) throws IOException {
            out.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }
    }
}
