package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaselineTest {
    @Test
    void theOtherCheckoutRunsRondosCommandsOnTheSameInputs() {
        Path root = Path.of("/rondo");
        Path input = Path.of("/rondo/.rondo/peer-hadoop/examples.jar");
        SystemCommands systems = new SystemCommands(root, Path.of("/data"));
        Contender own = systems.rondo("Rondo", "wordcount", input);
        BenchmarkRow row = new BenchmarkRow("row", "Work.", false, List.of(own, systems.gnuSort(input)));

        List<Contender> all = new Baseline(root, Path.of("/older")).addTo(row).contenders();

        assertEquals(
                List.of("Rondo", "Rondo, older", row.contenders().get(1).system()),
                all.stream().map(Contender::system).toList());
        List<String> expected = new ArrayList<>(own.command());
        expected.set(0, "/older/bin/submit");
        assertEquals(expected, all.get(1).command());
    }
}
