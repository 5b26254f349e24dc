package io.rondo.worker.attempt;

import io.rondo.api.io.OutputFile;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.executed.io.OutputHost;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.targets.PositionDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes a job's next positions as files of its first task, so that they are committed as all files are. No task runs
 * before all outputs are reserved, so a position that has not moved by then stays until the job's end.
 */
final class PositionWriter {
    private PositionWriter() {}

    static void write(JobCode code, Storages storages, OutputHost outputs) throws IOException {
        Map<Integer, List<PositionPiece>> byOutput = code.file().positions().stream()
                .collect(Collectors.groupingBy(PositionPiece::output, TreeMap::new, Collectors.toList()));
        for (List<PositionPiece> pieces : byOutput.values()) {
            PositionPiece first = pieces.get(0);
            String uri = code.submission().outputs().get(first.output()).uri();
            new PositionDirectory(storages.of(uri), uri).requireAt(first.previous());
            try (OutputFile file = outputs.create(first.output(), Position.FILE)) {
                for (PositionPiece piece : pieces) {
                    file.write(piece.bytes(), 0, piece.bytes().length);
                }
            }
        }
    }
}
