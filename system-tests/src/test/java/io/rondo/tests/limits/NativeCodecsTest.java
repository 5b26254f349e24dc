package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.formats.file.FileStreams;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.tests.processes.ChildJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thread that decompresses must not make the large allocations of another thread fail (JDK-8192647). */
@Tag("full")
class NativeCodecsTest {
    @Test
    void rondosFlagsProtectAJvmFromAnyCodec(@TempDir Path directory) throws Exception {
        SmallJvm.run(directory, Duration.ofMinutes(5), Allocations.class, "jdk");
    }

    @Test
    void aGzipInputNeverBlocksACollection(@TempDir Path directory) throws Exception {
        List<String> command =
                ChildJvm.command("-XX:+UseParallelGC", "-Xmx256m", "-Xmn64m", Allocations.class.getName(), "rondo");
        SmallJvm.run(directory, Duration.ofMinutes(5), command);
    }

    /** Allocates arrays that each need a full collection, beside a thread that decompresses all the time. */
    static final class Allocations {
        static volatile byte[] latest;

        public static void main(String[] args) throws Exception {
            Path packed = Path.of("zeros.gz").toAbsolutePath();
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
                out.write(new byte[16 << 20]);
            }
            CountDownLatch begun = new CountDownLatch(1);
            FutureTask<Void> reading = new FutureTask<>(() -> {
                while (true) {
                    try {
                        decompress(args[0], packed);
                    } finally {
                        begun.countDown();
                    }
                }
            });
            new DaemonThreads("decompress").newThread(reading).start();
            begun.await();
            for (int i = 0; i < 60; i++) {
                latest = new byte[80 << 20];
            }
            if (reading.isDone()) {
                reading.get();
            }
        }

        private static void decompress(String reader, Path packed) throws IOException {
            if (reader.equals("jdk")) {
                drain(new GZIPInputStream(Files.newInputStream(packed)));
                return;
            }
            FileSlice slice =
                    new FileSlice(packed.toUri().toString(), "", 0, Files.size(packed), Files.size(packed), List.of());
            try (InputFile file = new LocalStorage().open(slice);
                    InputFile text = new DecompressedSlice(
                            Compressions.ofName(slice.uri()).orElseThrow(), file, slice)) {
                drain(FileStreams.range(text, 0, Long.MAX_VALUE));
            }
        }

        private static void drain(InputStream in) throws IOException {
            try (in) {
                assertEquals(16 << 20, in.transferTo(OutputStream.nullOutputStream()));
            }
        }
    }
}
