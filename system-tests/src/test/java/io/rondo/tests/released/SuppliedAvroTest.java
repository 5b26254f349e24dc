package io.rondo.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.engine.planned.job.JobClassLoader;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that use the engine's Avro with their own classes, as they could with Avro 1.11. */
class SuppliedAvroTest {
    /** Compiled here, since Avro would find a class of the tests beside its own. */
    private static final String JOB = """
            import java.util.*;
            import org.apache.avro.Schema;
            import org.apache.avro.io.*;
            import org.apache.avro.reflect.*;

            public class Job {
                enum State { OPEN, PAID }

                static class Item { String name = "lamp"; }

                static class Order {
                    State state = State.PAID;
                    List<Item> items = List.of(new Item());
                    Map<String, Long> counts = Map.of("lamp", 2L);
                    int[] sizes = {7};
                    Item[] spares = {new Item()};
                    short shelf = 3;
                    char grade = 'a';
                    byte[] code = {1};
                }

                public static class CopiesAnOrder implements java.util.concurrent.Callable<String> {
                    public String call() throws Exception {
                        var data = new ReflectData(Job.class.getClassLoader());
                        Schema schema = data.getSchema(Order.class);
                        var bytes = new java.io.ByteArrayOutputStream();
                        new ReflectDatumWriter<Order>(schema, data)
                                .write(new Order(), EncoderFactory.get().directBinaryEncoder(bytes, null));
                        Order copy = new ReflectDatumReader<Order>(schema, schema, data)
                                .read(null, DecoderFactory.get().binaryDecoder(bytes.toByteArray(), null));
                        return List.of(copy.state, copy.items.get(0).name, copy.counts, copy.sizes[0],
                                copy.spares[0].name, copy.shelf, copy.grade, copy.code[0]).toString();
                    }
                }

                public static class MadeOfText { public MadeOfText(String text) {} }

                public static class ReadsAStringAsAClass implements java.util.concurrent.Callable<Object> {
                    public Object call() throws Exception {
                        Schema schema = Schema.create(Schema.Type.STRING);
                        schema.addProp("java-class", MadeOfText.class.getName());
                        return new ReflectDatumReader<>(schema, schema, new ReflectData(Job.class.getClassLoader()))
                                .read(null, DecoderFactory.get().binaryDecoder(new byte[] {2, 'a'}, null));
                    }
                }
            }
            """;

    @TempDir
    static Path directory;

    @BeforeAll
    static void compile() throws IOException {
        String source = Files.writeString(directory.resolve("Job.java"), JOB).toString();
        String classPath = System.getProperty("java.class.path");
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertEquals(0, javac.run(System.out, System.err, "-proc:none", "-cp", classPath, source));
    }

    @Test
    void aJobsOwnClassesAreRecords() throws Exception {
        assertEquals("[PAID, lamp, {lamp=2}, 7, lamp, 3, a, 1]", inJob("Job$CopiesAnOrder"));
    }

    @Test
    void aSchemaStillCannotHaveAConstructorCalledWithItsText() {
        assertThrows(SecurityException.class, () -> inJob("Job$ReadsAStringAsAClass"));
    }

    private static Object inJob(String name) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader engine = thread.getContextClassLoader();
        try (URLClassLoader job = new JobClassLoader(List.of(directory.toUri().toURL()), engine)) {
            thread.setContextClassLoader(job);
            return ((Callable<?>) job.loadClass(name).getConstructor().newInstance()).call();
        } finally {
            thread.setContextClassLoader(engine);
        }
    }
}
