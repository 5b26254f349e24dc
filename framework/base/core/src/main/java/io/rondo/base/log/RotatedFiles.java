package io.rondo.base.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Lines in ten files, of which {@code NAME-0.0.SUFFIX} is the newest. A second process with the name writes {@code
 * NAME-1.0.SUFFIX}. Thread-safe.
 */
public final class RotatedFiles implements AutoCloseable {
    public static final int FILES = 10;

    private final FileHandler files;

    /** Goes on in the files that are there. The directory must exist. */
    public RotatedFiles(Path directory, String name, String suffix, long fileBytes) throws IOException {
        files = new FileHandler(
                directory.toString().replace("%", "%%") + "/" + name + "-%u.%g." + suffix, fileBytes, FILES, true);
        files.setEncoding("UTF-8");
        files.setFormatter(new Formatter() {
            @Override
            public String format(LogRecord line) {
                return line.getMessage() + "\n";
            }
        });
    }

    /** Does not throw. The first failure is printed on standard error. */
    public void write(String line) {
        files.publish(new LogRecord(Level.INFO, line));
    }

    @Override
    public void close() {
        files.close();
    }
}
