package io.rondo.worker.attempt;

import io.rondo.api.io.OutputFile;
import io.rondo.engine.executed.resources.AttemptTimer;
import java.io.IOException;

/** An output file that measures the time of its writes. */
record TimedOutputFile(OutputFile file, AttemptTimer timer) implements OutputFile {
    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        AttemptTimer.Work before = timer.switchTo(AttemptTimer.Work.WRITING);
        file.write(source, offset, length);
        timer.switchTo(before);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
