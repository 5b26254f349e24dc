package io.rondo.engine.executed.io;

import io.rondo.api.Input;
import io.rondo.api.io.ByteRange;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Opens the files that a task reads beside its input, for {@link io.rondo.api.TaskContext#read}. */
public final class SideInputs {
    private SideInputs() {}

    /**
     * Throws USER {@code input-missing} if a path matches nothing.
     *
     * @param progress runs at each read, so that the task is not taken for hung
     */
    @SuppressWarnings("unchecked") // the records are those of the input's format
    public static <K, V> RecordReader<K, V> read(
            Input<K, V> input, Map<String, String> settings, Function<String, Storage> storages, Runnable progress)
            throws IOException {
        List<FileSlice> slices = WholeFiles.of(input, settings, storages, SideInputs::uri);
        return (RecordReader<K, V>) SplitReader.of(
                new InputPlan<>(InputPlan.configured(input, settings)),
                new InputSplit(0, slices),
                slice -> new ReportingFile(storages.apply(slice.uri()).open(slice), progress));
    }

    private static String uri(String path) {
        if (path.matches("(?is)rondo://[^/].*")) {
            throw RondoException.user(
                    ErrorCode.BAD_PATH,
                    "A task reads the store of its own cluster only. Write " + path
                            + " without the address, as rondo:/path.");
        }
        return new PathResolution(true).uri(path);
    }

    private record ReportingFile(InputFile file, Runnable progress) implements InputFile {
        @Override
        public long length() {
            return file.length();
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            progress.run();
            return file.read(position, target, offset, length);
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
}
