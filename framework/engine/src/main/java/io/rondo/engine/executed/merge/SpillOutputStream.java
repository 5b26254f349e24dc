package io.rondo.engine.executed.merge;

import io.rondo.engine.executed.resources.AttemptTimer;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Appends to a scratch file and measures the time. To be used through a buffer. */
public final class SpillOutputStream extends FilterOutputStream {
    private final AttemptTimer timer;

    public SpillOutputStream(Path file, AttemptTimer timer) throws IOException {
        super(Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        this.timer = timer;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.SPILLING);
        out.write(bytes, offset, length);
        timer.switchTo(before);
    }
}
