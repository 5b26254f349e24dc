package io.rondo.engine.executed.attempt;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import io.rondo.engine.executed.resources.AttemptTimer;
import java.io.IOException;
import java.util.List;

/** An input file that measures the time of its reads. Its monitor guards the file, since a lent thread may read ahead. */
record TimedInputFile(InputFile file, AttemptTimer timer, Thread owner) implements InputFile {
    TimedInputFile(InputFile file, AttemptTimer timer) {
        this(file, timer, Thread.currentThread());
    }

    @Override
    public long length() {
        return file.length();
    }

    @Override
    public synchronized int read(long position, byte[] target, int offset, int length) throws IOException {
        if (Thread.currentThread() != owner) {
            return file.read(position, target, offset, length);
        }
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.READING);
        int read = file.read(position, target, offset, length);
        timer.switchTo(before);
        return read;
    }

    @Override
    public synchronized void willRead(List<ByteRange> ranges) {
        file.willRead(ranges);
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
