package io.rondo.engine.planned.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Function1;
import io.rondo.engine.planned.job.JobClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytecode that is analysed is that which runs. */
class ClassFileTest {
    public record Point(int east, int west) {}

    public static final class Direction implements Function1<Point, Integer> {
        @Override
        public Integer apply(Point point) {
            return point.east();
        }
    }

    /** Outside the packages that a job always gets from the engine, and as long as the real name. */
    private static final String RENAMED = Direction.class.getName().replace("io.rondo.engine", "io.jobs1.engine");

    private static final String FILE = RENAMED.replace('.', '/') + ".class";

    @TempDir
    Path directory;

    /** The class file of {@link Direction} under another name, reading the given component. */
    private static byte[] version(String component) throws IOException {
        String name = Direction.class.getName().replace('.', '/');
        try (InputStream in = Direction.class.getResourceAsStream("/" + name + ".class")) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace(name, RENAMED.replace('.', '/'))
                    .replace("east", component)
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    private JobClassLoader loader(String component, ClassLoader parent) throws IOException {
        Path jar = directory.resolve(component + " job.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(FILE));
            out.write(version(component));
        }
        return new JobClassLoader(List.of(jar.toUri().toURL()), parent);
    }

    private static BitSet read(Class<?> function) {
        return NeededComponents.readBy(function, 0, Point.class);
    }

    @Test
    void aJobsOwnVersionOfAClassCounts() throws Exception {
        try (JobClassLoader engine = loader("east", getClass().getClassLoader());
                JobClassLoader job = loader("west", engine)) {
            assertEquals("{0}", read(engine.loadClass(RENAMED)).toString());
            assertEquals("{1}", read(job.loadClass(RENAMED)).toString());
        }
    }

    @Test
    void aClassWithoutAFileNeedsAll() throws Exception {
        byte[] code = version("west");
        class InMemory extends ClassLoader {
            InMemory() {
                super(ClassFileTest.class.getClassLoader());
            }

            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, code, 0, code.length);
            }
        }

        assertEquals("{0, 1}", read(new InMemory().loadClass(RENAMED)).toString());
    }

    @Test
    void aFileThatIsTooNewNeedsAll() throws Exception {
        Path file = directory.resolve(FILE);
        Files.createDirectories(file.getParent());
        byte[] code = version("west");
        Files.write(file, code);
        URL root = directory.toUri().toURL();
        try (JobClassLoader job = new JobClassLoader(List.of(root), getClass().getClassLoader())) {
            Class<?> function = job.loadClass(RENAMED);
            code[7] = 127; // the major version
            Files.write(file, code);

            assertEquals("{0, 1}", read(function).toString());
        }
    }
}
