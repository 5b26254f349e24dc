package io.rondo.cli;

import static io.rondo.command.ExitCode.BAD_USE;
import static io.rondo.command.ExitCode.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broken file does not stop the others, and a delivery that is missing or all bad does not pass. */
@Tag("slow")
class UnattendedRunsTest extends DailyRuns {
    private static final String ASIDE = "--rejects @/bad --reject-files ";

    private static String numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(id -> id + "\n").collect(Collectors.joining("", "id\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-D rondo.split-size=8k -D rondo.batch-threshold=0"})
    void noRowOfAFileThatBreaksOffIsLoaded(String sizes) throws IOException {
        var gzip = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(gzip)) {
            out.write(numbers(10_000, 400_000).getBytes(StandardCharsets.UTF_8));
        }
        put("in/README", "Ask Ann about these files.\n");
        put("in/a.csv", numbers(0, 5_000) + "five\n");
        Files.write(directory.resolve("in/b.csv.gz"), Arrays.copyOf(gzip.toByteArray(), gzip.size() - 1_000));
        put("in/c.csv", "id\n5000\n");
        assertSays("--rejects PATH", load(BAD_USE, "--reject-files", "@/in"));
        load(BAD_USE, ASIDE + "--max-rejects 2 " + sizes, "@/in");

        assertSays("Set aside with all its rows: ", load(SUCCEEDED, ASIDE + sizes, "@/in"));
        assertEquals(5_001, rows("out").size());
        List<String> bad = rows("bad");
        assertEquals(3, bad.size(), bad::toString);
        assertSays("README\",\"line\":null", bad.get(0));
        assertSays("a.csv\",\"line\":5002", bad.get(1));
        assertSays("b.csv.gz\",\"line\":null", bad.get(2));

        Files.write(directory.resolve("in/b.csv.gz"), gzip.toByteArray());
        position(SUCCEEDED, "forget", "@/position", "@/in/b.csv.gz");
        assertEquals("", load(SUCCEEDED, ASIDE, "@/in"));
        assertEquals(395_001, rows("out").size());
    }

    @Test
    void aFileThatIsRefusedByItsNameIsSetAsideToo() throws IOException {
        put("in/backup.tgz", "no table");
        put("in/a.csv", "id\n1\n");

        load(SUCCEEDED, ASIDE, "@/in");

        assertEquals(List.of("1"), rows("out"));
        assertSays("backup.tgz", rows("bad").get(0));
    }

    @Test
    void aRunFailsIfNothingIsGoodAndOnRequestIfNothingIsNew() throws IOException {
        String strict = ASIDE + "--fail-on-nothing-good --fail-on-nothing-new";
        put("in/README", "Ask Ann about these files.\n");
        put("in/a.csv", "id\none\n");
        assertSays("2 rows are bad, and none is good", load(BAD_USE, strict, "@/in"));
        assertSays("--accept input-all-bad", load(BAD_USE, ASIDE, "@/in"));
        assertFalse(Files.exists(directory.resolve("position")));

        put("in/b.csv", "id\n2\n");
        load(SUCCEEDED, strict, "@/in");
        assertSays("input-nothing-new", load(BAD_USE, "--json " + strict, "@/in"));
        load(SUCCEEDED, ASIDE, "@/in");
        assertEquals(List.of("2"), rows("out"));
    }
}
