package io.rondo.tests.tables;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Decimal;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;

/** Random record classes, calls on them and input files, of which many programs are composed. Compiled at once. */
final class Library implements AutoCloseable {
    private static final int CALLS_PER_SCHEMA = 24;
    private static final int INPUTS_PER_SCHEMA = 3;
    private static final String IMPORTS = """
        import static io.rondo.api.Aggregates.*;
        import static io.rondo.tests.tables.FieldType.*;
        import io.rondo.api.*;
        import io.rondo.formats.row.Decimal;
        import io.rondo.tests.tables.CompiledCall;
        import java.math.BigDecimal;
        import java.time.*;
        import java.util.*;
        import java.util.function.IntSupplier;
        """;

    private final long seed;
    private final Path directory;
    private final List<Schema> schemas;
    private final List<RandomCall> calls = new ArrayList<>();
    private final Map<String, InputTable> inputs = new HashMap<>();
    private final URLClassLoader loader;

    Library(long seed, int schemaCount, Path directory) throws IOException {
        Dice dice = new Dice(seed);
        this.seed = seed;
        this.directory = Files.createDirectories(directory);
        this.schemas = IntStream.range(0, schemaCount)
                .mapToObj(i -> Schema.random("R" + i, dice))
                .toList();
        StringBuilder source = new StringBuilder(IMPORTS + "public class Generated {\n");
        for (Schema schema : schemas) {
            source.append(schema.source());
            for (int i = 0; i < CALLS_PER_SCHEMA; i++) {
                RandomCall call = CallWriter.random(dice, schema, schemas);
                source.append(call.asClass("Call" + calls.size()));
                calls.add(call);
            }
        }
        compile(Files.writeString(directory.resolve("Generated.java"), source + "}\n"));
        this.loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, Library.class.getClassLoader());
    }

    private static void compile(Path source) {
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String[] arguments = {"-proc:none", "-encoding", "UTF-8", "-cp", classPath(), source.toString()};
        if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments) != 0) {
            throw new AssertionError(messages.toString(StandardCharsets.UTF_8));
        }
    }

    /** Only what the generated code names, since the compiler opens each jar that it is given. */
    private static String classPath() {
        List<String> entries = new ArrayList<>();
        for (Class<?> type : List.of(Dataset.class, Decimal.class, Library.class)) {
            entries.add(Path.of(URI.create(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toString()))
                    .toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    List<Schema> schemas() {
        return schemas;
    }

    List<RandomCall> calls() {
        return calls;
    }

    CompiledCall compiled(RandomCall call) throws ReflectiveOperationException {
        return (CompiledCall) loader.loadClass("Generated$Call" + calls.indexOf(call))
                .getConstructor()
                .newInstance();
    }

    Class<? extends Record> classOf(Schema schema) throws ClassNotFoundException {
        return loader.loadClass("Generated$" + schema.name()).asSubclass(Record.class);
    }

    /** One of the schema's inputs. It is written when it is first chosen. */
    synchronized InputTable input(Schema schema, Dice dice) throws Exception {
        String name = schema.name() + "-" + dice.below(INPUTS_PER_SCHEMA);
        if (!inputs.containsKey(name)) {
            Dice own = new Dice(31 * seed + name.hashCode());
            inputs.put(name, InputTable.write(schema, classOf(schema), directory.resolve(name), own));
        }
        return inputs.get(name);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
