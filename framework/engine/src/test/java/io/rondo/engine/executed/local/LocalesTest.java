package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.LocalJobRunner.Result;
import io.rondo.api.local.TestJob;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job in a JVM of any language has the same results, file names and messages. */
class LocalesTest {
    private static final Locale BEFORE = Locale.getDefault();

    @TempDir
    Path directory;

    enum Kind {
        INITIAL,
        OTHER
    }

    record Measured(
            Kind kind, double weight, BigDecimal price, LocalDate day, Instant at, Optional<DayOfWeek> weekday) {}

    static final class Measuring implements Mapper<Long, String, String, Measured> {
        @Override
        public void map(Long offset, String line, Emitter<String, Measured> out) {
            out.emit(
                    line,
                    new Measured(
                            line.startsWith("I") ? Kind.INITIAL : Kind.OTHER,
                            1234567.891 / line.length(),
                            new BigDecimal("-9999.50"),
                            LocalDate.of(2026, 1, line.length()),
                            Instant.ofEpochSecond(-7L * line.length()),
                            Optional.of(DayOfWeek.of(1 + line.length() % 7))));
        }
    }

    static final class Measures implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Measuring.class).reducers(12).write(Text.table(args.get(1)));
        }
    }

    @AfterEach
    void restore() {
        Locale.setDefault(BEFORE);
    }

    private String results() throws Exception {
        Path input = Files.writeString(directory.resolve("input"), "I\nı\nİi\nTITLE\ntitle\nß\n١٢٣\nΣίσυφος\n");
        Result result = LocalJobRunner.run(TestJob.of(Measures.class, input, directory.resolve("out")));
        Exception missing = assertThrows(
                Exception.class,
                () -> LocalJobRunner.run(TestJob.of(Measures.class, directory + "/INIT", directory.resolve("out"))));
        Exception wrong = assertThrows(
                Exception.class,
                () -> LocalJobRunner.run(TestJob.of(Measures.class, input, directory.resolve("out"))
                        .setting("rondo.split-size", "1234567X")));
        return String.join(
                "\n",
                result.files().get("main").keySet().toString(),
                result.text("main"),
                result.counters().toString(),
                missing.toString(),
                wrong.toString());
    }

    /** Turkish has another upper case of i; the others have digits, calendars or decimal marks of their own. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "tr-TR",
                "az-AZ",
                "lt-LT",
                "de-DE",
                "fr-CH",
                "ar-EG",
                "fa-IR",
                "hi-IN-u-nu-deva",
                "my-MM",
                "th-TH-u-ca-buddhist-nu-thai",
                "ja-JP-u-ca-japanese",
                "sv-SE"
            })
    void aJobGivesTheSameInEachLanguage(String language) throws Exception {
        Locale.setDefault(Locale.ROOT);
        String expected = results();
        assertTrue(expected.contains("part-r-00011"), expected);
        Locale.setDefault(Locale.forLanguageTag(language));
        assertEquals(expected, results());
    }
}
