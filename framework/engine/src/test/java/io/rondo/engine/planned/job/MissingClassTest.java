package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The errors have the texts that the JVM gives them. */
class MissingClassTest {
    private static void assertAdvice(String expected, Throwable failure) {
        String advice = MissingClass.advice(new IllegalStateException(failure)).orElseThrow();
        assertTrue(advice.contains(expected), advice);
    }

    @Test
    void aClassOfANewerJavaNamesBothVersions() {
        byte[] header = HexFormat.of().parseHex("cafebabe0000008f0001");
        var loader = new ClassLoader() {
            void define() {
                defineClass("shop.Job", header, 0, header.length);
            }
        };
        String advice = MissingClass.advice(assertThrows(LinkageError.class, loader::define))
                .orElseThrow();
        assertTrue(
                advice.startsWith("shop.Job needs Java 99, but the job runs on Java "
                        + Runtime.version().feature()),
                advice);
    }

    @Test
    void whatRondoLacksIsNamedWithTheRemedy() {
        String lacks = ", which this version of Rondo does not have. Compile the job";
        assertAdvice(
                "class io.rondo.api.plan.JobPlan$Made" + lacks,
                new NoClassDefFoundError("io/rondo/api/plan/JobPlan$Made"));
        assertAdvice(
                "method void io.rondo.api.io.Split.<init>(int)" + lacks,
                new NoSuchMethodError("'void io.rondo.api.io.Split.<init>(int)'"));
        assertAdvice("a field limit", new NoSuchFieldError("limit"));
        assertAdvice(
                "(Found interface io.rondo.api.io.Split, but class was expected). Compile the job",
                new IncompatibleClassChangeError("Found interface io.rondo.api.io.Split, but class was expected"));
    }

    @Test
    void otherFailuresAreNotBlamedOnRondo() {
        assertAdvice("--libjars", new NoClassDefFoundError("com/example/Parser"));
        for (Throwable other : List.of(
                new NoSuchMethodError("'void com.example.Steps.add(io.rondo.api.Plan)'"),
                new NoClassDefFoundError("Could not initialize class io.rondo.api.Text"),
                new IllegalStateException("io.rondo.api.Plan"))) {
            assertEquals(Optional.empty(), MissingClass.advice(other));
        }
    }
}
