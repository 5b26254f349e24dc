package io.rondo.engine.executed.io;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads a file to its end and drops the rows, since one that was passed on could not be taken back. */
final class TrialRead {
    private TrialRead() {}

    /**
     * Why the file is bad as a whole; empty if at most single rows are. Throws what is not the file's fault: a failure of
     * the storage, or a limit of the job. Leaves the file open.
     */
    static Optional<String> problem(InputFormat<?, ?> format, InputFile file, FileSlice slice) throws IOException {
        try (RecordReader<?, ?> reader = format.open(new Borrowed(file), slice)) {
            ((RejectingReader) reader).setAside((key, line, text, column, reason) -> {});
            while (reader.next()) {
                // only the failure counts
            }
            return Optional.empty();
        } catch (UnreadableInput e) {
            if (RecordLimit.hasRefused(e)) {
                throw e;
            }
            return e.getMessage().lines().findFirst();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private record Borrowed(InputFile file) implements InputFile {
        @Override
        public long length() {
            return file.length();
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            return file.read(position, target, offset, length);
        }

        @Override
        public void willRead(List<ByteRange> ranges) {
            file.willRead(ranges);
        }

        @Override
        public void close() {}
    }
}
