package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.SaveMode;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outputs that cannot be published or would replace an input are refused before anything is written. */
class OutputLocationsTest {
    @TempDir
    private Path directory;

    private static String refused(String... outputs) {
        return assertThrows(RondoException.class, () -> OutputLocations.requireSeparate(List.of(outputs)))
                .code();
    }

    @ParameterizedTest
    @CsvSource({
        "rondo:/out, rondo:/out/rejects",
        "rondo:/out/rejects, rondo:/out",
        "rondo:/out, rondo://some-host:7000/out/",
        "rondo:/out, rondo:///out//x",
        "hdfs://nn/out, hdfs://nn/a/../out",
        "hdfs://nn/out, hdfs:/out",
        "file:/tmp/no-such, file:///tmp/./no-such/x"
    })
    void nestedOutputsAreRefused(String one, String other) {
        assertEquals("output-nested", refused(one, other));
    }

    @Test
    void separateOutputsAreAccepted() {
        OutputLocations.requireSeparate(List.of(
                "rondo:/out", "rondo:/out-2", "hdfs://a/x", "hdfs://b/x", "file:/out", "file:/out2", "rondo:/x y/%41"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rondo:/", "rondo://out", "hdfs://nn/", "hdfs://nn", "file:///", "rondo:/.."})
    void aWholeStoreIsRefusedAsAnOutput(String output) {
        assertEquals("output-unusable", refused(output));
    }

    @Test
    void symbolicLinksAreResolved() throws IOException {
        Path link =
                Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(directory.resolve("real")));
        assertEquals(
                "output-nested",
                refused(
                        link.resolve("out").toUri().toString(),
                        directory.resolve("real/out/x").toUri().toString()));
    }

    private static Found reading(String uri) {
        return new Found(null, new Storage.Entry(uri, false, 1, ""));
    }

    @Test
    void anInputThatMerelyContainsTheOutputCannotBeReplaced() {
        Map<Integer, List<Found>> files = Map.of(0, List.of(reading("rondo:/in/a/part-0")), 1, List.of());
        for (String output : List.of("rondo:/in", "rondo:/in/a", "rondo:/in/a/part-0")) {
            List<PlannedOutput> replacing = List.of(PlannedOutput.directory("main", output, SaveMode.OVERWRITE));
            assertEquals(
                    "output-is-input",
                    assertThrows(
                                    RondoException.class,
                                    () -> OutputLocations.requireNoInputReplaced(
                                            replacing, files, input -> List.of("rondo:/"), any -> true))
                            .code());
        }
        OutputLocations.requireNoInputReplaced(
                List.of(PlannedOutput.directory("main", "rondo:/in/b", SaveMode.OVERWRITE)),
                files,
                input -> List.of("rondo:/"),
                any -> true);
    }

    @Test
    void anOutputMayLieInsideAnInputButNotBeOne() {
        List<PlannedOutput> inside = List.of(PlannedOutput.directory("main", "rondo:/in/x/out", SaveMode.OVERWRITE));
        OutputLocations.requireOtherThanInputs(
                inside, List.of("rondo:/in", "rondo:/[ij]n/*", "rondo:/in/x/out2", "file:///in/x/out"));
        assertEquals(
                "output-in-input",
                assertThrows(
                                RondoException.class,
                                () -> OutputLocations.requireOtherThanInputs(inside, List.of("rondo:/in/./x/out/")))
                        .code());
    }

    @ParameterizedTest
    @CsvSource({
        "rondo:/out, OVERWRITE, false, true",
        "rondo:/out/raw, OVERWRITE, false, false",
        "rondo:/out/raw, OVERWRITE, true, true",
        "rondo:/out/*, OVERWRITE_PARTITIONS, false, true",
        "rondo:/o*, OVERWRITE, true, false",
        "rondo:/, APPEND, true, false"
    })
    void aJobReadsItsOutputOnlyIfItNamesIt(String input, SaveMode mode, boolean writtenByJob, boolean allowed) {
        Executable check = () -> OutputLocations.requireNoInputReplaced(
                List.of(PlannedOutput.directory("main", "rondo:/out", mode)),
                Map.of(0, List.of(reading("rondo:/out/raw/part-0"))),
                number -> List.of(input),
                output -> writtenByJob);
        if (allowed) {
            assertDoesNotThrow(check);
        } else {
            assertEquals(
                    "output-is-input", assertThrows(RondoException.class, check).code());
        }
    }
}
