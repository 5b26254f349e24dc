package io.rondo.testing.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Counts where kills have hit runs without a cluster, by what each has left beside its first output. */
public final class KillTally {
    private int undone;
    private int finished;
    private int complete;

    /** Call it between the kill and the next run. Returns how that run must end. */
    public String count(Path firstOutput) throws IOException {
        List<Path> records = List.of();
        if (Files.exists(firstOutput.getParent())) {
            try (Stream<Path> entries = Files.list(firstOutput.getParent())) {
                records = entries.filter(entry -> Files.exists(entry.resolve("record/content")))
                        .toList();
            }
        }
        if (records.isEmpty() && Files.exists(firstOutput)) {
            complete++;
            return "output-exists";
        }
        if (records.stream().anyMatch(record -> Files.exists(record.resolve("decision")))) {
            finished++;
        } else {
            undone++;
        }
        return "succeeded";
    }

    @Override
    public String toString() {
        return undone + " undone, " + finished + " finished by the next run, " + complete + " already complete";
    }
}
