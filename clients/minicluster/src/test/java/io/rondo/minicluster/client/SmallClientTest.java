package io.rondo.minicluster.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.KeyValue;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that has rondo-client alone, without the libraries that the artifact leaves out. */
@Tag("full")
class SmallClientTest {
    private static final Pattern LEFT_OUT = Pattern.compile(
            "(io.rondo.(formats|jdbc|coordination|worker)|org.apache.(avro|parquet|zookeeper|curator)"
                    + "|com.fasterxml|com.github.luben|org.xerial|net.jpountz|org.bouncycastle|io.netty.internal.tcnative)\\..*");

    @TempDir
    Path directory;

    public static final class Service {
        private Service() {}

        public static String run(String masters, String home) throws Exception {
            try (Rondo rondo = Rondo.connect(masters)) {
                rondo.run(plan -> plan.read(Range.of(10, 1))
                        .mapWithKey((n, none) -> n)
                        .write(Text.table("rondo:/numbers").compressed("zstd")));
                rondo.setting("rondo.split-size", "128")
                        .run(plan -> plan.read(KeyValue.text("rondo:/numbers"))
                                .sorted()
                                .reducers(2)
                                .write(Text.table("file:" + home + "/out")));
                return assertThrows(JobFailed.class, () -> rondo.collect(plan -> plan.read(Range.of(1, 1))))
                        .getMessage();
            }
        }
    }

    @Test
    void itSortsFilesThatItCannotDecompressAndSaysWhatCollectNeeds() throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (ProcessCluster cluster = ProcessCluster.start(MiniClusterSettings.small());
                URLClassLoader small = smallClassPath()) {
            thread.setContextClassLoader(small);
            Class<?> service = small.loadClass(Service.class.getName());
            String refusal = (String) service.getMethod("run", String.class, String.class)
                    .invoke(null, cluster.addresses(), directory.toString());
            assertTrue(refusal.contains("io.rondo:rondo-formats"), refusal);
        } finally {
            thread.setContextClassLoader(before);
        }
        assertEquals(
                "5\t5",
                Files.readAllLines(directory.resolve("out/part-r-00001")).get(0));
    }

    private static URLClassLoader smallClassPath() throws IOException {
        List<URL> all = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            all.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(all.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (LEFT_OUT.matcher(name).matches()) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        };
    }
}
