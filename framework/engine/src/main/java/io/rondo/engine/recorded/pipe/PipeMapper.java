package io.rondo.engine.recorded.pipe;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.base.text.Excerpt;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.format.TextForm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;

/** The step {@code pipe} in one task: values go to a command as lines, and each line that it prints is a record. */
public final class PipeMapper implements Mapper<Object, Object, Object, Object>, AutoCloseable {
    private static final int SHOWN_CHARS = 100;

    private final TaskCommand command;
    private final ByteOutput line = new ByteOutput(1 << 10);
    private Map<String, Path> files = Map.of();
    private RunningCommand<ByteView> running;
    private Runnable dropForeignInterrupt = () -> {};
    private Emitter<Object, Object> out;

    public PipeMapper(TaskCommand command) {
        this.command = command;
    }

    /** Gives it the job's files, by name, before its setup. */
    public void use(Map<String, Path> jobFiles, Runnable dropsInterrupt) {
        dropForeignInterrupt = dropsInterrupt;
        files = jobFiles;
    }

    @Override
    public void setup(TaskContext context) throws IOException {
        running = RunningCommand.start(command, files, new Results(context));
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> next) throws IOException {
        out = next;
        if (value instanceof ByteView view) {
            writeLine(view.bytes, view.offset, view.length);
            return;
        }
        if (value == null) {
            throw refused("a value that is null, which no line stands for. Filter it out or map it to text first.");
        }
        if (!(value instanceof String)) {
            TextForm.require(value);
        }
        String text = value.toString();
        line.position = 0;
        Utf8.encode(text, line);
        if (line.position > text.length() && text.codePoints().anyMatch(PipeMapper::hasNoBytes)) {
            throw refused("a value with half of a surrogate pair, which UTF-8 cannot hold: " + shown(text));
        }
        writeLine(line.bytes, 0, line.position);
    }

    /** A lone surrogate, other than those that stand for a byte; see {@link Utf8}. */
    private static boolean hasNoBytes(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE
                && codePoint <= Character.MAX_SURROGATE
                && (codePoint < 0xDC80 || codePoint > 0xDCFF);
    }

    private void writeLine(byte[] bytes, int offset, int length) throws IOException {
        if (ByteScan.indexOf('\n', bytes, offset, offset + length) >= 0) {
            throw refused("a value with a line feed, which it would take for two records. Escape or replace that in a"
                    + " map first: " + shown(Utf8.decode(bytes, offset, length)));
        }
        running.write(bytes, offset, length);
        running.write('\n');
    }

    private static String shown(String value) {
        return Excerpt.shortened(value, SHOWN_CHARS).replace("\n", "\\n");
    }

    private CommandFailed refused(String what) {
        return new CommandFailed("The command " + command + " cannot be given " + what);
    }

    @Override
    public void cleanup(Emitter<Object, Object> next) throws IOException {
        out = next;
        running.finish();
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }

    private final class Results implements RunningCommand.Task<ByteView> {
        private final TaskContext context;
        private String status = "";

        Results(TaskContext context) {
            this.context = context;
        }

        @Override
        public void dropForeignInterrupt() {
            dropForeignInterrupt.run();
        }

        @Override
        public RunningCommand.Reader<ByteView> reader(InputStream output) {
            return new WholeLines(output, false);
        }

        @Override
        public void output(ByteView lines) {
            for (int start = 0, end; start < lines.length; start = end + 1) {
                int feed = ByteScan.indexOf('\n', lines.bytes, start, lines.length);
                end = feed < 0 ? lines.length : feed;
                out.emit(null, Utf8.decode(lines.bytes, start, end - start));
            }
        }

        @Override
        public void count(String group, String name, long amount) {
            context.counter(group, name).add(amount);
        }

        @Override
        public void status(String text) {
            if (!text.equals(status)) {
                status = text;
                System.err.println("Status: " + text);
            }
        }

        @Override
        public void progress() {
            context.progress();
        }
    }
}
