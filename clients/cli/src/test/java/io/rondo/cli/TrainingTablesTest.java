package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody would see a training run fail: commands would only start slowly. */
@Tag("full")
class TrainingTablesTest {
    @Test
    void rowsReachTheLastStep(@TempDir Path directory) throws Exception {
        TrainingTables.run(directory);

        List<String> rows = Files.readAllLines(directory.resolve("answer/part-r-00000.csv"));
        assertEquals(
                List.of("name,amount", "name1,103.5", "name0,92.0"),
                rows.stream()
                        .map(row -> row.replaceFirst("^([^,]*,[^,]*),.*", "$1"))
                        .toList());
    }
}
