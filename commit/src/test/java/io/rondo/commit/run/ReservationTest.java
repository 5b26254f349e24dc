package io.rondo.commit.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class ReservationTest {
    private final RunSites sites = new RunSites(uri -> new LocalStorage(), Settings.of(Map.of()), Clock.SYSTEM);

    @Test
    void aCommandAndAJobExcludeEachOtherAndLeaveNothing(@TempDir Path directory) throws IOException {
        Path position = Files.createDirectory(directory.resolve("position"));
        String uri = "file:" + position;
        DirectoryOutput job = sites.output(new OutputTarget("", uri, true), new Owner("submission", "job-1"));

        Reservation.during(sites, uri, "reset", () -> assertReserved(job::reserve));
        job.reserve();
        assertReserved(() -> Reservation.during(sites, uri, "reset", Assertions::fail));
        assertEquals("job-1", job.holder().orElseThrow().job());

        job.clean();
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(position), left.toList());
        }
    }

    private static void assertReserved(Executable step) {
        assertEquals("output-reserved", assertThrows(RondoException.class, step).code());
    }
}
