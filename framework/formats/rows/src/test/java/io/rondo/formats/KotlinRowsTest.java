package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.io.OutputFormat;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.bytecode.LoadedFiles;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.IgnoredCode;
import io.rondo.formats.AllFormatsTest.Format;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Data classes from Kotlin's own compiler. It is large, so only the profile {@code full} depends on it. */
@Tag("full")
class KotlinRowsTest {
    private static final String SOURCE = """
            import java.time.LocalDate

            @JvmInline value class Sku(val code: String)
            data class Address(val city: String, val floor: Int?)
            data class Sale(val id: Long, val note: String?, val amount: Double?, val day: LocalDate, val sku: Sku) {
                val year = day.year
            }
            data class Order(val id: Long, val address: Address?, val tags: List<String>)

            data class Defaults(val id: Long, val n: Int = 7, val text: String = "none", val late: Int? = null)
            data class Strict(val id: Long, val text: String)
            data class Nullable(val id: Long, val n: Int? = 7)
            data class Article(val id: Long, val text: String, val sku: Sku, val n: Int = 7)
            data class Labelled(val id: Long, val text: String = "none", val sku: Sku = Sku("x"))

            data class Counted(val id: Long, val n: UInt)
            data class Stocked(val sku: Sku, val id: Long)
            data class Visited(val id: Long) { var visits = 0 }
            data class Tagged(val id: Long) { val tags = mutableListOf<String>() }
            data class Filled(val id: Long) {
                val tags = mutableListOf<Long>()
                init { tags.add(id) }
                override fun equals(other: Any?) = javaClass == other?.javaClass && (other as Filled).id == id
                override fun hashCode() = id.hashCode()
            }
            data class Person(val id: Long, val name: String) {
                override fun equals(other: Any?) = other is Person && other.id == id
                override fun hashCode() = id.hashCode()
            }

            val sales = listOf(
                Sale(1, "Köln, alt", 0.5, LocalDate.of(2024, 3, 5), Sku("007")),
                Sale(2, null, null, LocalDate.EPOCH, Sku("a")))
            val orders = listOf(Order(1, Address("Kiel", null), listOf("a", "b")), Order(2, null, listOf()))
            """;

    private static URLClassLoader classes;

    record Id(long id) {}

    record Blanks(long id, Integer n, String text, Integer late, String sku) {}

    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Rows.kt"), SOURCE);
        Path jar = directory.resolve("rows.jar");
        Path library = Path.of(Class.forName("kotlin.Unit")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String[] arguments = {
            "-no-stdlib", "-no-reflect", "-cp", library.toString(), "-d", jar.toString(), source.toString()
        };
        Class<?> compiler = Class.forName("org.jetbrains.kotlin.cli.jvm.K2JVMCompiler");
        var messages = new ByteArrayOutputStream();
        Object end = compiler.getMethod("exec", PrintStream.class, String[].class)
                .invoke(
                        compiler.getConstructor().newInstance(),
                        new PrintStream(messages, true, StandardCharsets.UTF_8),
                        arguments);
        assertEquals("OK", end.toString(), messages.toString(StandardCharsets.UTF_8));
        classes = new URLClassLoader(new URL[] {jar.toUri().toURL()}, KotlinRowsTest.class.getClassLoader());
        LoadedFiles.watch(classes); // as a job's loader does, whose bytecode may then be read
    }

    @AfterAll
    static void close() throws IOException {
        if (classes != null) {
            classes.close();
        }
    }

    private static List<?> samples(String getter) throws ReflectiveOperationException {
        return (List<?>) classes.loadClass("RowsKt").getMethod(getter).invoke(null);
    }

    private static Input<Long, ?> input(Format format, String name) throws ClassNotFoundException {
        Class<?> type = classes.loadClass(name);
        return switch (format) {
            case CSV -> Csv.rows("in", type);
            case JSON -> Json.rows("in", type);
            case AVRO -> Avro.rows("in", type);
            case PARQUET -> Parquet.rows("in", type);
        };
    }

    @SuppressWarnings("unchecked") // as Dataset.write casts it
    private static MemoryFile written(Format format, List<?> rows) throws IOException {
        OutputFormat<?, ?> ofClass =
                format.output().format().forValues(rows.get(0).getClass());
        return MemoryFile.of((OutputFormat<Object, Object>) ofClass, null, rows);
    }

    @ParameterizedTest
    @EnumSource
    void rowsComeBack(Format format) throws Exception {
        assertEquals(samples("getSales"), written(format, samples("getSales")).rows(input(format, "Sale")));
        if (format != Format.CSV) {
            assertEquals(
                    samples("getOrders"), written(format, samples("getOrders")).rows(input(format, "Order")));
        }
    }

    @Test
    void rowsAreKeysAndValues() throws Exception {
        for (Object row :
                List.of(samples("getSales").get(0), samples("getOrders").get(0))) {
            DataType type = DataType.of(row.getClass());
            for (Codec<Object> codec : List.<Codec<Object>>of(Codecs.key(type), Codecs.value(type))) {
                assertEquals(row, codec.decode(codec.encode(row)));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDefaultStandsForANullOrAMissingColumn(Format format) throws Exception {
        MemoryFile blanks = written(format, List.of(new Blanks(1, null, null, null, null)));
        MemoryFile ids = written(format, List.of(new Id(1)));
        for (MemoryFile file : List.of(blanks, ids)) {
            assertEquals(
                    "[Defaults(id=1, n=7, text=none, late=null)]",
                    file.rows(input(format, "Defaults")).toString());
            assertEquals(
                    "[Labelled(id=1, text=none, sku=Sku(code=x))]",
                    file.rows(input(format, "Labelled")).toString());
            file.assertRefused(input(format, "Strict"), "text");
        }
        assertEquals(
                "[Nullable(id=1, n=null)]",
                blanks.rows(input(format, "Nullable")).toString());
        if (format != Format.JSON) { // in which a missing member is a null
            ids.assertRefused(input(format, "Nullable"), " n");
        }
    }

    /** With a value class among its parameters, a constructor is private and has no annotations. */
    @ParameterizedTest
    @EnumSource
    void noNullGetsPastAValueClass(Format format) throws Exception {
        Input<Long, ?> articles = input(format, "Article");
        assertEquals(
                "[Article(id=1, text=a, sku=Sku(code=b), n=7)]",
                written(format, List.of(new Blanks(1, null, "a", null, "b")))
                        .rows(articles)
                        .toString());
        written(format, List.of(new Blanks(1, 2, null, null, "b"))).assertRefused(articles, "text");
        written(format, List.of(new Blanks(1, 2, "a", null, null))).assertRefused(articles, "sku");
    }

    @ParameterizedTest
    @CsvSource({"Counted, value class of a number", "Stocked, first property is no value class", "Visited, no var"})
    void whatCannotBeARowIsRefused(String name, String words) {
        String refusal =
                assertThrows(IllegalPlan.class, () -> input(Format.CSV, name)).getMessage();
        assertTrue(refusal.contains(words), refusal);
    }

    @ParameterizedTest
    @CsvSource({"Tagged", "Filled", "Sale", "Order", "Defaults", "Counted"})
    void aKeyIsRefusedOnlyIfItsEqualsComparesOtherwise(String name) throws Exception {
        IgnoredCode ignored = IgnoredCode.watch();
        try (ignored) {
            Codecs.key(classes.loadClass(name));
            RondoException refusal = assertThrows(RondoException.class, () -> Codecs.key(classes.loadClass("Person")));
            assertEquals("ignored-comparison", refusal.code());
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void aCollectionInTheBodyPassesOnlyWhileItIsEmpty() throws Exception {
        Class<Object> type = (Class<Object>) classes.loadClass("Tagged");
        Object tagged = type.getConstructor(long.class).newInstance(1);
        assertEquals(tagged, Codecs.value(type).copy(tagged));
        ((List<String>) type.getMethod("getTags").invoke(tagged)).add("a");
        RondoException refusal =
                assertThrows(RondoException.class, () -> Codecs.value(type).encode(tagged));
        assertTrue(refusal.getMessage().contains("property tags"), refusal.getMessage());
    }
}
