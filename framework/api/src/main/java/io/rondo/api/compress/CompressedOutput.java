package io.rondo.api.compress;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import java.io.IOException;

/**
 * Compresses the files of another format.
 *
 * @deprecated use {@link io.rondo.api.Output#compressed}
 */
@Deprecated
public record CompressedOutput<K, V>(OutputFormat<K, V> format, String compression) implements OutputFormat<K, V> {
    public CompressedOutput {
        Compressions.named(compression); // refuses an unknown name
    }

    /** The format with this compression if it writes text, else as it is. */
    public static <K, V> OutputFormat<K, V> bySetting(OutputFormat<K, V> format, String compression) {
        return io.rondo.plan.compress.CompressedOutput.bySetting(format, compression);
    }

    private OutputFormat<K, V> engine() {
        return new io.rondo.plan.compress.CompressedOutput<>(format, compression);
    }

    @Override
    public RecordWriter<K, V> open(OutputFile file) throws IOException {
        return engine().open(file);
    }

    @Override
    public boolean takesViews() {
        return format.takesViews();
    }

    @Override
    public String name() {
        return engine().name();
    }

    @Override
    public String suffix() {
        return engine().suffix();
    }
}
