package io.rondo.engine.executed.attempt;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import io.rondo.engine.executed.resources.AttemptTimer;
import java.io.IOException;
import java.util.List;

/** An input file that measures the time of its reads. */
record TimedInputFile(InputFile file, AttemptTimer timer) implements InputFile {
    @Override
    public long length() {
        return file.length();
    }

    @Override
    public int read(long position, byte[] target, int offset, int length) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.READING);
        int read = file.read(position, target, offset, length);
        timer.switchTo(before);
        return read;
    }

    @Override
    public void willRead(List<ByteRange> ranges) {
        file.willRead(ranges);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
